/**
 * Simulates the cluster file system on the machines of a simulated cluster; see
 * {@link org.quorate.simulation.files.FileSystemSimulation}. Each machine runs the product's own
 * {@link org.quorate.clusterfs.node.ReplicatedTreeWriter} as a client of its simulated node. The connections, the process,
 * its database and the writers are simulated.
 */
@NullMarked
package org.quorate.simulation.files;

import org.jspecify.annotations.NullMarked;
