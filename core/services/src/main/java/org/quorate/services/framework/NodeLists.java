package org.quorate.services.framework;

/** Provides helpers for the arrays of node ids in configuration changes. */
public final class NodeLists {
    private NodeLists() {}

    public static boolean contains(int[] nodes, int nodeId) {
        for (int node : nodes) {
            if (node == nodeId) {
                return true;
            }
        }
        return false;
    }
}
