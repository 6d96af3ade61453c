package org.quorate.services.framework;

/** Provides helpers for the arrays of node ids in configuration changes. */
public final class NodeIdArrays {
    private NodeIdArrays() {}

    public static boolean contains(int[] nodes, int nodeId) {
        for (int node : nodes) {
            if (node == nodeId) {
                return true;
            }
        }
        return false;
    }
}
