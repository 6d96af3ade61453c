/** The guests of Proxmox VE: their driver, what their containment covers, and the notification system. */
@NullMarked
package org.quorate.ha.daemons.guest;

import org.jspecify.annotations.NullMarked;
