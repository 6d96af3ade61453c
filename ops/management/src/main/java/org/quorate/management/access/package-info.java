/** The users, API tokens and permissions in Proxmox's files. */
@NullMarked
package org.quorate.management.access;

import org.jspecify.annotations.NullMarked;
