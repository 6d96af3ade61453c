/** The cluster daemon, which runs a node on a real machine. */
@NullMarked
package org.quorate.daemon;

import org.jspecify.annotations.NullMarked;
