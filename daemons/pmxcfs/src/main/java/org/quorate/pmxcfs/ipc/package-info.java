/**
 * The IPC service {@code pve2}, through which local programs query files, guests and node status, and set this node's
 * status (spec 60 §7). Like corosync's services, it uses libqb's protocol.
 */
@NullMarked
package org.quorate.pmxcfs.ipc;

import org.jspecify.annotations.NullMarked;
