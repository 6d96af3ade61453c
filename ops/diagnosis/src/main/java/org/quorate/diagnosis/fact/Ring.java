package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the running engine tells, be it Quorate or corosync. Node ids are unsigned.
 *
 * @param id as the tools print it
 * @param votes {@code null} without votequorum
 * @param links to other nodes; none without knet
 * @param counters {@code stats.srp.*} and {@code stats.knet.rejected.*}, by their whole keys
 * @param stalls the last ten at most
 * @param clients only those for which messages wait
 * @param groups the nodes in each of the file system's two groups, by the group's name
 */
public record Ring(
        Settings settings,
        String id,
        boolean quorate,
        List<Long> members,
        @Nullable Votes votes,
        List<Link> links,
        Map<String, Long> counters,
        List<Stall> stalls,
        List<Client> clients,
        Map<String, List<Long>> groups) {
    /** The group in which the tree is replicated. */
    public static final String TREE_GROUP = "pve_dcdb_v1";
    /** The group in which nodes tell of themselves. */
    public static final String STATUS_GROUP = "pve_kvstore_v1";

    /**
     * @param expected the highest of all members
     * @param total present, with the device's if it casts them
     * @param flags the names of {@code VoteInfo.Flag} in lower case, such as {@code two_node} and {@code device_cast_vote}
     * @param ofMembers by node id
     */
    public record Votes(
            long expected, long total, long quorum, List<String> flags, long ofDevice, Map<Long, Long> ofMembers) {}

    /** A time in which the engine was not scheduled. */
    public record Stall(long atMs, long lengthMs) {}

    /** @param queued messages that it has not read */
    public record Client(long pid, String name, long queued) {}
}
