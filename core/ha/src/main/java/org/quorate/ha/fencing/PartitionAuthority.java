package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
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
    /** A daemon that has not looked for this long assumes that the node was without quorum meanwhile. */
    private static final long MAX_GAP_MILLIS = 23_500;

    /** Within this time, the LRMs of the other nodes have written which version they know. */
    private static final long NEWS_MILLIS = HaTimes.ROUND + HaTimes.IDLE_ROUND;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final OffConfirmations confirmations;
    private long quorateAtMillis = Long.MIN_VALUE;

    /** When the last gap ended. The locks and leases that another partition had then last for {@link HaTimes#RESET_BOUND} at most. */
    private long gapEndMillis = Long.MAX_VALUE / 2;

    /** Whether it has been certain since the last gap that no service runs by a version which the present nodes have forgotten. */
    private boolean knowsNewestVersion;

    /** A node's report of a clean shutdown counts only if this process saw the node before. Else both sides could trust old reports. */
    private final Set<String> seen = new HashSet<>();

    /** Whether this node has been without quorum since it last met a majority of the file systems. */
    private boolean mayHaveMissedChanges = true;

    /** A node may have been back during a time without quorum, and have had the QDevice's vote. */
    private Set<OffConfirmation> confirmedBeforeGap = Set.of();

    /** Since when each absent node has been missing from a partition with quorum. */
    private final Map<String, Long> absentSince = new HashMap<>();

    private final DeviceVoteHistory voteHistory = new DeviceVoteHistory();

    /** The id of the current tenure of the QDevice's vote, if its beginning has been noted as a gap. */
    private OptionalLong lateTenure = OptionalLong.empty();

    private int gaps;
    private boolean remembersReports;
    private boolean wasQuorate;
    private long firstQuorateMillis = Long.MAX_VALUE;

    public PartitionAuthority(HaEnvironment env, LeaseMode leases) {
        this.env = env;
        this.leases = leases;
        confirmations = new OffConfirmations(env, leases);
    }

    /**
     * Notes who is present. The daemon calls this in each round.
     *
     * @param isRefreshed whether the file system has answered in this round
     */
    public void notePresentNodes(boolean isRefreshed) {
        long before = env.clock().monotonicMillis();
        boolean isQuorate = isRefreshed && env.view().isQuorate();
        long now = env.clock().monotonicMillis();
        if (isQuorate) {
            if (isGap(now)) {
                noteGap(now);
            }
            if (leases.hasDevice()) {
                followDeviceVote(now);
            }
            quorateAtMillis = before;
            firstQuorateMillis = Math.min(firstQuorateMillis, now);
        } else {
            quorateAtMillis = Long.MIN_VALUE;
        }
        long missingFrom =
                now + (wasQuorate ? 0 : LeaseTimes.rejoinGrace(leases.options().failoverSeconds()));
        env.view().members().forEach((node, present) -> {
            if (present) {
                seen.add(node);
            }
            if (present || !isQuorate) {
                absentSince.remove(node);
            } else {
                absentSince.putIfAbsent(node, missingFrom);
            }
        });
        wasQuorate = isQuorate;
        knowsNewestVersion = isQuorate && (knowsNewestVersion || !mayHaveForgotten());
        if (isRefreshed && (absent().isEmpty() || (leases.roster().isPresent() && !borrowsVotes()))) {
            mayHaveMissedChanges = false;
        }
    }

    /** With a long token timeout, the eviction of a node blocks the writes for longer than usual. */
    private boolean isGap(long now) {
        return quorateAtMillis < now - Math.max(MAX_GAP_MILLIS, leases.hasDevice() ? stallMillis() * 5 / 4 : 0);
    }

    private long stallMillis() {
        return leases.roster().map(Roster::stallMillis).orElse(MAX_GAP_MILLIS);
    }

    private void followDeviceVote(long now) {
        try {
            VoteStatus votes = env.view().votes();
            if (!noteLateVote(votes) && !dependsOnBorrowedVotes(votes)) {
                voteHistory.noteMajority(votes.tenure(), now, stallMillis());
            }
        } catch (HaException failure) {
            env.log().warn("unable to read the votes - " + failure.getMessage());
        }
    }

    /** Returns whether the other side may have had the QDevice's vote, and notes a gap when that is new. */
    private boolean noteLateVote(VoteStatus votes) {
        boolean isLate = (leases.hasDevice() || votes.dependsOnDevice())
                && dependsOnBorrowedVotes(votes)
                && !voteHistory.isKept(votes.tenure(), stallMillis());
        OptionalLong former = lateTenure;
        lateTenure = isLate ? OptionalLong.of(votes.tenure().id()) : OptionalLong.empty();
        if (isLate && !lateTenure.equals(former)) {
            noteGap(env.clock().monotonicMillis());
        }
        return isLate;
    }

    /** Returns how often this daemon has found quorum after a time in which it may have missed changes. */
    public int gaps() {
        return gaps;
    }

    private void noteGap(long now) {
        gaps++;
        remembersReports = false;
        gapEndMillis = now;
        knowsNewestVersion = false;
        mayHaveMissedChanges = true;
        try {
            confirmedBeforeGap = new HashSet<>(env.store().readConfirmations().values());
        } catch (HaException failure) {
            env.log().warn("unable to read which nodes are confirmed to be off - " + failure.getMessage());
        }
    }

    private List<String> absent() {
        return env.view().members().keySet().stream()
                .filter(node -> !env.view().isPresent(node))
                .toList();
    }

    /** Returns whether the node has been missing for this long. After an outage, the stragglers get some more time. */
    public boolean isAbsentFor(String node, long millis) {
        Long since = absentSince.get(node);
        return since != null && env.clock().monotonicMillis() - since >= millis;
    }

    /** Returns whether the node has been present in the life of this process. */
    public boolean hasSeen(String node) {
        return seen.contains(node);
    }

    /** Returns whether the other nodes have had the time to tell this daemon of a newer manager_status. */
    public boolean hasHeardOthers() {
        return firstQuorateMillis <= env.clock().monotonicMillis() - NEWS_MILLIS
                || env.view().members().keySet().stream()
                        .allMatch(node -> node.equals(env.node()) || leases.isVersionKnown(node));
    }

    /** Notes that this round has read a binding status. */
    public void noteBindingStatus() {
        remembersReports |= wasQuorate && env.clock().monotonicMillis() - gapEndMillis >= NEWS_MILLIS;
    }

    /** Returns whether this daemon has read the nodes' lrm_status since before the files went back in time, and so knows the newest. */
    public boolean remembersReports() {
        return remembersReports;
    }

    private List<Integer> idsOf(Stream<String> nodes) {
        return nodes.flatMap(node -> leases.idOf(node).stream().boxed()).toList();
    }

    /** Returns whether a majority needs the votes of a QDevice, or of nodes without pmxcfs. Such votes keep no files. */
    private boolean borrowsVotes() {
        return leases.roster()
                .filter(roster -> !roster.isMajorityWithout(idsOf(absent().stream())))
                .isPresent();
    }

    private boolean dependsOnBorrowedVotes(VoteStatus votes) {
        return votes.dependsOnDevice() || (votes.isExclusive() && borrowsVotes());
    }

    /** Returns whether those of the absent nodes that the filter accepts could keep each other's leases alive. */
    private boolean couldKeepLeases(Predicate<String> filter) {
        List<Integer> ids = idsOf(
                absent().stream().filter(node -> leases.hasGuard(node) && filter.test(node) && !isConfirmedOff(node)));
        return leases.roster().filter(roster -> roster.isBlocking(ids)).isPresent();
    }

    /** Guards forget the versions when they start, and could then take a restored backup for the newest status. */
    private boolean mayHaveForgotten() {
        if (!leases.hasHeartbeats()
                || leases.remembersVersions()
                || absent().stream().allMatch(leases::isVersionKnown)) {
            return false;
        }
        long outlasted = gapEndMillis + HaTimes.RESET_BOUND;
        // Time proves nothing while the nodes that tell this one nothing can keep each other's leases alive.
        List<Integer> silent = idsOf(env.view().members().keySet().stream()
                .filter(node -> !node.equals(env.node())
                        && !leases.isHeard(node)
                        && !leases.hasReportedSince(node, outlasted)));
        return env.clock().monotonicMillis() < outlasted
                || leases.roster().orElseThrow().isBlocking(silent);
    }

    /**
     * Returns whether the wait for forgotten versions is over within this many milliseconds, except for the reports
     * that the other LRMs must write afterwards. It returns false again once those are overdue.
     */
    boolean needsReportsWithin(long millis) {
        long left = gapEndMillis + HaTimes.RESET_BOUND - env.clock().monotonicMillis();
        return wasQuorate && !knowsNewestVersion && left <= millis && left >= -NEWS_MILLIS;
    }

    /** Returns whether the files may lack what another partition has done, even if none of that still runs. */
    public boolean mayHaveOldFiles(VoteStatus votes) {
        return noteLateVote(votes) || (mayHaveMissedChanges && dependsOnBorrowedVotes(votes));
    }

    /**
     * Returns whether services may be started by what the files say. Borrowed votes can give quorum to nodes that have missed all changes
     * of the other side. They must wait until that side has lost its locks and its leases. So must nodes that have just booted,
     * while another one is missing.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean isUpToDate(VoteStatus votes) {
        boolean mayHaveOldFiles = mayHaveOldFiles(votes);
        if (!dependsOnBorrowedVotes(votes)) {
            return knowsNewestVersion || !votes.isExclusive() || !mayHaveForgotten() || areOthersOffSinceGap();
        }
        long now = env.clock().monotonicMillis();
        // Two sides order their terms only by their clocks, so a holder may run anything, whichever version it tells.
        boolean hasWaited = !mayHaveOldFiles
                || (now - gapEndMillis >= HaTimes.RESET_BOUND
                        && absent().stream().noneMatch(leases::mayBeHolder));
        return !isGap(now)
                && ((hasWaited && !couldKeepLeases(node -> !leases.isVersionKnown(node))) || areOthersOffSinceGap());
    }

    private boolean areOthersOffSinceGap() {
        return absent().stream()
                .allMatch(node -> confirmations
                        .of(node)
                        .filter(each -> !confirmedBeforeGap.contains(each))
                        .isPresent());
    }

    /**
     * Returns whether every later majority either has what this partition writes, or knows that it must wait. Only then can a write
     * extend a lease, or forbid a node to resume its services.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean areWritesBinding(VoteStatus votes) {
        return isHeld(votes) && !(votes.isExclusive() && couldKeepLeases(_ -> true));
    }

    /**
     * Returns whether the QDevice's vote can move to absent nodes. They would go by the promises that this node made before they left.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean canLoseDeviceVote() {
        if (!leases.hasDevice()) {
            return false;
        }
        env.view().refresh();
        return leases.roster().orElseThrow().needsDeviceWithout(idsOf(absent().stream()))
                && !absent().stream().allMatch(this::isConfirmedOff);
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
        List<String> absent = absent();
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
        return confirmations.of(node).isPresent();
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
