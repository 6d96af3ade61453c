package org.quorate.services.votequorum;

/** Holds the votes and state of one node, as this node knows them. */
final class NodeVotes {
    final int nodeId;
    NodeState state = NodeState.DEAD;
    int votes;
    int expectedVotes;
    int flags;
    /** The {@code config_version} with which the node reported its votes. */
    long configVersion;
    /** The votes that the node expects by its own account. {@link #expectedVotes} ignores that while the node has no quorum. */
    int reportedExpectedVotes;

    NodeVotes(int nodeId) {
        this.nodeId = nodeId;
    }

    boolean isMember() {
        return state == NodeState.MEMBER;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    void set(int flag, boolean on) {
        flags = on ? flags | flag : flags & ~flag;
    }

    @Override
    public String toString() {
        return "%s: %s, %d of %d votes, flags %x"
                .formatted(Integer.toUnsignedString(nodeId), state, votes, expectedVotes, flags);
    }
}
