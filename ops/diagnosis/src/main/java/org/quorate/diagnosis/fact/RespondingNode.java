package org.quorate.diagnosis.fact;

/** A node that has reported its facts, with the id and name that it has in the local node list. */
public record RespondingNode(long id, String name, NodeFacts facts) {
    /** Returns a display name such as {@code pve2 (node 2)}. */
    @Override
    public String toString() {
        return ClusterFacts.title(id, name);
    }
}
