package org.quorate.clusterfs.commit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a node remembers of the last term that it promised. {@link StaleFilesRule} uses it to tell whether other nodes
 * may have committed changes since.
 *
 * @param number the term's number; 0 if the node knows of none
 * @param members the IDs of the members' nodes
 * @param version the version of the tree with which the term began, unsigned
 * @param voters the last quorate ring in which this node was a member of the group
 * @param uninformed the nodes whose processes left earlier terms without a goodbye. Their disks may not show that
 *     they left. In a hello, the sender names itself while its disk may still show the term of a minority
 * @param daemon identifies the corosync process through which this node took part
 * @param witness what the node needs to judge qnetd's record
 */
public record LastTerm(
        long number,
        Set<Integer> members,
        long version,
        Voters voters,
        Set<Integer> uninformed,
        long daemon,
        Standing standing,
        Witness witness) {
    /** The record of a node that has not been in a term, or has been in a group with another release since. */
    public static final LastTerm NONE =
            new LastTerm(0, Set.of(), 0, new Voters(Map.of(), 0), Set.of(), 0, Standing.LEFT_VOTE_BEHIND, Witness.NONE);

    /** What has become of the node's membership. The ordinals are part of the wire format. */
    public enum Standing {
        /** The process left the group while its node went on voting, so the others kept quorum. */
        LEFT_VOTE_BEHIND,

        /** The node's vote left with it: it lost quorum or power, or its corosync ended. */
        LEFT_WITH_VOTE,

        /** The process has promised the term and is still in the group, but may not have the term's tree yet. */
        JOINING,

        /** The process has had the tree, and has been in a quorate group ever since. */
        CURRENT,

        /** The node may write whatever it has missed. This is only announced, and never stored. */
        EXEMPT
    }

    /**
     * What two nodes agreed on when they were last together.
     *
     * @param id the ID of the record that both have promised to use; 0 if there is none
     * @param sharedTerm the last term of both whose tree this node has had; 0 if it knows of none
     * @param isPeerHeldBack whether qnetd has stored since then that this node has gone on alone
     */
    public record Witness(long id, long sharedTerm, boolean isPeerHeldBack) {
        public static final Witness NONE = new Witness(0, 0);

        /** Creates the state of two nodes that are together. */
        public Witness(long id, long sharedTerm) {
            this(id, sharedTerm, false);
        }

        public Witness withPeerHeldBack(boolean isHeldBack) {
            return new Witness(id, sharedTerm, isHeldBack);
        }
    }

    /**
     * The votes in a ring.
     *
     * @param votes the votes of the configured nodes, by node ID; 0 for those outside the ring
     * @param needed the fewest votes of nodes with which a part of the ring could stay quorate
     */
    public record Voters(Map<Integer, Integer> votes, int needed) {
        /** Copies the map. */
        public Voters {
            votes = Map.copyOf(votes);
        }

        /** Returns the votes if each of these nodes may have kept quorum, whichever others have lost it. */
        public Voters withQuorumOn(Set<Integer> nodes) {
            Map<Integer, Integer> raised = new HashMap<>(votes);
            raised.replaceAll((node, own) -> nodes.contains(node) ? Math.max(own, needed) : own);
            return new Voters(raised, needed);
        }

        /** Returns whether the node was in the ring, and had a vote. */
        public boolean includes(int node) {
            return votes.getOrDefault(node, 0) > 0;
        }

        boolean mayBeQuorateWithout(Set<Integer> gone) {
            return votesWithout(gone) >= needed;
        }

        /** The votes of the nodes outside the ring are unknown, so any of those may complete a majority. */
        boolean mayBeMajorityWithout(Set<Integer> gone) {
            return votes.containsValue(0) || 2 * votesWithout(gone) > votesWithout(Set.of());
        }

        private long votesWithout(Set<Integer> gone) {
            return votes.entrySet().stream()
                    .filter(node -> !gone.contains(node.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }
    }

    /** Copies the sets. */
    public LastTerm {
        members = Set.copyOf(members);
        uninformed = Set.copyOf(uninformed);
    }

    /** Returns whether no end of the membership has been recorded. */
    public boolean isOpen() {
        return standing == Standing.JOINING || standing == Standing.CURRENT;
    }

    public LastTerm with(Standing next) {
        return new LastTerm(number, members, version, voters, uninformed, daemon, next, witness);
    }

    public LastTerm withUninformed(int nodeId) {
        Set<Integer> nodes = new HashSet<>(uninformed);
        nodes.add(nodeId);
        return new LastTerm(number, members, version, voters, nodes, daemon, standing, witness);
    }

    public LastTerm with(Voters next) {
        return new LastTerm(number, members, version, next, uninformed, daemon, standing, witness);
    }

    public LastTerm with(Witness next) {
        return new LastTerm(number, members, version, voters, uninformed, daemon, standing, next);
    }

    public LastTerm withMembers(Set<Integer> next) {
        return new LastTerm(number, next, version, voters, uninformed, daemon, standing, witness);
    }

    /** Returns the record of a member that has the term's tree, whose version is given. */
    public LastTerm adoptedAt(long treeVersion) {
        return new LastTerm(number, members, treeVersion, voters, uninformed, daemon, Standing.CURRENT, witness);
    }

    /** Returns the record without the nodes that have been removed from the cluster, because they will never return. */
    public LastTerm among(Set<Integer> configured) {
        return new LastTerm(
                number,
                common(members, configured),
                version,
                voters,
                common(uninformed, configured),
                daemon,
                standing,
                witness);
    }

    private static Set<Integer> common(Set<Integer> one, Set<Integer> other) {
        return one.stream().filter(other::contains).collect(Collectors.toSet());
    }
}
