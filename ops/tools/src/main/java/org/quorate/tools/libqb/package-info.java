/** Adapts the client's one-shot mode to the interface through which tools also use the control socket. */
@NullMarked
package org.quorate.tools.libqb;

import org.jspecify.annotations.NullMarked;
