/** The commands that show quorum and links. */
@NullMarked
package org.quorate.cli.status;

import org.jspecify.annotations.NullMarked;
