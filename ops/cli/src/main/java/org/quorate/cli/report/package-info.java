/** The output of commands as text and JSON. */
@NullMarked
package org.quorate.cli.report;

import org.jspecify.annotations.NullMarked;
