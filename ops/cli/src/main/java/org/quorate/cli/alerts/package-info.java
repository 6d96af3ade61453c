/** The command {@code quorate alerts}. */
@NullMarked
package org.quorate.cli.alerts;

import org.jspecify.annotations.NullMarked;
