/** The commands that show the diagnosis: doctor, history, explain and dashboard. */
@NullMarked
package org.quorate.cli.doctor;

import org.jspecify.annotations.NullMarked;
