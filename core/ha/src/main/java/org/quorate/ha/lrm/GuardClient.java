package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.Resources;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceDeviceStates;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LeaseObstacle;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeObservation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceState;

/** The LRM's side of its node's guard: it configures the guard, has it get a lease, and tells it which services to protect. */
final class GuardClient {
    /** A master of Proxmox VE fences no node that is in the ring. The LRMs of those get this long to go back to their locks. */
    private static final long MIXED_GRACE_MILLIS = 30_000;

    private static final long ACQUIRE_MILLIS = 1500;
    private static final long POLL_MILLIS = 50;

    /** The file system extends a lease that the guards have not renewed for this long. */
    private static final long EXTEND_AFTER_MILLIS = 2000;

    private final HaEnvironment env;
    private final LeaseMode leases;
    private final LocalServices services;
    private final RejoinGate gate;
    private final StatusReader statuses;
    private final ReportSelection reports;

    /** The guard's last answer. It stays while the guard is being upgraded. */
    private @Nullable GuardStatus known;

    private List<GuardedService> registered = List.of();
    private LeaseObstacle obstacle = LeaseObstacle.MIXED;
    private boolean hasFenceDevice;
    private boolean isUnreachable;
    private boolean isDetached;
    private long mixedSince = Long.MAX_VALUE;
    private boolean hasTestedDevice;
    private boolean keepsLease;
    private long progressReportedAt = Long.MIN_VALUE;

    /** The end of an extension that the guard has not confirmed, but may yet get. */
    private long pendingExtension;

    GuardClient(HaEnvironment env, LeaseMode leases, LocalServices services, RejoinGate gate, StatusReader statuses) {
        this.statuses = statuses;
        this.env = env;
        this.leases = leases;
        this.services = services;
        this.gate = gate;
        reports = new ReportSelection(env, leases, gate);
    }

    /** Brings the guard up to date with the configuration. The LRM calls this at the start of each round. */
    void update() {
        updateExcept(reports.skippable());
        if (!leases.areAllPresentVersionsKnown()) {
            // The selection went by the guard's previous answer.
            readSkippedReports();
        }
    }

    /** Completes the last update. */
    void readSkippedReports() {
        if (leases.hasSkippedReports()) {
            updateExcept(Set.of());
        }
    }

    private void updateExcept(Set<String> skipped) {
        leases.updateExcept(skipped);
        leases.guard().ifPresent(this::note);
        if (leases.guard().isEmpty()) {
            return;
        }
        try {
            readFenceDevices();
            configure(false);
        } catch (HaException failure) {
            if (env.view().isQuorate()) {
                env.log().warn("unable to configure the guard - " + failure.getMessage());
            }
        }
        obstacle = findObstacle();
    }

    /**
     * The operator edits the fence device of a node that has services. The node keeps its lease while the device waits for its test, so
     * that the edit interrupts nothing. That is safe, because the master trusts no untested device.
     */
    private void readFenceDevices() {
        FenceTopology own = env.store().readFenceTopologies().getOrDefault(env.node(), FenceTopology.NONE);
        FenceDeviceStates states =
                own.levels().isEmpty() ? new FenceDeviceStates() : env.store().readManagerStatus().fenceDevices;
        hasFenceDevice = states.hasLevel(
                own, state -> state.isTrusted() || (state == FenceDeviceState.UNTESTED && protectsServices()));
        hasTestedDevice = states.hasLevel(own, FenceDeviceState::isWorking);
        // Without a watchdog there is no lock to go back to, and to end the lease would stop the services for nothing.
        keepsLease = !own.levels().isEmpty() && protectsServices() && known != null && !known.hasWatchdog();
    }

    private void note(GuardStatus status) {

        known = status;
        if (status.isContained()) {
            services.noteContainment();
        }
    }

    private Optional<GuardStatus> send(GuardRequest request) {
        Optional<GuardStatus> answer = leases.send(request);
        answer.ifPresent(this::note);
        return answer;
    }

    private boolean isAccepted(GuardRequest request) {
        return send(request).filter(GuardStatus::isAccepted).isPresent();
    }

    /**
     * Sends the configuration.
     *
     * @param mayChangeVotes whether it is certain that no master relies on the lease
     */
    void configure(boolean mayChangeVotes) {
        long now = env.clock().monotonicMillis();
        boolean isMixed = env.view().members().entrySet().stream()
                .anyMatch(member -> member.getValue() && !leases.hasGuard(member.getKey()));
        // A node without a guard can become master, and would take over without waiting for leases. So the guard soon
        // stops granting them, and the other nodes go back to their locks.
        mixedSince = isMixed ? Math.min(mixedSince, now) : Long.MAX_VALUE;
        Roster roster = leases.roster().orElse(null);
        if (roster != null && leases.idOf(env.node()).isPresent()) {
            ClusterOptions options = leases.options();
            // The master meets a short failover time with the fence device, so the lease is only the fallback.
            GuardConfig config = new GuardConfig(
                    leases.idOf(env.node()).getAsInt(),
                    roster,
                    hasTestedDevice ? LeaseTimes.DEFAULT_FAILOVER_SECONDS : options.failoverSeconds(),
                    options.port(),
                    env.store().leaseKey(env.machine()::newSecret),
                    now - mixedSince < MIXED_GRACE_MILLIS,
                    isMixed ? absentFrom(roster) : List.of());
            boolean _ = isAccepted(new GuardRequest.Configure(config, mayChangeVotes));
        }
    }

    /** A master of Proxmox VE may be about to fence these, and they cannot change to a lock. */
    private List<Integer> absentFrom(Roster roster) {
        return roster.members().stream()
                .filter(member -> !env.view().isPresent(member.name()))
                .map(Roster.Member::id)
                .toList();
    }

    private LeaseObstacle findObstacle() {
        if (!leases.isOn() || env.machine().isLeavingLeases()) {
            return leases.isOn() ? LeaseObstacle.MIXED : leases.obstacle();
        }
        // A containment can hang. A lease is used only if something else then ends the services before a takeover: a
        // fence device, or a watchdog. A node from which nobody can take over needs neither.
        if (hasFenceDevice || keepsLease || isBlockingAlone() || isResetInTime()) {
            return LeaseObstacle.NONE;
        }
        return known != null && known.hasWatchdog() ? LeaseObstacle.VIRTUAL_MACHINE : LeaseObstacle.NO_WATCHDOG;
    }

    /** Returns whether the node alone is a blocking set, so that its lease never ends. */
    private boolean isBlockingAlone() {
        return leases.roster().isPresent()
                && leases.idOf(env.node()).isPresent()
                && leases.roster()
                        .get()
                        .isBlocking(List.of(leases.idOf(env.node()).getAsInt()));
    }

    /** A hypervisor can pause the clock and the watchdog together. The node would then continue its services after their recovery. */
    private boolean isResetInTime() {
        return known != null
                && known.hasWatchdog()
                && (!env.machine().isVirtual() || leases.options().leasesInVirtualMachines());
    }

    /**
     * Returns whether the LRM is to try for a lease. After a change of corosync.conf, a blocking set of the old votes need not meet a
     * majority of the new ones, so a master could prove the expiry of a lease that still lasts. The node therefore changes to a lock until
     * its guard has the new votes, unless no master relies on its lease.
     */
    boolean isWanted() {
        boolean hasVotes = known != null
                && leases.roster()
                        .map(Roster::votes)
                        .filter(known.votes()::equals)
                        .isPresent();
        // A node that has lost its watchdog has no lock to go back to, but must still stop and move its services.
        boolean mayLease = obstacle == LeaseObstacle.NONE || (obstacle == LeaseObstacle.NO_WATCHDOG && isRunning());
        return mayLease && (hasVotes || (protectsServices() && leasedState() != GuardState.LEASED));
    }

    /** Returns whether the guard has been given services, and has not been released from them. */
    boolean protectsServices() {
        return known != null && known.phase() != GuardStatus.Phase.IDLE;
    }

    /** Without a binding status, the LRM cannot say which of the guard's services may go on. */
    boolean hasUnlistedServices() {
        StatusReader.Reading reading = statuses.read();
        return !reading.isBinding() || (!isContained() && reading.status().masterNode == null);
    }

    boolean isRunning() {
        return known != null && known.phase() == GuardStatus.Phase.RUNNING;
    }

    boolean isContained() {
        return known != null && known.isContained();
    }

    /** Returns what a guard with services promises. */
    GuardState leasedState() {
        return isResetInTime() && !isBlockingAlone() ? GuardState.LEASED : GuardState.LEASED_WITHOUT_RESET;
    }

    /** Returns whether the lease depends on the file system now, because too few guards answer. */
    boolean needsExtension() {
        GuardStatus guard = leases.guard().orElse(null);
        return guard != null && guard.phase() == GuardStatus.Phase.RUNNING && lacksGrants(guard);
    }

    /** Returns whether the services are contained, and the node can get neither a lease nor a watchdog for them. */
    boolean isStranded() {
        return isContained()
                && (isUnreachable || obstacle != LeaseObstacle.NONE)
                && !env.watchdog().isAvailable();
    }

    private boolean lacksGrants(GuardStatus guard) {
        // A master of Proxmox VE does not wait for an extension, and would recover services that still run under it.
        return leases.obstacle() != LeaseObstacle.MIXED
                && leases.roster().isPresent()
                && guard.grantedUntil() < guard.now() + guard.leaseMillis() - EXTEND_AFTER_MILLIS;
    }

    /**
     * Has the guard get a lease, unless it has one.
     *
     * @param extender calls {@link #extend} if that is permitted
     * @return a time at which the lease was held, or nothing if it cannot be had
     * @throws HaException if the guard does not answer, or is busy with a containment
     */
    OptionalLong acquire(Runnable extender) {
        GuardStatus guard = answer(new GuardRequest.Acquire());
        if (!guard.isAccepted()) {
            throw new HaException("the guard is still containing the services");
        }
        for (long waited = 0;
                !guard.hasLease() && mayBeGranted(guard) && waited < ACQUIRE_MILLIS;
                waited += POLL_MILLIS) {
            env.clock().sleep(POLL_MILLIS);
            guard = answer(new GuardRequest.Query());
        }
        if (lacksGrants(guard)) {
            extender.run();
            guard = answer(new GuardRequest.Query());
        }
        isUnreachable = !guard.hasLease();
        return guard.hasLease() ? OptionalLong.of(guard.now()) : OptionalLong.empty();
    }

    /** The survivor of two nodes with a QDevice need not wait for an answer. */
    private boolean mayBeGranted(GuardStatus guard) {
        return !guard.heard().isEmpty()
                || env.view().members().keySet().stream()
                        .anyMatch(node -> !node.equals(env.node()) && env.view().isPresent(node));
    }

    /**
     * Extends the lease through the file system. The master sees the write unless it has written its request before.
     *
     * @param barrier writes lrm_status, and then throws if the master has asked to fence the node
     * @throws HaException if the guard does not answer
     */
    void extend(Runnable barrier) {
        GuardStatus guard = answer(new GuardRequest.Query());
        long until = guard.now()
                + LeaseTimes.extension(guard.leaseMillis(), leases.roster().orElseThrow());
        // The barrier's write announces the extension, and only then does the guard get it. In the other order, a node
        // that is cut off in between would run its services for longer than the master waits.
        pendingExtension = until;
        try {
            barrier.run();
        } catch (HaException refused) {
            pendingExtension = 0;
            throw refused;
        }
        // If this times out, a slow guard may still carry it out, so the following writes go on announcing it.
        GuardStatus _ = answer(new GuardRequest.Extend(until));
        pendingExtension = 0;
    }

    private GuardStatus answer(GuardRequest request) {
        return send(request).orElseThrow(() -> new HaException("the guard does not answer"));
    }

    /**
     * Puts the services under the lease.
     *
     * @param status read after a write that began after {@code since}, and without a request to fence this node
     * @throws HaException if the guard refuses
     */
    void run(ManagerStatus status, long since) {
        if (status.masterNode == null) {
            // Somebody has deleted manager_status. The master still knows the services, and relies on the guard for
            // them. With the empty list of this status, the guard would contain nothing.
            throw new HaException("no master has written its status");
        }
        List<GuardedService> list = servicesToResume(status);
        if (!sendWithRetries(new GuardRequest.Run(list, since))) {
            throw new HaException("the guard has lost its lease, or is still killing a paused service");
        }
        registered = list;
    }

    /** Returns whether the guards alone keep the lease alive, under which the services of this status run already. */
    boolean covers(ManagerStatus status) {
        return isRunning()
                && !needsExtension()
                && leases.areAllPresentVersionsKnown()
                && status.masterNode != null
                && services(status, _ -> true).equals(registered)
                && isAccepted(new GuardRequest.Update(registered));
    }

    /** Returns whether the guard answers for every service that may run here by this status. A deleted file replaces nothing. */
    boolean register(ManagerStatus status) {
        if (status.masterNode == null) {
            return false;
        }
        List<GuardedService> list = services(status, _ -> true);
        registered = list;
        return isAccepted(new GuardRequest.Update(list));
    }

    /**
     * Ends the lease. Paused services continue if they still belong here.
     *
     * @param status read after the write that withdrew the promise, and without a request to fence this node
     * @throws HaException if the guard refuses
     */
    void release(ManagerStatus status) {
        if (!sendWithRetries(new GuardRequest.Release(servicesToResume(status)))) {
            throw new HaException("the guard does not answer, or is still containing the services");
        }
    }

    /** Ends the lease of a node on which no service runs but paused ones, which are killed. Returns whether that has worked. */
    boolean discard() {
        return sendWithRetries(isContained() ? new GuardRequest.Discard() : new GuardRequest.Release(List.of()));
    }

    /** A guard refuses while it kills paused services, which takes a moment. */
    private boolean sendWithRetries(GuardRequest request) {
        for (long waited = 0; !isAccepted(request); waited += POLL_MILLIS) {
            if (waited >= ACQUIRE_MILLIS || !isContained()) {
                return false;
            }
            env.clock().sleep(POLL_MILLIS);
        }
        return true;
    }

    /**
     * To resume a service is to start it, so it waits for the same checks. Otherwise files that were rolled back would let a paused service
     * continue while another node runs it.
     */
    private List<GuardedService> servicesToResume(ManagerStatus status) {
        // Each caller has refused such a status, so no file can break this.
        BrokenInvariantException.require(
                !status.requestsFencingOf(env.node()), "no service resumes after a fence request", status.version);
        if (isContained() && !status.servicesOn(env.node()).isEmpty()) {
            gate.update(status);
            if (!gate.isOpen()) {
                throw new HaException("the other nodes have not yet checked which services they run");
            }
        }
        // Another node may have run the service while it was paused here. Only a changed fencing token shows that. Old
        // files have old tokens, and Proxmox's master renews none, so in doubt it is killed.
        Resources resources = env.store().readResources();
        Predicate<String> hasValidToken = sid -> !gate.mayHaveOldFiles()
                && (!leases.isByProxmoxMaster(status)
                        || ServiceIds.isHostService(sid)
                        || resources.order().onIsolation(sid) == OnIsolation.FREEZE);
        return services(status, sid -> !isContained() || (gate.admits(sid) && hasValidToken.test(sid)));
    }

    private List<GuardedService> services(ManagerStatus status, Predicate<String> isAdmitted) {
        Resources resources = env.store().readResources();
        services.expect(status.servicesOn(env.node()).keySet());
        List<GuardedService> list = new ArrayList<>();
        status.services.forEach((sid, entry) -> {
            boolean isOwn = entry.node.equals(env.node());
            // A guest that is migrating here, or a service that was not seen to be absent, may run here too. If the
            // guard did not know it, it would survive a containment. Only the node's own services may continue after
            // one.
            boolean mayRun = isOwn || env.node().equals(entry.target) || !services.isKnownToBeAbsent(sid);
            if (mayRun && entry.runState != RunState.PROBING) {
                list.add(new GuardedService(
                        sid,
                        entry.token,
                        resources.order().onIsolation(sid),
                        resources.order().depth(sid),
                        isOwn && entry.runState != RunState.STOPPED && isAdmitted.test(sid)));
            }
        });
        return list;
    }

    /** Notes that the manager exits, and leaves the services to the guard. */
    void detach() {
        isDetached = true;
        reportProgress(new ManagerStatus(), Set.of());
    }

    /**
     * Tells the guard that the manager works.
     *
     * @param awaited the nodes for which the master waits
     */
    void reportProgress(ManagerStatus status, Set<String> awaited) {
        List<String> expected = status.servicesOn(env.node()).entrySet().stream()
                .filter(each -> each.getValue().state == ServiceState.STARTED)
                .map(Map.Entry::getKey)
                .toList();
        // To give services up helps only if another node can take them over. A detached manager is silent on purpose,
        // and its upgrade must not stop them.
        boolean maySurrender = !isDetached && (leasedState() == GuardState.LEASED || hasFenceDevice);
        long now = env.clock().monotonicMillis();
        boolean isReported = isAccepted(new GuardRequest.Progress(
                maySurrender,
                expected,
                awaited.stream()
                        .flatMap(node -> leases.idOf(node).stream().boxed())
                        .toList()));
        if (isReported) {
            progressReportedAt = now;
        }
    }

    /** Without a recent report, the guard may surrender the services in the middle of this round, unless {@link #run} is called. */
    boolean hasReportedProgress() {
        return progressReportedAt >= env.clock().monotonicMillis() - 2 * HaTimes.ROUND;
    }

    /** Returns what the node knows apart from the files. */
    NodeObservation observation() {
        SortedMap<Integer, Long> expired = new TreeMap<>();
        leases.guard()
                // The guard's answer must be as new as the version that is reported with it. An older expiry could pass
                // for one after the fence request of that version, although the node has had a lease since.
                .filter(guard -> guard.peers().newest().equals(leases.newest()))
                .ifPresent(guard -> guard.peers().grantEnds().forEach((node, end) -> {
                    if (end < guard.now()) {
                        expired.put(node, guard.now() - end);
                    }
                }));
        return services.observation(leases.newest(), expired, gate.isSettled());
    }

    /** Returns what lrm_status says about the guard, or null if the node has none that others may count on. */
    @Nullable
    LeaseReport report() {
        if (known == null || env.machine().isLeavingLeases()) {
            return null;
        }
        SortedSet<String> unreachable = new TreeSet<>(leases.isOn() ? leases.unheardPeers() : List.of());
        boolean lacksPeers = obstacle == LeaseObstacle.NONE && isUnreachable && !unreachable.isEmpty();
        long extensionMillis = Math.max(0, Math.max(pendingExtension, known.extendedUntil()) - known.now());
        return new LeaseReport(
                known.votes(),
                extensionMillis == 0 ? 0 : known.now(),
                extensionMillis,
                isDetached,
                lacksPeers ? LeaseObstacle.UNREACHABLE : obstacle,
                unreachable,
                pausableOnSharedStorage(),
                env.machine().isVirtual(),
                hasFenceDevice,
                leases.idOf(env.node()).orElse(0));
    }

    private SortedMap<String, String> pausableOnSharedStorage() {
        SortedSet<String> pausable = new TreeSet<>();
        registered.stream()
                .filter(service -> service.onIsolation() == OnIsolation.FREEZE)
                .forEach(service -> pausable.add(service.sid()));
        return protectsServices() ? env.machine().sharedStorageOf(pausable) : new TreeMap<>();
    }
}
