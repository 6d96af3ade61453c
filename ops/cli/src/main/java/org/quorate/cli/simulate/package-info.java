/** The command {@code quorate simulate} and its output as text, JSON and HTML. */
@NullMarked
package org.quorate.cli.simulate;

import org.jspecify.annotations.NullMarked;
