package org.quorate.diagnosis.fact;

/** A node that has told its facts, under the id and name that the asker has for it. */
public record Node(long id, String name, NodeFacts facts) {
    /** Such as {@code pve2 (node 2)}. */
    @Override
    public String toString() {
        return ClusterFacts.title(id, name);
    }
}
