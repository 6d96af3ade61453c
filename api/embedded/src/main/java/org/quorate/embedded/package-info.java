/** Runs a cluster node in the application's own process. Start with {@link org.quorate.embedded.EmbeddedNode}. */
@NullMarked
package org.quorate.embedded;

import org.jspecify.annotations.NullMarked;
