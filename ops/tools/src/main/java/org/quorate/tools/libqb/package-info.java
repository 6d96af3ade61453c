/** A daemon, corosync or ours, as tools reach it by the sockets of corosync's libraries (spec 40). */
@NullMarked
package org.quorate.tools.libqb;

import org.jspecify.annotations.NullMarked;
