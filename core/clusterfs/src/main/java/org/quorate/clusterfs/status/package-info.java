/**
 * The status that nodes publish (spec 60 §5): the cluster's members, their keys and values, the cluster log, and the
 * generated files that show them. {@link org.quorate.clusterfs.status.NodeStatus} is the entry point; it is confined to
 * one thread.
 */
@NullMarked
package org.quorate.clusterfs.status;

import org.jspecify.annotations.NullMarked;
