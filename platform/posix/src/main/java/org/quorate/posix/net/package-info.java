/** Provides batched UDP with segmentation offload, the socket error queue, network interfaces and name resolution. */
@NullMarked
package org.quorate.posix.net;

import org.jspecify.annotations.NullMarked;
