/** The part of Proxmox's pvesh that scripts use to read a cluster's state and to change HA. */
@NullMarked
package org.quorate.cli.pvesh;

import org.jspecify.annotations.NullMarked;
