package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that the running daemon reports, whether it is Quorate or corosync. Node ids are unsigned.
 *
 * @param id the ring id, as the tools print it
 * @param votes {@code null} without votequorum
 * @param links the links to other nodes; empty without knet
 * @param counters {@code stats.srp.*} and {@code stats.knet.rejected.*}, by their full keys
 * @param stalls the most recent stalls, at most ten
 * @param clients the clients that have queued messages
 * @param groups the member nodes of the two pmxcfs process groups, by group name
 */
public record RingFacts(
        CorosyncSettings settings,
        String id,
        boolean quorate,
        List<Long> members,
        @Nullable Votes votes,
        List<LinkFacts> links,
        Map<String, Long> counters,
        List<Stall> stalls,
        List<Client> clients,
        Map<String, List<Long>> groups) {
    /** The process group in which pmxcfs replicates its database. */
    public static final String TREE_GROUP = "pve_dcdb_v1";
    /** The process group in which pmxcfs publishes each node's status. */
    public static final String STATUS_GROUP = "pve_kvstore_v1";

    /** An answer of another node may lack the settings, which the cause graph reads outside any check. */
    public RingFacts {
        settings = Objects.requireNonNullElse(settings, CorosyncSettings.NONE);
    }

    /**
     * Returns whether the members, with the QDevice if it votes for them, have more than half of the listed votes. Unlike quorum, this does
     * not change when an operator lowers the expected votes.
     */
    public boolean hasMajority() {
        long listed = 0;
        long present = 0;
        for (CorosyncSettings.ConfiguredNode node : settings.nodes()) {
            listed += node.votes();
            present += members.contains(node.id()) ? node.votes() : 0;
        }
        if (votes != null && votes.flags().contains("device_cast_vote")) {
            listed += votes.ofDevice();
            present += votes.ofDevice();
        }
        return 2 * present > listed || present == listed;
    }

    /**
     * The state of votequorum.
     *
     * @param expected the highest expected votes of all members
     * @param total the votes that are present, including those that the QDevice casts
     * @param flags the names of {@code VoteInfo.Flag} in lower case, such as {@code two_node} and
     *     {@code device_cast_vote}
     * @param ofMembers the votes of each member, by node id
     */
    public record Votes(
            long expected, long total, long quorum, List<String> flags, long ofDevice, Map<Long, Long> ofMembers) {}

    /** A period in which corosync was not scheduled. */
    public record Stall(long atMs, long lengthMs) {}

    /**
     * An IPC client of corosync.
     *
     * @param queued the number of messages that it has not read
     */
    public record Client(long pid, String name, long queued) {}

    /** Returns whether the other members would be below quorum without this one. */
    public boolean needsVoteOf(long node) {
        return votes != null && votes.total() - votes.ofMembers().getOrDefault(node, 1L) < votes.quorum();
    }
}
