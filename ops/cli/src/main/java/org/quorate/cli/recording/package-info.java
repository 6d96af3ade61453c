/** The commands that save and replay recordings. */
@NullMarked
package org.quorate.cli.recording;

import org.jspecify.annotations.NullMarked;
