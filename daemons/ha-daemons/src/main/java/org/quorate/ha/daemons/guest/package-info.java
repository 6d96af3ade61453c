/** The driver for the guests of Proxmox VE, and its notification system, both through its Perl modules. */
@NullMarked
package org.quorate.ha.daemons.guest;

import org.jspecify.annotations.NullMarked;
