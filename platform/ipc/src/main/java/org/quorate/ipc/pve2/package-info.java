/** Contains what the server and the clients of pmxcfs's service {@code pve2} share (spec 60 §7). */
@NullMarked
package org.quorate.ipc.pve2;

import org.jspecify.annotations.NullMarked;
