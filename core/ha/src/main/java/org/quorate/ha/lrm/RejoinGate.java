package org.quorate.ha.lrm;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.HaTimes;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeObservation;
import org.quorate.ha.status.StrayReport;

/**
 * Holds starts back while the files may have been rolled back. When a node that was confirmed off rejoins, its version of {@code /etc/pve}
 * can win, and then gives it services that were recovered meanwhile. So after its own start, and after a time without a majority, an LRM
 * waits until each other node's guard has told the newest version that it knows, or its LRM has compared the files with what it runs.
 */
final class RejoinGate {
    /** The first check that is seen may have been made before the files were merged. The one after it was not. */
    private static final int CHECKS = 2;

    private static final class Peer {
        final long sinceMillis;
        long lastCheck;
        int checks;
        boolean isReported;

        /** Whether its guard was seen to answer for its services. Unlike its lrm_status, that cannot have been rolled back. */
        boolean hadLease;

        /** The time on this node's guard from which an expiry of the peer's lease counts. */
        long leaseSince = Long.MAX_VALUE;

        /** The time on this node's guard since which no node of this partition has granted the peer a lease. */
        long withoutGrantorSince = Long.MAX_VALUE;

        Peer(long sinceMillis, long lastCheck) {
            this.sinceMillis = sinceMillis;
            this.lastCheck = lastCheck;
        }
    }

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final SortedMap<String, Peer> awaited = new TreeMap<>();
    private final SortedMap<String, String> strays = new TreeMap<>();
    private Set<String> present = Set.of();
    private boolean suspicious = true;
    private boolean known;
    private int gaps;
    private long oldFilesSince = Long.MAX_VALUE;

    /** A version that the other side may have continued. A start by it would look like the older one when the sides meet. */
    private StatusVersion doubtedVersion = StatusVersion.NONE;

    private final LeaseMode leases;

    RejoinGate(HaEnvironment env, PartitionAuthority authority, LeaseMode leases) {
        this.leases = leases;
        this.env = env;
        this.authority = authority;
    }

    /** Returns whether the service may be started here. */
    boolean admits(String sid) {
        return isOpen() && !strays.containsKey(sid);
    }

    /** Returns whether the last {@link #update} found that the files may lack what another partition has done. */
    boolean mayHaveOldFiles() {
        return oldFilesSince != Long.MAX_VALUE;
    }

    /** Returns whether that has lasted for longer than the nodes need to find each other after an outage. */
    boolean isLeftWithOldFiles() {
        return oldFilesSince < env.clock().monotonicMillis() - 3 * HaTimes.ROUND;
    }

    /** Returns whether this LRM would start any service that the files give it, whoever joins. */
    boolean isSettled() {
        return !suspicious && strays.isEmpty();
    }

    /** Returns whether it is known which services run elsewhere. */
    boolean isOpen() {
        return known && awaited.isEmpty();
    }

    /** Returns whether the gate waits for a node whose LRM, if it works, is about to report. */
    boolean expectsReport() {
        long since = env.clock().monotonicMillis() - CHECKS * HaTimes.ROUND;
        return awaited.values().stream().anyMatch(peer -> peer.sinceMillis > since);
    }

    /**
     * Looks at the other nodes. The LRM calls this in each round in which it has quorum, and before it begins jobs.
     *
     * @param status a binding status that has just been read
     * @throws HaException if a file or the votes cannot be read; nothing is admitted then
     */
    void update(ManagerStatus status) {
        known = false;
        notePresentNodes();
        VoteStatus votes = env.view().votes();
        boolean isUpToDate = authority.isUpToDate(votes);
        oldFilesSince = authority.mayHaveOldFiles(votes)
                ? Math.min(oldFilesSince, env.clock().monotonicMillis())
                : Long.MAX_VALUE;

        SortedSet<String> watched = new TreeSet<>(awaited.keySet());
        watched.addAll(strays.values());
        watched.forEach(this::watch);
        // With a QDevice, two sides can write versions without knowing of each other, so their order proves less.
        if (!status.version.isNone() && !leases.hasDevice()) {
            // Such a guard would have told of any newer status, even if its manager is down.
            awaited.keySet().removeIf(leases::isVersionKnown);
            // A peer that has done its waiting goes by the same files, so a node without a manager need not hold this
            // one up.
            awaited.values()
                    .removeIf(peer -> present.stream().anyMatch(other -> isSettledSince(other, peer.sinceMillis)));
        }
        suspicious = !votes.isExclusive() || !isUpToDate || !awaited.isEmpty();
        // The other side had the QDevice's vote, and may have written successors of this status. So nothing starts by
        // it even after the wait, until a master here has written a new one.
        if (!isUpToDate && mayHaveOldFiles()) {
            doubtedVersion = status.version;
        }
        known = isUpToDate && (doubtedVersion.isNone() || !doubtedVersion.equals(status.version) || !mayHaveOldFiles());
    }

    /**
     * Begins to wait for the nodes that have just joined. The LRM also calls this without a binding status, because they may leave again.
     *
     * @throws HaException if a file cannot be read
     */
    void notePresentNodes() {
        SortedSet<String> now = new TreeSet<>(env.view().members().keySet());
        now.removeIf(node -> node.equals(env.node()) || !env.view().isPresent(node));
        // This node was without quorum, and a peer may have gone on with the QDevice's vote. All peers count as newly
        // joined.
        if (leases.hasDevice() && gaps != authority.gaps()) {
            gaps = authority.gaps();
            suspicious = true;
            present = Set.of();
        }
        // A node that joins may have recovered this node's services, and then lost its files in the merge. Each join
        // can change the files again, so all present nodes must check again.
        if (suspicious && !present.containsAll(now)) {
            for (String node : now) {
                report(node)
                        .ifPresent(
                                report -> awaited.put(node, new Peer(env.clock().monotonicMillis(), report.check())));
            }
        }
        present = now;
    }

    private boolean isSettledSince(String node, long millis) {
        return leases.hasReportedSince(node, millis)
                && leases.reportOf(node)
                        .observation()
                        .filter(NodeObservation::isSettled)
                        .isPresent();
    }

    private Optional<StrayReport> report(String node) {
        return Optional.ofNullable(env.store().readLrmStatus(node).guard()).map(GuardReport::strays);
    }

    /** A node with a lease keeps its services when its LRM is silent, but has contained them as soon as the lease has expired. */
    private boolean runsNothing(String node, Peer peer, boolean isSilent) {
        if (!leases.isPossible()) {
            return isSilent;
        }
        peer.hadLease |= leases.isRenewing(node);
        if (leases.isRenewing(node) || peer.leaseSince == Long.MAX_VALUE) {
            peer.leaseSince = leases.guard().map(GuardStatus::now).orElse(Long.MAX_VALUE);
        }
        GuardReport guard = env.store().readLrmStatus(node).guard();
        // A peer under a lock was reset if its LRM has been silent for this long. A renewal shows that its report is an
        // old file.
        if (guard == null
                || guard.lease() == null
                || !(peer.hadLease || guard.state().isLeased())) {
            return isSilent && !leases.isRenewing(node);
        }
        // A peer with a lease runs its services without a manager, so silence proves nothing. Only the end of its lease
        // does.
        boolean isLost = peer.hadLease && guard.state() == GuardState.LEASED && !present.contains(node);
        boolean hasNoGrantor = hasNoGrantor(node, peer);
        return ((isSilent || isLost) && leases.hasExpired(node, guard.lease().votes(), peer.leaseSince))
                || (isSilent
                        && (hasNoGrantor
                                || leases.hasLongExpired(node, guard.lease().votes())));
    }

    /** Nodes without a guard confirm no expiry, but grant no lease either. The caller knows that the partition is a majority. */
    private boolean hasNoGrantor(String node, Peer peer) {
        GuardStatus own = leases.guard().orElse(null);
        if (own == null
                || present.contains(node)
                || leases.isRenewing(node)
                || present.stream().anyMatch(leases::hasGuard)) {
            peer.withoutGrantorSince = Long.MAX_VALUE;
            return false;
        }
        peer.withoutGrantorSince = Math.min(peer.withoutGrantorSince, own.now());
        return own.now() - peer.withoutGrantorSince > LeaseTimes.withDrift(LeaseTimes.MAX_LEASE);
    }

    private void watch(String node) {
        boolean off = !env.view().members().containsKey(node) || authority.isConfirmedOff(node);
        StrayReport report = off ? StrayReport.NONE : report(node).orElse(StrayReport.NONE);
        strays.entrySet()
                .removeIf(
                        stray -> stray.getValue().equals(node) && !report.sids().contains(stray.getKey()));
        for (String sid : report.sids()) {
            if (strays.put(sid, node) == null) {
                env.log().warn("service '" + sid + "' is not started here while it runs on node '" + node + "'");
            }
        }
        Peer peer = awaited.get(node);
        if (peer != null) {
            peer.checks += report.check() == peer.lastCheck ? 0 : 1;
            peer.lastCheck = report.check();
            // An LRM that ran services and has been silent for this long was reset, unless it does without a majority.
            boolean silent = env.clock().monotonicMillis() - peer.sinceMillis > HaTimes.RESET_BOUND
                    && (present.contains(node) || env.view().votes().isExclusive());
            if (off || peer.checks >= CHECKS || runsNothing(node, peer, silent)) {
                awaited.remove(node);
            } else if (silent && !peer.isReported) {
                peer.isReported = true;
                env.log().warn("no service is started here until the HA manager of node '" + node + "' runs again");
            }
        }
    }
}
