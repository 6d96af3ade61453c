/** The event loop of the thread that owns a node, and the node's effects on its host. */
@NullMarked
package org.quorate.runtime;

import org.jspecify.annotations.NullMarked;
