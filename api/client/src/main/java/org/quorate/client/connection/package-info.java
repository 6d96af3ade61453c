/** Provides connections to the services of a node, whether that is a daemon, an embedded node or a simulated one. */
@NullMarked
package org.quorate.client.connection;

import org.jspecify.annotations.NullMarked;
