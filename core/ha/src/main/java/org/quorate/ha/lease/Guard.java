package org.quorate.ha.lease;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.lease.GuardStatus.Phase;

/**
 * Keeps this promise: while it protects services, they are contained or the node is reset by the end of the node's lease, and they
 * do not run again after that before the LRM has allowed it. One thread calls all methods, with the milliseconds of a clock that counts
 * suspend and is never slewed.
 */
public final class Guard {
    /** How long the guard asks for a lease without being given services. */
    private static final long ACQUIRE_MILLIS = 8_000;

    /** With the longest timeout, the device is fed as often as Proxmox's watchdog-mux feeds it. */
    private static final long SLOW_FEED_MILLIS = 1_000;

    /** The peers may be upgraded at the same moment, so a new process keeps the longer lease for this long. */
    private static final long AFTER_HANDOVER_MILLIS = 20_000;

    private static final String SURRENDER =
            "The services need a manager, and this node's has made no progress for a minute, so the guard gives them up.";

    /** What the guard does to its node. No method may block. The work on services is done in the order of the calls. */
    public interface Host {
        /** Sends a heartbeat on all links. */
        void send(int node, Heartbeat heartbeat);

        /** Kills the manager, so that it starts nothing any more, and contains the services. It ends with {@link #workDone}. */
        void contain(List<GuardedService> services);

        /** Kills services that are paused. It ends with {@link #workDone}. */
        void kill(List<GuardedService> services);

        void resume(List<GuardedService> services);

        /** Calls {@link #servicesRun} later if all of these services run. A host that cannot show that does nothing. */
        default void inspect(List<GuardedService> services) {}

        void report(Event event, String text);
    }

    /** What an operator will look for in the history. */
    public enum Event {
        LEASE_LOST,
        CONTAINED,
        RESUMED,
        /** The device will expire unless the containment is verified first. */
        FEEDING_STOPPED
    }

    private final Host host;
    private final long process;
    private final long startedAt;
    private final ManagerWatch managers = new ManagerWatch();
    private WatchdogTimeouts timeouts;
    private @Nullable LeaseExchange exchange;
    private Phase phase = Phase.IDLE;
    private List<GuardedService> services = List.of();
    private int unfinishedOrders;
    private long upgradingUntil;
    private boolean hasStoppedFeeding;
    private long acquireUntil;
    private long nextHeartbeat;
    private long nextFeed;

    /** Since when the lease has been held without interruption, or {@link Long#MAX_VALUE}. */
    private long heldSince = Long.MAX_VALUE;

    /** The end of the lease under which the services ran. A later lease does not postpone the reset. */
    private long containBy;

    /** Whether the lease has lasted since the services ran, so that nobody can have taken them over. */
    private boolean mayResume;

    /** The services that the last containment has paused. It has killed the others. */
    private Set<String> paused = Set.of();

    /** The paused services that are being killed. Their stop commands run meanwhile. */
    private Set<String> dying = Set.of();

    /** The services that have come back since the node last ran services. */
    private final Set<String> returned = new HashSet<>();

    /**
     * Creates a guard without services.
     *
     * @param process a random number other than 0
     */
    public Guard(Host host, WatchdogTimeouts timeouts, long process, long now) {
        this.host = host;
        this.timeouts = timeouts;
        this.process = process;
        startedAt = now;
    }

    /** Continues the work of the previous process. This follows the first {@link GuardRequest.Configure}. */
    public void inherit(GuardHandover handover, long now) {
        phase = handover.phase();
        services = handover.services();
        paused = phase == Phase.CONTAINED ? idsOf(pausable()) : Set.of();
        upgradingUntil = now + AFTER_HANDOVER_MILLIS;
        managers.note(handover.newest());
        handover.progress().ifPresent(progress -> managers.noteProgress(progress, now));
        // The peers still count the grants to the previous process. Without them, an upgrade would contain the
        // services.
        if (exchange != null) {
            exchange.holder.inherit(handover.leaseUntil(), handover.askedUntil());
            // A new LRM must go on announcing what rests on the file system, or the master would not wait for it.
            exchange.holder.extend(handover.extendedUntil());
            exchange.grantor.inherit(handover.grantEnds());
        }
        checkLease(now);
    }

    /**
     * Returns the version that the next process may {@link #recall}, or nothing if this one may itself have forgotten one. It counts only
     * if the guard handles no further input.
     */
    public Optional<StatusVersion> memory(long now) {
        return Optional.of(managers.newest()).filter(_ -> managers.remembers(now));
    }

    /**
     * Takes over the {@link #memory} of the node's last guard. Any guard that has run since may have known a newer version, so the caller
     * must ensure that no other process ever gets the same one.
     */
    public void recall(StatusVersion version) {
        managers.recall(version);
    }

    /** Returns whether the guard feeds a device. */
    public boolean usesDevice() {
        return timeouts.exists();
    }

    /** Returns the newest version of manager_status that the guard has heard of. */
    public StatusVersion newest() {
        return managers.newest();
    }

    public Phase phase() {
        return phase;
    }

    public Optional<GuardConfig> config() {
        return Optional.ofNullable(exchange).map(LeaseExchange::config);
    }

    private long leaseUntil() {
        return exchange == null
                ? 0
                : exchange.holder.until(
                        exchange.config().roster(), exchange.config().self());
    }

    /**
     * Contains the services while the rest of the lease still covers a reset. This runs before every input: the guard may have been paused
     * beyond the end of its lease, and a grant that it handled first would hide that the master may have taken over.
     */
    private void checkLease(long now) {
        long until = leaseUntil();
        // Once the lease has ended, the master may have started the services elsewhere. No later lease undoes that.
        mayResume &= now < until;
        if (now < until - LeaseTimes.reserve(timeouts.present())) {
            heldSince = Math.min(heldSince, now);
            return;
        }
        heldSince = Long.MAX_VALUE;
        if (phase == Phase.RUNNING) {
            contain(until, "The node cannot renew its lease, so the guard contains its services.");
            mayResume = now < until;
        }
    }

    private void contain(long deadline, String reason) {
        containBy = deadline;
        // The LRM may have made its check for a fence request before the containment. Its request to run must now be
        // refused.
        acquireUntil = 0;
        heldSince = Long.MAX_VALUE;
        host.report(Event.LEASE_LOST, reason);
        phase = Phase.CONTAINING;
        unfinishedOrders++;
        host.contain(services);
    }

    /**
     * Reports that the oldest unfinished {@link Host#contain} or {@link Host#kill} is verified.
     *
     * @param leftPaused the ids of those of its services that a resumption would continue
     */
    public void workDone(Set<String> leftPaused) {
        BrokenInvariantException.require(unfinishedOrders > 0, "only an ordered containment is verified", phase);
        // A later order is still under way, so this verification does not cover everything that may run.
        if (--unfinishedOrders > 0) {
            return;
        }
        dying = Set.of();
        if (phase == Phase.CONTAINING) {
            phase = Phase.CONTAINED;
            paused = Set.copyOf(leftPaused);
            hasStoppedFeeding = false;
            host.report(Event.CONTAINED, "The services are contained, so the node needs no reset.");
        }
    }

    /** Returns the ids of the services that must not start on this node now. */
    public Set<String> blockedServices() {
        return phase == Phase.CONTAINING || phase == Phase.CONTAINED ? idsOf(services) : Set.of();
    }

    /** Returns what the host must go on checking, or nothing unless a containment is verified and lasts. */
    public Optional<ContainedServices> contained() {
        return phase == Phase.CONTAINED
                ? Optional.of(new ContainedServices(
                        services.stream()
                                .filter(each -> !dying.contains(each.sid()))
                                .toList(),
                        paused))
                : Optional.empty();
    }

    /**
     * Reports that {@link #contained} no longer holds. Without a lease, the device is not fed until a new containment is verified. A
     * service that has come back is killed. If it comes back again, something restarts it that only a reset is certain to end.
     */
    public void containAgain(ContainedServices.Violation violation, long now) {
        checkLease(now);
        if (phase != Phase.CONTAINED) {
            return;
        }
        boolean needsReset = timeouts.exists() && !Collections.disjoint(returned, violation.returned());
        returned.addAll(violation.returned());
        services = services.stream()
                .map(each -> violation.returned().contains(each.sid()) ? each.afterReturn(needsReset) : each)
                .toList();
        contain(
                earliestDeadline(now),
                "The guard contains the services again, because " + violation.reason()
                        + (needsReset ? ". This is the second time, so the node is reset." : "."));
    }

    /** A containment that the lease has not forced gets just the usual time, so that a hanging one does not delay the failover. */
    private long earliestDeadline(long now) {
        return Math.min(leaseUntil(), now + LeaseTimes.reserve(timeouts.present()));
    }

    private static Set<String> idsOf(List<GuardedService> some) {
        return some.stream().map(GuardedService::sid).collect(Collectors.toSet());
    }

    /** Reports that all services of the last {@link Host#inspect} run. */
    public void servicesRun(long now) {
        managers.noteServicesRun(now);
    }

    private List<GuardedService> pausable() {
        return services.stream()
                .filter(service -> service.onIsolation().mayPause())
                .toList();
    }

    /** Handles a heartbeat that is authenticated, and addressed to this node. */
    public void receive(Heartbeat heartbeat, long now) {
        checkLease(now);
        if (exchange != null) {
            exchange.receive(heartbeat, now);
        }
        checkLease(now);
    }

    /** Sends the heartbeats that are due, and returns the time of the next call. {@link #dueFeed} follows each call. */
    public long tick(long now) {
        checkLease(now);
        if (canResume(now)) {
            resumeOrSurrender(now);
        } else if (phase == Phase.RUNNING) {
            watchManager(now);
        }
        if (now >= nextHeartbeat) {
            nextHeartbeat = now + (exchange == null ? SLOW_FEED_MILLIS : LeaseTimes.HEARTBEAT);
            if (exchange != null) {
                sendRequests(exchange, now);
            }
        }
        return phase == Phase.RUNNING
                ? Math.min(nextHeartbeat, leaseUntil() - LeaseTimes.reserve(timeouts.present()))
                : nextHeartbeat;
    }

    private boolean canResume(long now) {
        return phase == Phase.CONTAINED && mayResume && heldSince <= now;
    }

    /** A resumption shortly before a surrender would interrupt the paused services twice, so it waits until the manager is back. */
    private void resumeOrSurrender(long now) {
        if (paused.isEmpty() || !managers.isSurrenderPending(paused, heldSince, now)) {
            resume(now);
        } else if (managers.mustSurrender(now)) {
            mayResume = false;
            host.report(Event.CONTAINED, SURRENDER);
        }
    }

    private void resume(long now) {
        BrokenInvariantException.require(now < leaseUntil(), "paused services continue only under a lease", phase);
        endContainment();
        phase = Phase.RUNNING;
    }

    private void watchManager(long now) {
        managers.dueInspection(services, now).ifPresent(host::inspect);
        if (managers.mustSurrender(now)) {
            contain(earliestDeadline(now), SURRENDER);
        }
    }

    /**
     * What the node no longer needs of its lease is given back, so that nobody waits for it. That includes what it has asked for in
     * vain while it was cut off, which the peers would grant if the network returned before the reset.
     */
    private void sendRequests(LeaseExchange peers, long now) {
        long length = wantsLease(now) ? leaseMillis(peers, now) : 0;
        if (length == 0) {
            // Services may run until their containment is verified. If the lease were given back now, the master would
            // start them elsewhere before the reset.
            peers.holder.end(phase == Phase.CONTAINING ? containBy : now, now);
        } else if (length > 0 && timeouts.present() <= leasedTimeout(peers.config(), now)) {
            // An upgrade is over, or the failover time was lowered. The lease is shortened only after the device has
            // the shorter timeout, because the reset could otherwise come after the end of the lease.
            peers.holder.shorten(now + length, now);
        }
        peers.request(length, phase == Phase.RUNNING || canResume(now), now);
    }

    private boolean wantsLease(long now) {
        return phase == Phase.RUNNING || now < acquireUntil || (phase == Phase.CONTAINED && mayResume);
    }

    private int failoverSeconds(GuardConfig config, long now) {
        return Math.max(config.failoverSeconds(), now < upgradingUntil ? LeaseTimes.MAX_FAILOVER_SECONDS : 0);
    }

    private int leasedTimeout(GuardConfig config, long now) {
        // A node from which nobody can take over gains nothing by a short timeout.
        return config.roster().isBlocking(List.of(config.self()))
                ? timeouts.most()
                : Math.clamp(
                        LeaseTimes.watchdogSeconds(failoverSeconds(config, now)), timeouts.least(), timeouts.most());
    }

    private long leaseMillis(LeaseExchange peers, long now) {
        GuardConfig config = peers.config();
        return Math.min(
                LeaseTimes.MAX_LEASE,
                LeaseTimes.lease(failoverSeconds(config, now), leasedTimeout(config, now), config.roster()));
    }

    /**
     * Decides whether to feed the device now.
     *
     * @return the timeout that the device is to have. If it differs from the present one, the caller sets it, which is a feed too, and
     *     then calls {@link #timeoutSet}.
     */
    public OptionalInt dueFeed(long now) {
        checkLease(now);
        if (!timeouts.exists()) {
            return OptionalInt.empty();
        }
        // The containment hangs, for example on a process in uninterruptible I/O. After one more feed, the node could
        // still run when its lease ends and the master starts the services elsewhere.
        if (phase == Phase.CONTAINING && now > containBy - LeaseTimes.reset(timeouts.present())) {
            if (!hasStoppedFeeding) {
                hasStoppedFeeding = true;
                host.report(Event.FEEDING_STOPPED, "The lease is running out, and the services are not contained yet.");
            }
            return OptionalInt.empty();
        }
        int timeout = wantedTimeout(now);
        if (now < nextFeed && timeout == timeouts.present()) {
            return OptionalInt.empty();
        }
        BrokenInvariantException.require(
                (phase != Phase.RUNNING && phase != Phase.CONTAINING)
                        || now + LeaseTimes.reset(timeout) <= (phase == Phase.RUNNING ? leaseUntil() : containBy),
                "while services may run, no feed postpones the reset beyond the end of the lease",
                timeouts);
        // Half a heartbeat of slack lets a feed share its wake-up with a heartbeat.
        nextFeed = now + (timeout == timeouts.most() && exchange == null ? SLOW_FEED_MILLIS : LeaseTimes.HEARTBEAT / 2);
        return OptionalInt.of(timeout);
    }

    private int wantedTimeout(long now) {
        // The time of the last feed was computed for this timeout. A longer one would delay the reset beyond the lease.
        if (phase == Phase.CONTAINING) {
            return timeouts.present();
        }
        int wanted = exchange != null && wantsLease(now) ? leasedTimeout(exchange.config(), now) : timeouts.most();
        // An upgrade wants a longer timeout, and so a longer reserve. Until the peers have granted the longer lease,
        // that timeout would let the reset come after the end of the lease, or force a containment at once.
        boolean isCovered = now + LeaseTimes.FRESHNESS < leaseUntil() - LeaseTimes.reserve(wanted);
        return phase != Phase.RUNNING || wanted < timeouts.present() || isCovered ? wanted : timeouts.present();
    }

    /** Reports that the device has taken a new timeout. */
    public void timeoutSet(int seconds, long now) {
        checkLease(now);
        timeouts = timeouts.withPresent(seconds);
        checkLease(now);
    }

    public GuardStatus handle(GuardRequest request, long now) {
        checkLease(now);
        boolean isAccepted = switch (request) {
            case GuardRequest.Query query -> {
                managers.note(query.seen());
                yield true;
            }
            case GuardRequest.Progress progress -> {
                managers.noteProgress(progress, now);
                yield true;
            }
            // The LRM has seen paused services, but the guard has resumed them since. They would run on without a
            // lease.
            case GuardRequest.Discard _ -> phase != Phase.RUNNING && enter(Phase.IDLE, List.of());
            case GuardRequest.Configure configure -> configure(configure);
            case GuardRequest.Acquire _ -> acquire(now);
            case GuardRequest.Extend extend -> extend(extend.until());
            case GuardRequest.Run run -> run(run, now);
            // An update comes without a check for a fence request, so it must not end a containment.
            case GuardRequest.Update update -> phase == Phase.RUNNING && enter(phase, update.services());
            case GuardRequest.Release release -> enter(Phase.IDLE, release.services());
        };
        checkLease(now);
        return status(isAccepted, now);
    }

    private boolean configure(GuardRequest.Configure request) {
        if (exchange == null) {
            exchange = new LeaseExchange(request.config(), process, host::send, managers, startedAt);
            nextHeartbeat = 0;
        } else if (phase == Phase.IDLE
                || request.mayChangeVotes()
                || request.config().hasVotesOf(exchange.config())) {
            exchange.configure(request.config());
        } else {
            // The master judges this lease by the votes that the node has published. With other votes, the guard could
            // count a lease that the master proves to have expired. It takes the rest of the configuration, because
            // above all it must still learn that it is to grant no more leases.
            exchange.configure(request.config()
                    .withRoster(exchange.config().self(), exchange.config().roster()));
            return false;
        }
        return true;
    }

    private boolean acquire(long now) {
        // The containment may hang. A new lease would not postpone the reset, but the master would wait for it before
        // it recovers the services.
        if (exchange == null || phase == Phase.CONTAINING) {
            return false;
        }
        if (!wantsLease(now)) {
            nextHeartbeat = 0;
        }
        acquireUntil = now + ACQUIRE_MILLIS;
        return true;
    }

    private boolean run(GuardRequest.Run request, long now) {
        // The LRM has just written its status, and must get the time to start what it is given.
        managers.progress().ifPresent(last -> managers.noteProgress(last, now));
        // The LRM finds no fence request, and is then paused. The lease ends, the master takes over, and the node gets
        // a new lease. The LRM's check is outdated by then, so only a lease that began before the check counts.
        return heldSince <= request.since() && enter(Phase.RUNNING, request.services());
    }

    private boolean extend(long until) {
        if (exchange == null) {
            return false;
        }
        exchange.holder.extend(until);
        return true;
    }

    /** Returns false if the caller must ask again, because paused services that may not continue have to be killed first. */
    private boolean enter(Phase next, List<GuardedService> allowed) {
        // A containment or a kill is under way. It would hit a service that the LRM starts now, and if it hung after
        // the guarding had ended, nothing would reset the node.
        if (unfinishedOrders > 0) {
            return false;
        }
        if (phase == Phase.CONTAINED) {
            Map<String, Long> tokens = new HashMap<>();
            allowed.stream().filter(GuardedService::mayContinue).forEach(each -> tokens.put(each.sid(), each.token()));
            mayResume = false;
            // A service was started on another node while it was paused here, so it has a new fencing token. The paused
            // instance would write its outdated memory over the newer data, and must be dead before anything continues.
            List<GuardedService> stale = pausable().stream()
                    .filter(each -> !Long.valueOf(each.token()).equals(tokens.get(each.sid())))
                    .toList();
            if (!stale.isEmpty()) {
                dying = idsOf(stale);
                services = services.stream()
                        .map(each -> dying.contains(each.sid()) ? each.toBeKilled() : each)
                        .toList();
                paused = paused.stream().filter(sid -> !dying.contains(sid)).collect(Collectors.toSet());
                unfinishedOrders++;
                host.kill(stale.stream().map(GuardedService::toBeKilled).toList());
                return false;
            }
            endContainment();
        }
        if (next == Phase.IDLE && phase != next) {
            // The machine may be about to power off, and the peers are to learn of the end of the lease before.
            nextHeartbeat = 0;
        }
        phase = next;
        services = next == Phase.IDLE ? List.of() : List.copyOf(allowed);
        acquireUntil = 0;
        return true;
    }

    private void endContainment() {
        mayResume = false;
        returned.clear();
        host.resume(pausable());
        host.report(Event.RESUMED, "The containment has ended.");
    }

    private GuardStatus status(boolean isAccepted, long now) {
        if (exchange == null) {
            return new GuardStatus(
                    isAccepted,
                    now,
                    phase,
                    timeouts.exists(),
                    "",
                    false,
                    0,
                    0,
                    0,
                    Collections.emptySortedSet(),
                    Collections.emptySortedSet(),
                    Collections.emptySortedMap(),
                    new GuardStatus.Peers(
                            managers.newest(),
                            Set.of(),
                            Set.of(),
                            Set.of(),
                            Collections.emptySortedMap(),
                            Collections.emptySortedMap()));
        }
        GuardConfig config = exchange.config();
        return new GuardStatus(
                isAccepted,
                now,
                phase,
                timeouts.exists(),
                config.roster().votes(),
                heldSince <= now,
                leaseMillis(exchange, now),
                exchange.holder.grantedUntil(config.roster(), config.self()),
                exchange.holder.extendedUntil(),
                exchange.heard(now),
                exchange.renewing(now),
                exchange.expiredAt(),
                exchange.peers(now));
    }

    /**
     * Prepares for the end of the process. The caller repeats this until it returns true, and goes on feeding meanwhile. Services that
     * still run are killed, because nothing would contain them afterwards.
     */
    public boolean retire(long now) {
        checkLease(now);
        mayResume = false;
        if (phase == Phase.RUNNING) {
            services = services.stream()
                    .map(each -> each.onIsolation().mayPause() ? each.toBeKilled() : each)
                    .toList();
            contain(leaseUntil(), "The guard was asked to stop while it had services, so it kills them.");
        }
        return enter(Phase.IDLE, List.of());
    }

    /**
     * Prepares for an upgrade. The guard asks for a longer lease and sets a longer timeout, so that its successor has the time to
     * start. The caller repeats this until it has a result, and goes on feeding meanwhile.
     */
    public Optional<GuardHandover> handOver(long now) {
        checkLease(now);
        upgradingUntil = Long.MAX_VALUE;
        if (canResume(now)) {
            // The successor would not know that it may resume the services.
            resume(now);
        }
        // Nothing feeds the device or renews the lease while the successor starts. Without the longer timeout and
        // lease, a slow start would reset the node. The successor would not learn the result of an unfinished
        // containment either.
        boolean isReady = phase != Phase.RUNNING
                || exchange == null
                || (timeouts.present() == leasedTimeout(exchange.config(), now)
                        && leaseUntil() - LeaseTimes.reserve(timeouts.present())
                                > now + LeaseTimes.tolerance(LeaseTimes.MAX_FAILOVER_SECONDS) / 2);
        if (!isReady || unfinishedOrders > 0) {
            return Optional.empty();
        }
        LeaseHolder holder = exchange == null ? new LeaseHolder() : exchange.holder;
        return Optional.of(new GuardHandover(
                phase,
                services,
                leaseUntil(),
                holder.askedUntil(),
                timeouts,
                holder.extendedUntil(),
                managers.newest(),
                managers.progress(),
                status(true, now).peers().grantEnds()));
    }

    /** Goes back to the configured times, after an upgrade has failed. */
    public void cancelHandover() {
        upgradingUntil = 0;
    }
}
