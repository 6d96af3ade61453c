/** Both sides of a join, and the update of corosync.conf on a node that was offline. */
@NullMarked
package org.quorate.management.join;

import org.jspecify.annotations.NullMarked;
