/** Implements Proxmox's layout of files and locks on a cluster file system. */
@NullMarked
package org.quorate.ha.store;

import org.jspecify.annotations.NullMarked;
