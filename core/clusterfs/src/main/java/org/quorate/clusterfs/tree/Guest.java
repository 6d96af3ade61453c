package org.quorate.clusterfs.tree;

/**
 * A guest whose configuration is in the tree.
 *
 * @param vmid 1..4294967295
 * @param version a counter that shows readers that the configuration has changed; local to this process
 */
public record Guest(long vmid, String node, GuestType type, int version) {}
