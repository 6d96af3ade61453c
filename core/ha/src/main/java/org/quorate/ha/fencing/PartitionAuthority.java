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
        // The earlier of the two times is stored, and the later one is compared. A daemon that is paused between the
        // query and the clock thus finds the gap, in which the other side may have taken over.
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
        // After an outage of the whole network, the nodes return one by one. The first majority must not fence those
        // that are a few seconds late.
        long missingFrom =
                now + (wasQuorate ? 0 : LeaseTimes.rejoinGrace(leases.options().failoverSeconds()));
        Map<String, Boolean> presence = new HashMap<>(env.view().members());
        // A node that was removed from the nodelist while it ran is absent from then on, like any other.
        seen.forEach(node -> presence.putIfAbsent(node, false));
        presence.forEach((node, present) -> {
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
        // A majority of the file systems includes a node of every earlier majority, so the merge has brought all
        // changes here.
        if (isRefreshed && (absent().isEmpty() || (leases.roster().isPresent() && !borrowsVotes()))) {
            mayHaveMissedChanges = false;
        }
    }

    /**
     * Returns whether this node may have been without quorum unnoticed. While a daemon is paused, the QDevice's vote can move to the peer,
     * which recovers the services, and can come back. With a long token timeout, the eviction of a node alone blocks a round for longer
     * than usual, which must not delay each failover by 100 s.
     */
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

    /**
     * Returns whether the other side may have had the QDevice's vote, and notes a gap when that is new. A's ring stalls, so A stays quorate
     * while B gets the vote and starts A's guest. B is then cut off from qnetd, and A gets the vote. A has never seen itself without
     * quorum, but must not go by its files. Each tenure counts once, or the wait would never end.
     */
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

    /**
     * Returns whether the other nodes have had the time to tell this daemon of a newer manager_status. A master that has just started on a
     * restored backup would otherwise give it a new term, and all LRMs would obey it.
     */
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

    /**
     * Returns whether an absent node may run services by a newer status than any present node knows of. A and B reboot, and find a restored
     * backup that puts a guest on A. Their guards have forgotten the newer version, by which C, which is cut off, still runs that guest. A
     * must not start it before C has lost its lock and its lease.
     */
    private boolean mayHaveForgotten() {
        // Without guards, nothing could tell. Otherwise a blocking set that remembers, or the absent nodes' own guards,
        // would have reported a newer version.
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
        // A majority of the file systems has every change. Only files that have gone back in time can then be old.
        if (!dependsOnBorrowedVotes(votes)) {
            return knowsNewestVersion || !votes.isExclusive() || !mayHaveForgotten() || areOthersOffSinceGap();
        }
        long now = env.clock().monotonicMillis();
        // B has had the vote, and has started A's guest. B is cut off, and the vote moves to A, whose files still put
        // the guest on A. A waits until B's watchdog has expired, and until no grant of A's own guard keeps B's lease
        // alive. Two sides order their terms only by their clocks, so a holder may run anything, whichever version it
        // tells.
        boolean hasWaited = !mayHaveOldFiles
                || (now - gapEndMillis >= HaTimes.RESET_BOUND
                        && absent().stream().noneMatch(leases::mayBeHolder));
        // A pause since the start of the round may hide another move of the vote. Waiting also proves nothing against
        // absent nodes that can renew each other's leases, and whose versions are unknown.
        return !isGap(now)
                && ((hasWaited && !couldKeepLeases(node -> !leases.isVersionKnown(node))) || areOthersOffSinceGap());
    }

    /**
     * Returns whether all absent nodes were confirmed off after the last gap. A node that was confirmed earlier may have booted during the
     * gap, got the QDevice's vote, and started the services.
     */
    private boolean areOthersOffSinceGap() {
        return absent().stream()
                .allMatch(node -> confirmations
                        .of(node)
                        .filter(each -> !confirmedBeforeGap.contains(each))
                        .isPresent());
    }

    /**
     * Returns whether every later majority either has what this partition writes, or knows that it must wait. Only then can a write extend
     * a lease, or forbid a node to resume its services. If pmxcfs is down on B and C, corosync still gives A quorum. B and C renew each
     * other's leases meanwhile, and may later form a majority that has never seen A's writes.
     *
     * @throws HaException if a file cannot be read
     */
    public boolean areWritesBinding(VoteStatus votes) {
        return isHeld(votes) && !(votes.isExclusive() && couldKeepLeases(_ -> true));
    }

    /**
     * Returns whether the QDevice's vote can move to absent nodes. A ends its lease while B is absent, and leaves a guest running. If B
     * then gets the vote, its files still say "leased", so it sees the lease expire, and starts the guest again.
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
        // No other partition can have quorum at the same time.
        if (votes.isExclusive()) {
            return env.view().isQuorate();
        }
        // The members must not be older than the votes, or a node that has just left would not count as absent.
        env.view().refresh();
        List<String> absent = absent();
        // With two_node or lowered expected votes, an absent node may have quorum too, and place the same services. A
        // clean shutdown rules that out only if the absent nodes have no majority: otherwise they could boot, and act
        // without asking anybody. If no node seems absent although votes are missing, the members are out of date.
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
