package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LeaseObstacle;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeObservation;

/** What one daemon knows about leases: whether the cluster uses them, and what the guard of its node has last said. */
public final class LeaseMode {
    /** Expiries of this age overlap if they are reported within this time. */
    private static final long LONG_EXPIRY_MILLIS = 3 * HaTimes.ROUND;

    private static final long NOT_YET = Long.MAX_VALUE;

    /** The last extension of a node's lease that was seen, and a time on the guard's clock by which all of them have ended. */
    private record Extension(long extendedAt, long millis, long end) {}

    /** An lrm_status, when it was last read, and a time before which its LRM had not yet written it. */
    private record Report(LrmStatus status, long readAt, long writtenAfter) {
        static final Report MISSING = new Report(LrmStatus.MISSING, Long.MIN_VALUE, Long.MIN_VALUE);

        Report followedBy(LrmStatus next, long now) {
            return new Report(next, now, status.timestamp() < next.timestamp() ? readAt : writtenAfter);
        }
    }

    private final HaEnvironment env;
    private final Map<String, Report> reports = new HashMap<>();
    private final Map<String, Extension> extensions = new HashMap<>();
    private final FileExpiryProof fileExpiryProof = new FileExpiryProof();

    /** For each node whose guard does not answer, the time of the last read of its report before that was noticed. */
    private final Map<String, Long> unheardSince = new HashMap<>();

    /** For each absent node whose guard has been silent, when it first answered again, or {@link #NOT_YET}. */
    private final Map<String, Long> heardAgainAt = new HashMap<>();

    /** The nodes whose leases a master awaits. They may have been removed from the cluster. */
    private final Set<String> watched = new HashSet<>();

    private ClusterOptions options = ClusterOptions.DEFAULTS;
    private @Nullable Roster roster;
    private @Nullable GuardStatus guard;
    private boolean isMixed = true;
    private StatusVersion newest = StatusVersion.NONE;

    /** The nodes whose extensions the last update has seen. */
    private Set<String> current = Set.of();

    /** The nodes whose reports the last update has left out. */
    private Set<String> skipped = Set.of();

    public LeaseMode(HaEnvironment env) {
        this.env = env;
    }

    /** Returns whether this daemon can have anything to do with leases. */
    public boolean isPossible() {
        return env.policy().demandsProof() && !env.guard().equals(GuardLink.NONE);
    }

    /** Reads the files and asks the guard. The daemon calls this at the start of each round. What cannot be read stays as it was. */
    public void update() {
        updateExcept(Set.of());
    }

    /** Does the same without reading the reports of these nodes. No expiry of their leases can be proven until they are read again. */
    public void updateExcept(Set<String> unread) {
        skipped = unread;
        if (!env.policy().demandsProof()) {
            return;
        }
        Set<String> members = env.view().members().keySet();
        Set<String> nodes = new TreeSet<>(members);
        nodes.addAll(watched);
        Set<String> read = new HashSet<>();
        reports.keySet().retainAll(nodes);
        if (readSettings()) {
            nodes.stream()
                    .filter(node -> !skipped.contains(node) && readReport(node))
                    .forEach(read::add);
        }
        isMixed = !isPossible() || members.isEmpty() || !members.stream().allMatch(this::hasGuard);
        Optional<GuardStatus> after = query();
        // A report that was not read now may announce a new extension. Its node's lease must not count as expired.
        current = after.isPresent() ? read : Set.of();
        extensions.keySet().retainAll(nodes);
        after.ifPresent(status -> read.forEach(node -> noteExtension(node, leaseOf(node), status.now())));
        read.forEach(node -> unheardSince.putIfAbsent(node, lastReport(node).readAt()));
        unheardSince.keySet().removeIf(node -> isHeard(node) || !nodes.contains(node));
        heardAgainAt.keySet().retainAll(nodes);
        nodes.forEach(this::noteReturn);
    }

    private void noteReturn(String node) {
        if (env.view().isPresent(node)) {
            heardAgainAt.remove(node);
        } else if (isHeard(node)) {
            heardAgainAt.replace(node, NOT_YET, env.clock().monotonicMillis());
        } else {
            heardAgainAt.putIfAbsent(node, NOT_YET);
        }
    }

    /** Has the next updates read these nodes' reports, also if they are no members. */
    void watch(Set<String> nodes) {
        watched.clear();
        watched.addAll(nodes);
    }

    private boolean readSettings() {
        try {
            options = env.store().readOptions();
            roster = env.view().roster().orElse(null);
            return true;
        } catch (HaException unmounted) {
            // The round reports a file system that does not answer.
            return false;
        }
    }

    private boolean readReport(String node) {
        try {
            long now = env.clock().monotonicMillis();
            LrmStatus status = env.store().readLrmStatus(node);
            reports.put(node, lastReport(node).followedBy(status, now));
            newest = newest.max(status.newestSeen());
            return true;
        } catch (HaException damaged) {
            // The master reports this.
            return false;
        }
    }

    private Report lastReport(String node) {
        return reports.getOrDefault(node, Report.MISSING);
    }

    /** Returns the node's lrm_status as of the last update that could read it. */
    public LrmStatus reportOf(String node) {
        return lastReport(node).status();
    }

    /** Does the same, but reads the file now if the last update has left it out. */
    public LrmStatus currentReportOf(String node) {
        if (skipped.contains(node)) {
            boolean _ = readReport(node);
        }
        return reportOf(node);
    }

    public boolean hasSkippedReports() {
        return !skipped.isEmpty();
    }

    private Optional<LeaseReport> leaseOf(String node) {
        return Optional.ofNullable(reportOf(node).guard()).map(GuardReport::lease);
    }

    private Optional<LeaseReport> rereadLease(String node) {
        try {
            return Optional.ofNullable(env.store().readLrmStatus(node).guard()).map(GuardReport::lease);
        } catch (HaException unreadable) {
            // The next round reports this.
            return Optional.empty();
        }
    }

    /**
     * Asks the guard between two rounds, and looks for new extensions of the other nodes that rely on one. An extension
     * counts from when it is first seen, so waiting for the next round would add up to 10 s to a failover.
     */
    Optional<GuardStatus> poll() {
        Map<String, Optional<LeaseReport>> read = new HashMap<>();
        extensions.forEach((node, extension) -> {
            if (!node.equals(env.node()) && extension.millis() > 0 && guard != null && extension.end() > guard.now()) {
                read.put(node, rereadLease(node));
            }
        });
        read.values().removeIf(Optional::isEmpty);
        Optional<GuardStatus> after = query();
        after.ifPresent(status -> read.forEach((node, lease) -> noteExtension(node, lease, status.now())));
        return after;
    }

    /**
     * Notes when a new extension ends at the latest. The time must have been taken after the report was read, because only then is it later
     * than the write. With an earlier one, the master would recover services that the holder still runs.
     */
    private void noteExtension(String node, Optional<LeaseReport> lease, long now) {
        long extendedAt = lease.map(LeaseReport::extendedAt).orElse(0L);
        long millis = lease.map(LeaseReport::extensionMillis).orElse(0L);
        Extension last = extensions.get(node);
        if (last == null || last.extendedAt() != extendedAt || last.millis() != millis) {
            extensions.put(node, new Extension(extendedAt, millis, now + LeaseTimes.withDrift(millis)));
        }
    }

    /** Returns the newest version of manager_status that this daemon, its guard or another node is known to have seen. */
    public StatusVersion newest() {
        return newest;
    }

    /** Notes a version that is in the file system. */
    public void noteSeen(StatusVersion version) {
        newest = newest.max(version);
    }

    /** Notes that this daemon is about to write a version that has not existed before. */
    public void noteWriting(StatusVersion version) {
        guard().ifPresent(own -> fileExpiryProof.noteWriting(version, own.now()));
    }

    /**
     * Asks the guard for its status, and exchanges the newest version with it. The guard outlives this daemon and a restore of the files,
     * so it is what exposes an old status.
     */
    public Optional<GuardStatus> query() {
        return send(new GuardRequest.Query(newest));
    }

    /** Sends a request to the guard, and remembers the answer. */
    public Optional<GuardStatus> send(GuardRequest request) {
        Optional<GuardStatus> answer = env.guard().send(request);
        guard = answer.orElse(null);
        answer.ifPresent(status -> noteSeen(status.peers().newest()));
        return answer;
    }

    /** Returns the guard's answer to the last request, or nothing if there was none. */
    public Optional<GuardStatus> guard() {
        return Optional.ofNullable(guard);
    }

    public ClusterOptions options() {
        return options;
    }

    public Optional<Roster> roster() {
        return Optional.ofNullable(roster);
    }

    /** Returns whether all nodes have guards that exchange heartbeats, as they also do under locks. */
    boolean hasHeartbeats() {
        return !isMixed && roster != null;
    }

    /** Returns how long the ring can stall while it evicts a node, or 0 if that is not known. */
    public long stallMillis() {
        return roster == null ? 0 : roster.stallMillis();
    }

    public boolean hasDevice() {
        return roster != null && roster.deviceVotes() > 0;
    }

    /** Returns whether the node has announced a guard. */
    public boolean hasGuard(String node) {
        return leaseOf(node).isPresent();
    }

    /** Returns whether the node's LRM has written since this time. */
    public boolean hasReportedSince(String node, long millis) {
        return lastReport(node).writtenAfter() >= millis;
    }

    /**
     * Returns whether the status is by Proxmox's master. A missing version does not prove that. Quorate's master gives none either until
     * it has heard the other nodes, or while it may have old files.
     */
    public boolean isByProxmoxMaster(ManagerStatus status) {
        return status.version.isNone()
                && (status.masterNode == null || !reportOf(status.masterNode).isByQuorate());
    }

    /**
     * Returns why no node of the cluster may use a lease. A node without a guard may run Proxmox's master, which would take the free lock
     * of a leased node for a reset, and start its guests a second time.
     */
    public LeaseObstacle obstacle() {
        if (!options.usesLeases()) {
            return LeaseObstacle.OFF;
        }
        return isMixed ? LeaseObstacle.MIXED : roster == null ? LeaseObstacle.QUORUM_OPTIONS : LeaseObstacle.NONE;
    }

    public boolean isOn() {
        return obstacle() == LeaseObstacle.NONE;
    }

    public OptionalInt idOf(String node) {
        return roster().flatMap(all -> all.find(node))
                .map(member -> OptionalInt.of(member.id()))
                .orElse(OptionalInt.empty());
    }

    /**
     * Returns whether a hypervisor may have paused the node together with its watchdog, so that no time proves its reset. A node that does
     * not say what it is counts as being like this one.
     */
    public boolean mayBePaused(@Nullable GuardReport report) {
        LeaseReport lease = report == null ? null : report.lease();
        return !options.leasesInVirtualMachines()
                && (lease == null ? env.machine().isVirtual() : lease.isVirtual());
    }

    /** Returns whether the node's guard answers this node's. */
    public boolean isHeard(String node) {
        return isAmong(node, GuardStatus::heard);
    }

    /** Returns whether the absent node's guard has ended its silence within this time. Only the first silence of an absence counts. */
    public boolean hasReturnedWithin(String node, long millis) {
        return isHeard(node)
                && heardAgainAt.getOrDefault(node, Long.MIN_VALUE) > env.clock().monotonicMillis() - millis;
    }

    /** Returns whether the node's LRM has written while its guard did not answer, so that the silence is no sign of a failure. */
    public boolean hasWrittenUnheard(String node) {
        return hasReportedSince(node, unheardSince.getOrDefault(node, Long.MAX_VALUE));
    }

    /** Returns whether the node's guard keeps renewing its lease with this node's. */
    public boolean isRenewing(String node) {
        return isAmong(node, GuardStatus::renewing);
    }

    /** Returns whether {@link #newest} includes what the node's guard knows. */
    public boolean isVersionKnown(String node) {
        return isAmong(node, own -> own.peers().informing());
    }

    /** Returns whether that holds for all other nodes in the ring. */
    public boolean areAllPresentVersionsKnown() {
        return presentPeers().allMatch(this::isVersionKnown);
    }

    /** Returns the other nodes in the ring whose guards do not answer this node's. */
    public List<String> unheardPeers() {
        return presentPeers().filter(node -> !isHeard(node)).toList();
    }

    private Stream<String> presentPeers() {
        return env.view().members().keySet().stream()
                .filter(node -> !node.equals(env.node()) && env.view().isPresent(node));
    }

    /** Returns whether {@link #newest} includes what a member of every earlier majority has seen. */
    boolean remembersVersions() {
        return guard != null
                && roster != null
                && roster.isBlocking(guard.peers().remembering());
    }

    /** Returns whether this node's guard has granted the node a lease that still lasts, whatever the files say. */
    public boolean isHolder(String node) {
        return isAmong(node, own -> own.peers().holders());
    }

    /** Returns whether it may have, which includes the grants of an earlier process. */
    boolean mayBeHolder(String node) {
        return guard == null
                ? isOn()
                : guard.peers().grantEnds().getOrDefault(idOf(node).orElse(0), 0L) > guard.now();
    }

    /** Estimates the milliseconds until the node's lease ends, which are negative afterwards. This proves nothing. */
    public OptionalLong remainingLease(String node) {
        Long granted =
                guard == null ? null : guard.peers().grantEnds().get(idOf(node).orElse(0));
        Extension extension = extensions.get(node);
        return guard == null || granted == null || extension == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(granted, extension.end()) - guard.now());
    }

    /**
     * Returns the id of a removed node, unless a member has it now. A machine that was renamed has ended its lease under the new name, and
     * may still run the services of the old one.
     */
    private OptionalInt formerIdOf(String node) {
        return leaseOf(node).stream()
                .mapToInt(LeaseReport::nodeId)
                .filter(id -> id != 0 && roster != null && !roster.has(id))
                .findFirst();
    }

    private boolean isAmong(String node, Function<GuardStatus, Set<Integer>> nodes) {
        OptionalInt id = idOf(node);
        return guard != null && id.isPresent() && nodes.apply(guard).contains(id.getAsInt());
    }

    /**
     * Returns whether the node is proven to have been without any lease at some moment from {@code since} on. The files must have been
     * read after that time.
     *
     * @param votes the votes by which the node counts its lease
     */
    public boolean hasExpired(String node, String votes, long since) {
        OptionalInt id = env.view().members().containsKey(node) ? idOf(node) : formerIdOf(node);
        Extension extension = extensions.get(node);
        // Without the node's present report, the master could miss an extension under which the services still run.
        if (guard == null || id.isEmpty() || extension == null || !current.contains(node)) {
            return false;
        }
        // A node whose heartbeats are blocked has no grant from any guard, but runs on by its extension through the
        // files. Only an expiry after the end of that counts.
        long after = Math.max(since, extension.end());
        if (expiredAtByHeartbeats(guard, id.getAsInt(), votes) > after) {
            // The guard's answer may be newer than the report. If an old status has hidden the fence request from the
            // node for a moment, the node may have written another extension in between.
            return leaseOf(node).equals(rereadLease(node));
        }

        // The heartbeats prove nothing if a firewall separates the survivors, or if the node counts by other votes.
        // Without the LRMs' reports, its services would then never be recovered.
        long now = guard.now();
        return Roster.ofVotes(votes)
                .filter(counted -> fileExpiryProof.proveExpiry(
                        id.getAsInt(), counted, observationsSince(Long.MIN_VALUE), after, now))
                .isPresent();
    }

    /**
     * Returns when a majority of these votes had last granted the node no lease, or -1. A node that was removed by hand never learns the
     * new votes, and a majority of those may lack the guard that renews its lease. All remaining guards must then agree.
     */
    private static long expiredAtByHeartbeats(GuardStatus own, int id, String votes) {
        if (own.votes().equals(votes)) {
            return own.expiredAt().getOrDefault(id, -1L);
        }
        List<Integer> remaining = Roster.ofVotes(own.votes()).stream()
                .flatMap(present -> present.members().stream())
                .map(Roster.Member::id)
                .toList();
        return Roster.ofVotes(votes).filter(old -> old.isMajority(remaining)).isPresent()
                ? own.peers().removedExpiredAt().getOrDefault(id, -1L)
                : -1;
    }

    /** Returns whether the LRMs of a majority have just written that the node has long been without a lease. Any daemon can tell that. */
    public boolean hasLongExpired(String node, String votes) {
        Extension extension = extensions.get(node);
        if (guard == null || extension == null || extension.end() >= guard.now() - LONG_EXPIRY_MILLIS) {
            return false;
        }
        long since = env.clock().monotonicMillis() - LONG_EXPIRY_MILLIS;
        int id = idOf(node).orElse(0);
        return Roster.ofVotes(votes)
                .filter(counted ->
                        FileExpiryProof.showExpiry(id, counted, observationsSince(since), LONG_EXPIRY_MILLIS))
                .isPresent();
    }

    /** Returns the observations that were written since this time, by the ids of their writers. */
    private Map<Integer, NodeObservation> observationsSince(long millis) {
        Map<Integer, NodeObservation> byVoter = new HashMap<>();
        for (String voter : reports.keySet()) {
            reportOf(voter)
                    .observation()
                    .filter(_ -> hasReportedSince(voter, millis))
                    .ifPresent(
                            observation -> leaseOf(voter).ifPresent(lease -> byVoter.put(lease.nodeId(), observation)));
        }
        return byVoter;
    }
}
