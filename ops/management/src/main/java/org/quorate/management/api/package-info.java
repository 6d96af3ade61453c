/** The management API of a node, and the background work that the node does by itself. */
@NullMarked
package org.quorate.management.api;

import org.jspecify.annotations.NullMarked;
