/**
 * Runs rings of corosync and Quorate nodes on one machine, with a network namespace per node and a bridge per link.
 * corosync serves as the reference. Start with {@link org.quorate.system.Cluster}.
 */
@NullMarked
package org.quorate.system;

import org.jspecify.annotations.NullMarked;
