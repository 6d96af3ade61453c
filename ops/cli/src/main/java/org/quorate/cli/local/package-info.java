/** The commands that start, stop and disturb a local cluster. */
@NullMarked
package org.quorate.cli.local;

import org.jspecify.annotations.NullMarked;
