package org.quorate.ha.lrm;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.RoundScheduler;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.lrm.Decision.Step;
import org.quorate.ha.lrm.Decision.Verdict;
import org.quorate.ha.lrm.Observation.Fact;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * The local resource manager, which starts, stops and moves the services of one node while a lease or a lock protects them (spec 75 §7).
 * {@link StateDecision} and {@link ExitDecision} choose the steps of a round, and {@link #act} takes them. All methods must be called on one
 * thread.
 */
public final class Lrm implements LrmDaemon {
    static final int MAX_IDLE_ROUNDS = 60;
    static final long RESTART_PATIENCE_MILLIS = 90_000;
    private static final long HURRIED_ROUND_MILLIS = 2000;
    private static final Set<LrmMode> ENDING_MODES = Set.of(LrmMode.RESTART, LrmMode.SHUTDOWN, LrmMode.MAINTENANCE);

    private final HaEnvironment env;
    private final HaLog log;
    private final String node;
    private final JobQueue queue;
    private final LocalServices services;
    private final PartitionAuthority authority;
    private final RejoinGate gate;
    private final LeaseMode leases;
    private final GuardClient lease;
    private final RoundScheduler scheduler;
    private final InstructionWatch instructions;
    private final ClusterShutdown clusterShutdown;
    private final StatusPublisher publisher;
    private final ProtectionSwitch protection;
    private final StatusReader statuses;

    /** The last binding status. */
    private ManagerStatus status = new ManagerStatus();

    /** What the file said at the last look. */
    private StatusReader.Reading reading = new StatusReader.Reading(status, false);

    /** What the previous LRM's status had, and this release does not know. */
    private Map<String, String> unknownMembers = Map.of();

    private LrmState state = LrmState.WAIT_FOR_AGENT_LOCK;
    private LrmMode mode = LrmMode.ACTIVE;
    private long stateSinceMillis;
    private Exit exit = new Exit.Running();
    private int idleRounds;
    private boolean needed = true;
    private boolean hasCurrentFiles;
    private boolean isGuardToStop;

    public Lrm(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        log = env.log();
        node = env.node();
        queue = new JobQueue(env, driver, workers);
        leases = new LeaseMode(env);
        statuses = new StatusReader(env, leases);
        services = new LocalServices(env, driver, queue, statuses);
        authority = new PartitionAuthority(env, leases);
        gate = new RejoinGate(env, authority, leases);
        lease = new GuardClient(env, leases, services, gate, statuses);
        scheduler = new RoundScheduler(env, leases, authority, HURRIED_ROUND_MILLIS);
        instructions = new InstructionWatch(env, queue.health());
        clusterShutdown = new ClusterShutdown(env);
        publisher = new StatusPublisher(env, authority, services, lease, statuses, this::statusWith);
        protection = new ProtectionSwitch(env, authority, services, lease, publisher);
        log.info("status change startup => " + state.word());
    }

    private LrmStatus statusWith(GuardReport report) {
        return new LrmStatus(
                state,
                mode,
                env.clock().epochSeconds(),
                queue.results(),
                report,
                queue.health().takeReport(),
                LrmStatus.FEATURES,
                queue.guests().reports(),
                unknownMembers);
    }

    @Override
    public boolean hasEnded() {
        return exit instanceof Exit.Ended;
    }

    /** Returns whether the last round found a working cluster without any resource, and the LRM holds nothing. */
    public boolean isIdle() {
        return !needed && state == LrmState.WAIT_FOR_AGENT_LOCK && queue.isEmpty() && !lease.protectsServices();
    }

    @Override
    public void requestExit(ExitReason reason) {
        if (!(exit instanceof Exit.Running)) {
            return;
        }
        if (clusterShutdown.begins(false)) {
            drain(ExitPlan.OF_CLUSTER, false);
            return;
        }
        // The manager is upgraded. The guard protects the services meanwhile, so they can still fail over if the node
        // dies. An open watchdog of the LRM would reset the node instead, so then the LRM must drain and release.
        if (reason == ExitReason.DETACH && protection.isLeaseOnly() && !prefersRelease()) {
            log.info("the services stay with the guard, which keeps its lease");
            advance(new Exit.Detaching());
            lease.detach();
            return;
        }
        isGuardToStop = reason == ExitReason.STOP_WITH_GUARD;
        drain(ExitPlan.of(reason, mode, env), reason.isRestart());
    }

    /**
     * Too few guards answer, so only this LRM renews the lease. If it detached and its successor were slow, the guard would contain healthy
     * services. It detaches all the same if it cannot release: without quorum, or while an absent node could get the QDevice's vote.
     */
    private boolean prefersRelease() {
        try {
            return lease.needsExtension() && env.view().isQuorate() && !authority.canLoseDeviceVote();
        } catch (HaException failure) {
            log.warn("unable to end the lease for the restart - " + failure.getMessage());
            return false;
        }
    }

    private void advance(Exit next) {
        BrokenInvariantException.require(
                next.equals(exit) || exit.canBecome(next), "an LRM takes the steps of its exit in order", exit);
        exit = next;
    }

    private boolean isDraining() {
        return exit instanceof Exit.Draining;
    }

    private boolean stopsServices() {
        return exit instanceof Exit.Draining draining && draining.plan().stopsServices();
    }

    private void drain(ExitPlan plan, boolean isRestart) {
        advance(new Exit.Draining(plan, isRestart, env.clock().monotonicMillis()));
        if (plan.stopsServices()) {
            beginStops();
        }
        mode = plan.mode();
        if (!write()) {
            log.error("unable to update lrm status file - not quorate?");
        }
    }

    private void beginStops() {
        // A paused service cannot be stopped, and would continue if the lease came back during the shutdown.
        if (!killPausedServices()) {
            log.warn("the guard has not killed the paused services yet");
        }
        queue.guestOrder().beginShutdown(clusterShutdown.stopMillis());
        queue.forgetFailedStops();
        queueStops();
    }

    /**
     * The script of a UPS stops the manager on all nodes, and then powers them off. The last LRM has lost its quorum by then, and can never
     * release. If it waited, the watchdog would end its services instead, and the node would boot again on the battery. Any other outage may
     * be short, so it takes a sign that the services are lost: the guard is to stop too, or the nodes that have left were ending as well.
     */
    private void stopServicesThatCannotBeReleased() {
        if (!(exit instanceof Exit.Draining draining)
                || stopsServices()
                || state != LrmState.LOST_AGENT_LOCK
                || env.clock().monotonicMillis() - stateSinceMillis < HaTimes.ROUND
                || env.view().isQuorate()
                || (protection.isLeaseOnly() && !lease.needsExtension())) {
            return;
        }
        List<LrmMode> modesOfLostNodes = status.nodes.keySet().stream()
                .filter(other -> status.isOnline(other) || status.stateOf(other) == NodeState.MAINTENANCE)
                .filter(other -> !other.equals(node) && !env.view().isPresent(other))
                .map(other -> leases.currentReportOf(other).effectiveMode())
                .toList();
        if (isGuardToStop || (!modesOfLostNodes.isEmpty() && ENDING_MODES.containsAll(modesOfLostNodes))) {
            log.notice("the manager cannot release the services without quorum, so it stops them");
            exit = new Exit.Draining(new ExitPlan(mode, true), false, draining.sinceMillis());
            beginStops();
        }
    }

    /** Returns whether the guard holds no paused service afterwards. */
    private boolean killPausedServices() {
        if (!lease.isContained()) {
            return true;
        }
        return act(Step.ABANDON);
    }

    private void queueStops() {
        status.servicesOn(node).forEach((sid, entry) -> {
            // The master is still asking where such a service runs, and has not given it to this node.
            if (entry.runState != RunState.PROBING) {
                queue.add(Job.stop(sid));
            }
        });
    }

    @Override
    public long pollMillis() {
        return scheduler.pollMillis();
    }

    @Override
    public boolean isRoundDue() {
        return isUrgent() || queue.hasFinishedJob();
    }

    private boolean isUrgent() {
        return queue.poll()
                || scheduler.isRoundDue()
                || (lease.needsExtension() && scheduler.hasShortRoundPassed())
                || instructions.hasNews();
    }

    @Override
    public long round() {
        long start = env.clock().monotonicMillis();
        scheduler.roundBegins(start);
        boolean hadNews = queue.beginRound();
        boolean refreshed = env.refresh();
        lease.update();
        advance(
                switch (exit) {
                    case Exit.Running _, Exit.Draining _ -> manage(refreshed);
                    case Exit.Detaching _ -> collectLastJobs();
                    case Exit.Ended _ -> exit;
                });
        protection.checkInvariants();
        if (status.disarm != null && status.disarm.ignoresServices()) {
            queue.health().suspend();
        }
        scheduler.follow(status);
        if (queue.poll() || hadNews) {
            scheduler.expectAnswer();
        }
        if (isDraining() || lease.isContained() || queue.guestOrder().isUnderWay() || gate.expectsReport()) {
            scheduler.shortenRounds();
        }
        return exit instanceof Exit.Running || isDraining()
                ? env.restOfRound(start, state == LrmState.ACTIVE && !isDraining())
                : HURRIED_ROUND_MILLIS / 2;
    }

    private Exit endedIf(boolean isDone) {
        return isDone ? new Exit.Ended() : exit;
    }

    private Exit manage(boolean refreshed) {
        authority.notePresentNodes(refreshed);
        if (!publisher.hasWritten() && !writeFirstStatus()) {
            return endedIf(isDraining());
        }
        boolean current = read();
        hasCurrentFiles = refreshed && current;
        instructions.noteHandled(reading.status());
        blockForeignServices(refreshed, current);
        // A restart can wait for long, and would leave the services running until the power is cut.
        boolean staysUp = !(exit instanceof Exit.Draining draining) || draining.isRestart();
        if (staysUp && clusterShutdown.begins(current)) {
            drain(ExitPlan.OF_CLUSTER, false);
        }
        changeState();
        stopServicesThatCannotBeReleased();
        boolean isDrained = !reading.isBinding()
                ? ends(ExitDecision::withoutStatus)
                : switch (state) {
                    case WAIT_FOR_AGENT_LOCK -> workWaiting();
                    case ACTIVE -> workActive(refreshed);
                    case MAINTENANCE -> workInMaintenance();
                    case LOST_AGENT_LOCK -> ends(ExitDecision::next);
                };
        if (!clusterShutdown.isUnderWay()) {
            return endedIf(isDrained);
        }
        if (!isDrained && !ends(ExitDecision::lateInClusterShutdown)) {
            return exit;
        }
        // The release may have failed. An open watchdog would reset the node while it powers off, and it would stay on.
        if (!act(Step.ABANDON)) {
            log.warn("some services have not stopped");
        }
        return new Exit.Ended();
    }

    private boolean ends(Function<Observation, Decision> table) {
        return follow(table) == Verdict.END;
    }

    /** Takes the steps that the table chooses, and returns its last decision. Each step can change the facts, so they are read again. */
    private Decision follow(Function<Observation, Decision> table) {
        Map<Step, Boolean> results = new EnumMap<>(Step.class);
        Decision next = Step.START;
        while (next instanceof Step step) {
            results.put(step, act(step));
            Set<Fact> facts = EnumSet.allOf(Fact.class);
            facts.removeIf(fact -> !holds(fact));
            next = table.apply(new Observation(state, mode, facts, step, results));
        }
        return next;
    }

    private boolean holds(Fact fact) {
        return switch (fact) {
            case DRAINING -> isDraining();
            case STOPS_SERVICES -> stopsServices();
            case FAILED_STOP -> queue.hasFailedStop();
            case RUNNING_JOBS -> !queue.busyServices().isEmpty();
            case ASSIGNED_SERVICES -> !status.servicesOn(node).isEmpty();
            case ACTIVE_SERVICES -> activeServices() > 0;
            case NOTHING_TO_MOVE -> hasNothingToMove();
            case DISARMING -> status.disarm != null;
            case FENCE_REQUESTED -> reading.isBinding() && status.requestsFencingOf(node);
            case CURRENT_FILES -> hasCurrentFiles;
            case LEASE -> lease.protectsServices();
            case LEASE_ONLY -> protection.isLeaseOnly();
            case LEASE_NEEDS_LRM -> lease.needsExtension() || (!reading.isBinding() && lease.isRunning());
            case GUARD_ANSWERS -> leases.guard().isPresent();
        };
    }

    /** Takes a step, and returns whether it has succeeded. */
    private boolean act(Step step) {
        BrokenInvariantException.require(
                step != Step.RELEASE || queue.isEmpty() || clusterShutdown.isUnderWay(),
                "the protection is released only when no job is left, unless the cluster shuts down",
                state);
        return switch (step) {
            case START -> true;
            case RENEW -> protection.renew();
            case RELEASE -> protection.release();
            case ABANDON -> protection.abandon();
            case RUN_QUEUE, DRAIN_QUEUE -> runQueue();
            case RUN_ORDERS -> runAfter(this::fillQueue);
            case RUN_STOPS -> runAfter(this::queueStops);
            case RUN_WITHOUT_STATUS -> runWithoutStatus();
            case WRITE_STATUS -> write();
            case CHECK_QUORUM -> env.view().isQuorate();
            case COUNT_IDLE_ROUND -> countIdleRound();
            case CHECK_EXIT_OVERDUE ->
                exit instanceof Exit.Draining draining && isOverdue(Math.max(draining.sinceMillis(), stateSinceMillis));
            case CHECK_LOCK_OVERDUE -> givesUp();
            case CHECK_SHUTDOWN_NEARLY_OVERDUE -> clusterShutdown.isNearlyOverdue();
            case CHECK_SHUTDOWN_OVERDUE -> clusterShutdown.isOverdue();
            case RESET_IDLE_ROUNDS -> always(() -> idleRounds = 0);
            case REPORT_FENCE_REQUEST -> always(this::reportFenceRequest);
            case REPORT_DISARMING ->
                always(() ->
                        log.info("HA disarm requested" + (state == LrmState.MAINTENANCE ? " during maintenance" : "")
                                + ", releasing agent lock and watchdog"));
            case REPORT_BLOCKED_EXIT ->
                always(() -> log.error("got shutdown request in state 'lost_agent_lock' - detected " + activeServices()
                        + " running services"));
        };
    }

    /** Runs an action that cannot fail. */
    private static boolean always(Runnable action) {
        action.run();
        return true;
    }

    private boolean runAfter(Runnable filling) {
        filling.run();
        return runQueue();
    }

    /**
     * This write precedes the first binding status. If it had the mode active during a maintenance, the master would
     * move services onto the node, and off it again. The predecessor's mode keeps an outdated request from counting. A shutdown of
     * the cluster replaces that mode with restart.
     */
    private boolean writeFirstStatus() {
        if (!env.view().isQuorate()) {
            return false;
        }
        try {
            LrmStatus former = env.store().readLrmStatus(node);
            unknownMembers = former.unknownMembers();
            boolean hasRebooted = former.guard() != null
                    && !former.guard().boot().equals(env.machine().bootId());
            if (!isDraining()
                    && (former.mode() == LrmMode.MAINTENANCE || (former.mode() == LrmMode.RESTART && hasRebooted))
                    && env.store().readManagerStatus().isMaintenanceRequested(node)) {
                mode = LrmMode.MAINTENANCE;
            }
        } catch (HaException failure) {
            log.warn("unable to check whether the node is in maintenance - " + failure.getMessage());
        }
        return write();
    }

    private Exit collectLastJobs() {
        // Too few guards answer. Without an extension, the guard would contain the services while the last job ends.
        if (lease.needsExtension() && !act(Step.RENEW)) {
            log.warn("unable to extend the lease while the last jobs end");
        }
        boolean isDone;
        try {
            isDone = queue.run(status, _ -> false, null);
        } catch (HaException unmounted) {
            log.warn("unable to collect the last jobs - " + unmounted.getMessage());
            isDone = !queue.hasRunningJob();
        }
        if (isDone && publisher.hasWritten()) {
            write();
        }
        return endedIf(isDone);
    }

    /** Reads the status, and returns whether it is binding. */
    private boolean read() {
        boolean wasBinding = reading.isBinding();
        try {
            reading = statuses.read();
        } catch (HaException failure) {
            log.error("updating service status from manager failed: " + failure.getMessage());
            return false;
        }
        // An old manager_status has come back, for example from a backup. It may give this node a service that was
        // moved since, so obeying it would start that service twice.
        if (!reading.isBinding()) {
            if (wasBinding) {
                log.warn("manager_status is out of date, so no service is started or stopped by it");
            }
            return false;
        }
        status = reading.status();
        if (!isDraining()) {
            // The master waits for moves before it disarms, so the LRM must finish them.
            boolean disarms = status.disarm != null && activeServices() == 0;
            mode = status.isMaintenanceRequested(node)
                    ? LrmMode.MAINTENANCE
                    : disarms ? LrmMode.DISARM : LrmMode.ACTIVE;
        } else if (exit instanceof Exit.Draining draining
                && draining.isRestart()
                && mode == LrmMode.MAINTENANCE
                && activeServices() > 0
                && hasNothingToMove()) {
            log.notice("the remaining services cannot leave this node, so they become unmanaged (state freeze)");
            mode = LrmMode.RESTART;
        }
        return true;
    }

    /**
     * Lets a shutdown with the policy {@code migrate} go on if only containers are left that could not move, and services whose data is
     * here. The move has interrupted such a container anyway, and a failover needs none of the checks of a migration. A VM runs on, and
     * blocks the shutdown as under Proxmox.
     */
    private void leaveStuckServicesToFailover() {
        if (exit instanceof Exit.Draining draining && !draining.isRestart() && !stopsServices()) {
            long stuck = status.servicesOn(node).entrySet().stream()
                    .filter(each ->
                            each.getValue().state == ServiceState.STARTED && isStuck(each.getKey(), each.getValue()))
                    .count();
            if (stuck > 0 && stuck == activeServices() && hasNothingToMove()) {
                log.notice("the remaining services cannot move, so they are stopped, and left to the recovery");
                exit = new Exit.Draining(new ExitPlan(mode, true), false, draining.sinceMillis());
                queue.forgetFailedStops();
            }
        }
    }

    private static boolean isStuck(String sid, ServiceEntry entry) {
        FailedMove move = entry.failedMove;
        return !entry.hold.isEmpty() || (FailedMove.interrupts(sid) && move != null && move.count() > 0);
    }

    /** The master orders the moves in the round in which it records the maintenance. What it leaves here has no other node. */
    private boolean hasNothingToMove() {
        return status.stateOf(node) == NodeState.MAINTENANCE
                && status.services.values().stream()
                        .noneMatch(entry ->
                                entry.state.isMove() && (entry.node.equals(node) || node.equals(entry.target)));
    }

    private boolean write() {
        if (!env.view().isQuorate()) {
            return false;
        }
        try {
            publisher.write();
            // An LRM without its lock or with old files cannot manage its services. If it reported progress, the guard
            // would renew the lease forever, and no other node could take over a service that has crashed.
            if (state != LrmState.LOST_AGENT_LOCK && !reading.isOutdated()) {
                lease.reportProgress(status, reading.status().awaitedNodes(leases::currentReportOf));
            }
            return true;
        } catch (HaException failure) {
            log.error("unable to write lrm status file - " + failure.getMessage());
            return false;
        }
    }

    private void blockForeignServices(boolean refreshed, boolean hasStatus) {
        needed = true;
        try {
            if (!refreshed || !env.view().isQuorate()) {
                return;
            }
            gate.notePresentNodes();
            if (hasStatus) {
                needed = services.blockForeignServices(status);
                updateGate();
                // The other side had the QDevice's vote, and may have run a service that is paused here. Old files have
                // old fencing tokens too, and they stay old if they win the next merge. The paused instance would then
                // continue with an outdated memory, so it is killed.
                if (gate.isLeftWithOldFiles() && lease.isContained()) {
                    if (killPausedServices()) {
                        log.notice("no paused service continues, because another node may have run it meanwhile");
                    }
                }
            }
        } catch (HaException failure) {
            log.error("unable to check the managed services - " + failure.getMessage());
        }
    }

    /** The time in which no service may start does not count against the deadline of the guests' order. */
    private void updateGate() {
        gate.update(status);
        if (gate.isOpen()) {
            queue.guestOrder().follow(status, leases.options().guestOrderSeconds());
        }
    }

    /** Runs the queue, and returns whether it is done. */
    private boolean runQueue() {
        if (queue.isEmpty()) {
            return true;
        }
        try {
            // The master has read "released", and given a service to another node, just before this LRM published its
            // promise. A status from before that write would still start the service here. So the status is read again,
            // and the homes of the guests after it.
            if (!read()) {
                return false;
            }
            env.view().refresh();
            if (env.view().isQuorate()) {
                updateGate();
            }

            boolean mayStart = !awaitsMaintenance();
            return queue.run(
                    status,
                    protection
                            .permitsBy(status)
                            .and(job -> job.state() != ServiceState.STARTED || (mayStart && gate.admits(job.sid()))),
                    scheduler.pollMillis() == Long.MAX_VALUE ? null : this::isUrgent);
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
            return false;
        }
    }

    /**
     * The power has failed before the master could act on a request for maintenance. It is about to move the services, so a start after the
     * boot would only interrupt them again.
     */
    private boolean awaitsMaintenance() {
        return queue.results().isEmpty()
                && status.stateOf(node) != NodeState.MAINTENANCE
                && (status.isMaintenanceRequested(node) || env.store().isQueued("enable-node-maintenance " + node));
    }

    private int activeServices() {
        // While HA is disarmed, the master sets no state freeze for a restart, and moves nothing for maintenance.
        if (status.disarm != null) {
            return countOwn(ServiceState::isMove);
        }
        // It does neither with a service for which it finds no node. Such a service is proven not to run.
        int stranded = isDraining() ? countOwn(each -> each == ServiceState.RECOVERY) : 0;
        return status.activeServicesOf(node) - stranded;
    }

    private int countOwn(Predicate<ServiceState> isCounted) {
        return (int) status.servicesOn(node).values().stream()
                .filter(entry -> isCounted.test(entry.state))
                .count();
    }

    /**
     * Queues what the master asks for, but does not start again what was stopped for a shutdown. While HA is being disarmed, the
     * operator may already start and stop guests by hand, so only the moves are finished.
     */
    private void fillQueue() {
        queue.fill(
                status,
                entry -> status.disarm != null
                        ? entry.state.isMove()
                        : !stopsServices() || entry.state != ServiceState.STARTED);
    }

    private void changeState() {
        if (follow(StateDecision::next) instanceof Decision.Enter(LrmState next)) {
            boolean regainsLock = next == LrmState.ACTIVE && state != LrmState.MAINTENANCE;
            log.info("status change " + state.word() + " => " + next.word());
            state = next;
            stateSinceMillis = env.clock().monotonicMillis();
            if (regainsLock) {
                queue.repeatStarts();
                // The master may first have to read old results before it asks for the services to be checked.
                scheduler.shortenRounds();
            }
        }
    }

    private void reportFenceRequest() {
        log.error("node needs to be fenced" + (state == LrmState.MAINTENANCE ? " during maintenance mode" : "")
                + " - releasing agent_lock");
        env.event(
                HaEvent.Kind.AGENT_LOCK_LOST,
                "",
                node,
                protection.isLeaseOnly()
                        ? "The LRM starts nothing: the master has asked to fence the node."
                        : "The LRM no longer updates its watchdog: the master has asked to fence the node.");
    }

    private boolean countIdleRound() {
        if (++idleRounds <= MAX_IDLE_ROUNDS) {
            return false;
        }
        log.info("node had no service configured for " + MAX_IDLE_ROUNDS + " rounds, going idle.");
        idleRounds = 0;
        return true;
    }

    private boolean isOverdue(long sinceMillis) {
        return env.clock().monotonicMillis() - sinceMillis > RESTART_PATIENCE_MILLIS;
    }

    private boolean givesUp() {
        boolean givesUp = isOverdue(stateSinceMillis);
        if (givesUp) {
            log.error("lost agent lock and restart request for over 90 seconds - giving up!");
        }
        return givesUp;
    }

    /** Returns whether no job is left. */
    private boolean runWithoutStatus() {
        boolean isDone = false;
        try {
            if (stopsServices() && queue.isEmpty()) {
                services.mayRun().forEach(sid -> queue.add(Job.stop(sid)));
            }
            // The master's orders may be outdated, so only the stops of a shutdown run. A paused service cannot be
            // stopped.
            isDone = queue.run(
                    status, job -> stopsServices() && job.uid().isEmpty() && !lease.isContained(), () -> true);
            if (!reading.isOutdated()) {
                // The master rebuilds its status, so the tokens of paused services cannot be checked any more. It could
                // give such a service to another node, so they are killed before this node reports what it runs.
                if (killPausedServices()) {
                    services.takeInventory(reading.status().version.term());
                }
            }
        } catch (HaException failure) {
            log.error("unable to check the managed services - " + failure.getMessage());
        }
        return isDone;
    }

    /** Like the methods of the other states, this returns whether an LRM that is to end has dealt with its services. */
    private boolean workWaiting() {
        // A service that went from the error state to disabled may still run, and its stop needs no lock.
        queue.fill(status, entry -> entry.state == ServiceState.STOPPED && entry.runState == RunState.LRM);
        return ends(ExitDecision::next);
    }

    private boolean workActive(boolean refreshed) {
        boolean isDrained = false;
        try {
            if (read()) {
                // An LRM that has just regained its lock is active for a round, although its services are to move.
                if (isDraining() && mode != LrmMode.MAINTENANCE) {
                    queueLastJobs();
                    isDrained = ends(ExitDecision::next);
                } else if (!refreshed) {
                    log.notice("temporary inconsistent cluster state (cfs restart?), skip round");
                } else {
                    act(Step.RUN_ORDERS);
                }
            }
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
        }
        write();
        return isDrained;
    }

    private void queueLastJobs() {
        if (mode == LrmMode.RESTART) {
            // A moving service never gets the state freeze, so the LRM would wait forever unless it finished the move.
            status.servicesOn(node).forEach((sid, entry) -> {
                if (entry.state.isMove() && !queue.results().containsKey(entry.uid)) {
                    queue.add(Job.of(sid, entry));
                }
            });
        }
        if (clusterShutdown.isUnderWay() && queue.isEmpty()) {
            // A guest may have migrated here since the stops were queued.
            queueStops();
        }
    }

    private boolean workInMaintenance() {
        if (!read()) {
            return false;
        }
        leaveStuckServicesToFailover();
        boolean isDrained = ends(ExitDecision::next);
        write();
        return isDrained;
    }
}
