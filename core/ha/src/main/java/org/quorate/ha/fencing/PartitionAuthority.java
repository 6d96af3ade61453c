package org.quorate.ha.fencing;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.OffConfirmation;

/**
 * Decides whether this partition is the only one that may start and recover services. Quorum alone does not prove that, because
 * {@code two_node} and lowered expected votes can give quorum to both sides. Each daemon has its own instance.
 */
public final class PartitionAuthority {
    /** A QDevice's vote cannot go to the other side and come back in less than 24 s. */
    private static final long MAX_GAP_MILLIS = 20_000;

    private final HaEnvironment env;
    private long quorateAtMillis = Long.MIN_VALUE;

    /** From this time on, nothing runs that another partition has started without this one's files knowing it. */
    private long upToDateFromMillis = Long.MAX_VALUE;

    /** A node's report of a clean shutdown counts only if this process saw the node before. Else both sides could trust old reports. */
    private final Set<String> seen = new HashSet<>();

    public PartitionAuthority(HaEnvironment env) {
        this.env = env;
    }

    /** Notes who is present. The daemon calls this after each refresh. */
    public void notePresentNodes() {
        env.view().members().forEach((node, present) -> {
            if (present) {
                seen.add(node);
            }
        });
        long before = env.clock().monotonicMillis();
        if (env.view().isQuorate()) {
            long now = env.clock().monotonicMillis();
            if (quorateAtMillis < now - MAX_GAP_MILLIS) {
                upToDateFromMillis = now + HaTimes.RESET_BOUND;
            }
            quorateAtMillis = before;
        }
        if (!env.view().members().isEmpty() && !env.view().members().containsValue(false)) {
            upToDateFromMillis = Math.min(upToDateFromMillis, before);
        }
    }

    /**
     * Returns whether services may be started by what the files say. A QDevice can move its vote to nodes that have missed all changes
     * of the other side. They must wait until that side has lost its locks and its leases.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean isUpToDate(VoteStatus votes) {
        long now = env.clock().monotonicMillis();
        if (!votes.dependsOnDevice()) {
            return true;
        }
        return (now >= upToDateFromMillis && quorateAtMillis >= now - MAX_GAP_MILLIS)
                || env.view().members().entrySet().stream()
                        .allMatch(member -> member.getValue() || isConfirmedOff(member.getKey()));
    }

    /**
     * Returns whether the partition has a true majority, or all other nodes are known to be off.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean isHeld(VoteStatus votes) {
        if (votes.isExclusive()) {
            return env.view().isQuorate();
        }
        // The members must not be older than the votes, or a node that has just left would not count as absent.
        env.view().refresh();
        List<String> absent = env.view().members().entrySet().stream()
                .filter(member -> !member.getValue())
                .map(Map.Entry::getKey)
                .toList();
        boolean othersLackMajority = 2 * votes.presentVotes() >= votes.configuredVotes();
        return env.view().isQuorate()
                && (!absent.isEmpty() || env.view().members().size() == 1)
                && absent.stream().allMatch(node -> isConfirmedOff(node) || (othersLackMajority && hasShutDown(node)));
    }

    /**
     * Returns whether the operator has confirmed that the node is off, and it has given no sign of life since.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean isConfirmedOff(String node) {
        OffConfirmation confirmation = env.store().readConfirmations().get(node);
        return confirmation != null
                && !env.view().members().getOrDefault(node, false)
                && confirmation.holdsFor(env.store().readLrmStatus(node));
    }

    private boolean hasShutDown(String node) {
        LrmStatus status = env.store().readLrmStatus(node);
        GuardReport guard = status.guard();
        return seen.contains(node)
                && status.mode() == LrmMode.SHUTDOWN
                && guard != null
                && guard.state() == GuardState.RELEASED
                && guard.running().isEmpty();
    }
}
