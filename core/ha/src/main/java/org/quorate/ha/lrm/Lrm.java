package org.quorate.ha.lrm;

import java.util.function.Predicate;
import org.quorate.base.BrokenInvariantException;
import org.quorate.ha.HaException;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.RoundScheduler;
import org.quorate.ha.fencing.StatusReader;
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
import org.quorate.ha.status.ServiceState;

/**
 * The local resource manager, which starts, stops and moves the services of one node while a lease or a lock protects them (spec 75 §7).
 * All methods must be called on one thread.
 */
public final class Lrm implements LrmDaemon {
    static final int MAX_IDLE_ROUNDS = 60;
    static final long RESTART_PATIENCE_MILLIS = 90_000;
    private static final long HURRIED_ROUND_MILLIS = 2000;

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

    private LrmState state = LrmState.WAIT_FOR_AGENT_LOCK;
    private LrmMode mode = LrmMode.ACTIVE;
    private long stateSinceMillis;
    private Exit exit = new Exit.Running();
    private int idleRounds;
    private boolean needed = true;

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
                LrmStatus.FEATURE_LEVEL,
                queue.guests().reports());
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
        if (reason == ExitReason.DETACH && protection.isLeaseOnly() && !prefersRelease()) {
            log.info("the services stay with the guard, which keeps its lease");
            advance(new Exit.Detaching());
            lease.detach();
            return;
        }
        boolean isRestart = reason == ExitReason.RESTART || reason == ExitReason.DETACH;
        drain(ExitPlan.of(isRestart ? ExitReason.RESTART : reason, mode, env), isRestart);
    }

    /** A lease that only the LRM can renew would limit the time for its restart. */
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
            if (lease.isContained() && !protection.abandon()) {
                log.warn("the guard has not killed the paused services yet");
            }
            queue.forgetFailedStops();
            queueStops();
        }
        mode = plan.mode();
        if (!write()) {
            log.error("unable to update lrm status file - not quorate?");
        }
    }

    private void queueStops() {
        status.servicesOn(node).forEach((sid, entry) -> {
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
                    case Exit.AwaitingPeers _ -> awaitPeers();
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
        if (isDraining() || lease.isContained()) {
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
        instructions.noteHandled(reading.status());
        blockForeignServices(refreshed, current);
        if (!isDraining() && current && clusterShutdown.begins()) {
            drain(ExitPlan.OF_CLUSTER, false);
        }
        changeState();
        boolean isDrained = !reading.isBinding()
                ? workWithoutStatus()
                : switch (state) {
                    case WAIT_FOR_AGENT_LOCK -> workWaiting(refreshed && current);
                    case ACTIVE -> workActive(refreshed);
                    case MAINTENANCE -> workInMaintenance();
                    case LOST_AGENT_LOCK -> workWithoutLock();
                };
        if (!clusterShutdown.isUnderWay()) {
            return endedIf(isDrained);
        }
        // A stop that takes too long must not end in a reset, after which the node would stay on.
        boolean isReady =
                isDrained || (clusterShutdown.isNearlyOverdue() && protection.release()) || clusterShutdown.isOverdue();
        return isReady ? new Exit.AwaitingPeers() : exit;
    }

    /**
     * This write precedes the first binding status. If it had the mode active during a maintenance, the master would
     * move services onto the node, and off it again. The predecessor's mode keeps an outdated request from counting.
     */
    private boolean writeFirstStatus() {
        if (!env.view().isQuorate()) {
            return false;
        }
        try {
            if (!isDraining()
                    && env.store().readLrmStatus(node).effectiveMode() == LrmMode.MAINTENANCE
                    && env.store().readManagerStatus().isMaintenanceRequested(node)) {
                mode = LrmMode.MAINTENANCE;
            }
        } catch (HaException failure) {
            log.warn("unable to check whether the node is in maintenance - " + failure.getMessage());
        }
        return write();
    }

    private Exit collectLastJobs() {
        if (lease.needsExtension() && !protection.renew()) {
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

    private Exit awaitPeers() {
        if (!clusterShutdown.isOverdue() && !clusterShutdown.areOthersDone()) {
            return exit;
        }
        if (!protection.abandon()) {
            log.warn("some services have not stopped");
        }
        return endedIf(clusterShutdown.powerOff());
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
     * Lets a shutdown with the policy {@code migrate} go on if only containers are left that could not move. Their move has interrupted
     * them anyway, and a failover needs none of the checks of a migration. A VM runs on, and blocks the shutdown as under Proxmox.
     */
    private void leaveStuckContainersToFailover() {
        if (exit instanceof Exit.Draining draining && !draining.isRestart() && !stopsServices()) {
            long stuck = status.servicesOn(node).entrySet().stream()
                    .filter(each ->
                            FailedMove.interrupts(each.getKey()) && each.getValue().state == ServiceState.STARTED)
                    .map(each -> each.getValue().failedMove)
                    .filter(move -> move != null && move.count() > 0)
                    .count();
            if (stuck > 0 && stuck == activeServices() && hasNothingToMove()) {
                log.notice(
                        "the remaining containers cannot move, so they are stopped, and recovered when this node has left");
                exit = new Exit.Draining(new ExitPlan(mode, true), false, draining.sinceMillis());
                queue.forgetFailedStops();
            }
        }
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
                gate.update(status);
                // Old files have old fencing tokens too, and they stay old if they win the next merge.
                if (gate.isLeftWithOldFiles() && lease.isContained() && protection.abandon()) {
                    log.notice("no paused service continues, because another node may have run it meanwhile");
                }
            }
        } catch (HaException failure) {
            log.error("unable to check the managed services - " + failure.getMessage());
        }
    }

    /** Runs the queue, and returns whether it is done. */
    private boolean runQueue() {
        if (queue.isEmpty()) {
            return true;
        }
        try {
            // Jobs begin on a status that was read after the guard was published, and on homes that are at least as
            // new.
            if (!read()) {
                return false;
            }
            env.view().refresh();
            if (env.view().isQuorate()) {
                gate.update(status);
            }

            return queue.run(
                    status,
                    protection
                            .permitsBy(status)
                            .and(job -> job.state() != ServiceState.STARTED || gate.admits(job.sid())),
                    scheduler.pollMillis() == Long.MAX_VALUE ? null : this::isUrgent);
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
            return false;
        }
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

    /** Queues what the master asks for, but does not start again what was stopped for a shutdown. */
    private void fillQueue() {
        queue.fill(status, entry -> !stopsServices() || entry.state != ServiceState.STARTED);
    }

    private void changeState() {
        boolean fenceRequested = reading.isBinding() && status.requestsFencingOf(node);
        switch (state) {
            case WAIT_FOR_AGENT_LOCK, LOST_AGENT_LOCK -> {
                boolean wanted = state == LrmState.LOST_AGENT_LOCK
                        || (mode != LrmMode.DISARM && activeServices() > 0)
                        || lease.needsExtension()
                        || (!reading.isBinding() && lease.isRunning());
                if (wanted && !fenceRequested && env.view().isQuorate() && protection.renew()) {
                    enter(LrmState.ACTIVE);
                    // The master may first have to read old results before it asks for the services to be checked.
                    scheduler.shortenRounds();
                }
            }
            case ACTIVE, MAINTENANCE -> {
                if (fenceRequested) {
                    log.error("node needs to be fenced"
                            + (state == LrmState.MAINTENANCE ? " during maintenance mode" : "")
                            + " - releasing agent_lock");
                    env.event(
                            HaEvent.Kind.AGENT_LOCK_LOST,
                            "",
                            node,
                            protection.isLeaseOnly()
                                    ? "The LRM starts nothing: the master has asked to fence the node."
                                    : "The LRM no longer updates its watchdog: the master has asked to fence the node.");
                    enter(LrmState.LOST_AGENT_LOCK);
                } else if (state == LrmState.ACTIVE) {
                    changeFromActive();
                } else {
                    changeFromMaintenance();
                }
            }
        }
    }

    private void changeFromActive() {
        if (!protection.renew()) {
            enter(LrmState.LOST_AGENT_LOCK);
        } else if (mode == LrmMode.MAINTENANCE) {
            enter(LrmState.MAINTENANCE);
        } else if (mode == LrmMode.DISARM) {
            if (runQueue()) {
                goIdle("HA disarm requested, releasing agent lock and watchdog");
            }
        } else if (status.servicesOn(node).isEmpty() && runQueue()) {
            if (++idleRounds > MAX_IDLE_ROUNDS) {
                goIdle("node had no service configured for " + MAX_IDLE_ROUNDS + " rounds, going idle.");
                idleRounds = 0;
            }
        } else {
            idleRounds = 0;
        }
    }

    private void changeFromMaintenance() {
        boolean disarms = mode == LrmMode.DISARM || status.disarm != null;
        if (disarms && activeServices() == 0 && runQueue()) {
            goIdle("HA disarm requested during maintenance, releasing agent lock and watchdog");
        } else if (activeServices() > 0 || !runQueue()) {
            if (!protection.renew()) {
                enter(LrmState.LOST_AGENT_LOCK);
            } else if (mode != LrmMode.MAINTENANCE) {
                // Only an active LRM stops its services for a shutdown.
                enter(LrmState.ACTIVE);
            }
        } else if (mode != LrmMode.MAINTENANCE) {
            enter(protection.renew() ? LrmState.ACTIVE : LrmState.LOST_AGENT_LOCK);
        }
    }

    private void goIdle(String message) {
        log.info(message);
        if (protection.release()) {
            enter(LrmState.WAIT_FOR_AGENT_LOCK);
        } else if (state == LrmState.MAINTENANCE && !protection.renew()) {
            enter(LrmState.LOST_AGENT_LOCK);
        }
    }

    /** Like the methods of the other states, this returns whether an LRM that is to end has dealt with its services. */
    private boolean workWaiting(boolean hasStatus) {
        // A service that went from the error state to disabled may still run.
        queue.fill(status, entry -> entry.state == ServiceState.STOPPED && entry.runState == RunState.LRM);
        boolean keepsLease =
                lease.protectsServices() && !stopsServices() && mode != LrmMode.DISARM && activeServices() > 0;
        // Stops need no lock, and a failed renewal may have left the watchdog open.
        boolean done = runQueue() && !keepsLease && protection.release();
        write();
        // Without the files there is nobody to tell, and the last report covers whatever still runs.
        return isDraining()
                && (done || (!hasStatus && queue.busyServices().isEmpty() && protection.abandon()) || mustLeaveLease());
    }

    /** Leaves the services as they are, except for a shutdown, and tells a master that rebuilds its status what runs here. */
    private boolean workWithoutStatus() {
        boolean isDone = false;
        try {
            if (stopsServices() && queue.isEmpty()) {
                services.mayRun().forEach(sid -> queue.add(Job.stop(sid)));
            }
            isDone = queue.run(
                    status, job -> stopsServices() && job.uid().isEmpty() && !lease.isContained(), () -> true);
            // The tokens of paused services cannot be checked any more.
            if (!reading.isOutdated() && (!lease.isContained() || protection.abandon())) {
                services.takeInventory(reading.status().version.term());
            }
        } catch (HaException failure) {
            log.error("unable to check the managed services - " + failure.getMessage());
        }
        write();
        return isDraining() && isDone && (protection.abandon() || queue.hasFailedStop() || mustLeaveLease());
    }

    /**
     * Without quorum a lease cannot be ended. The manager may exit all the same, because the guard keeps the promise. No watchdog would
     * end a shutdown that waits for quorum.
     */
    private boolean mustLeaveLease() {
        return exit instanceof Exit.Draining draining
                && protection.isLeaseOnly()
                && queue.busyServices().isEmpty()
                && env.clock().monotonicMillis() - Math.max(draining.sinceMillis(), stateSinceMillis)
                        > RESTART_PATIENCE_MILLIS;
    }

    private boolean workActive(boolean refreshed) {
        boolean isDrained = false;
        try {
            if (read()) {
                // An LRM that has just regained its lock is active for a round, although its services are to move.
                if (isDraining() && mode != LrmMode.MAINTENANCE) {
                    isDrained = finishForExit();
                } else if (!refreshed) {
                    log.notice("temporary inconsistent cluster state (cfs restart?), skip round");
                } else {
                    fillQueue();
                    runQueue();
                }
            }
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
        }
        write();
        return isDrained;
    }

    private boolean finishForExit() {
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
        if (!runQueue()) {
            return false;
        }
        if (mode == LrmMode.RESTART) {
            return activeServices() == 0 && protection.release();
        }
        // After a failed stop, the watchdog stays open and resets the node.
        return queue.hasFailedStop() || protection.release();
    }

    private boolean workInMaintenance() {
        if (!read()) {
            return false;
        }
        leaveStuckContainersToFailover();
        boolean isDrained = activeServices() == 0 && runQueue() && protection.release() && isDraining();
        if (!isDrained) {
            fillQueue();
            if (runQueue() && stopsServices() && hasNothingToMove()) {
                // A move may have taken the place of a stop, and then have failed.
                queueStops();
                isDrained = runQueue() && (queue.hasFailedStop() || protection.release());
            }
        }
        write();
        return isDrained;
    }

    private boolean workWithoutLock() {
        boolean done = runQueue();
        write();
        if (!isDraining()) {
            return false;
        }
        // When a whole cluster shuts down, the slowest node loses quorum. It needs no reset if it stops in time.
        boolean stopped = stopsServices() && done && !queue.hasFailedStop();
        // The watchdog of a dead guard would turn the shutdown into a reboot.
        boolean needsNoGuard =
                stopped && protection.isLeaseOnly() && leases.guard().isEmpty();
        if (needsNoGuard || ((stopped || activeServices() == 0) && protection.abandon()) || mustLeaveLease()) {
            return true;
        }
        log.error(
                "got shutdown request in state 'lost_agent_lock' - detected " + activeServices() + " running services");
        boolean givesUp =
                mode == LrmMode.RESTART && env.clock().monotonicMillis() - stateSinceMillis > RESTART_PATIENCE_MILLIS;
        if (givesUp) {
            log.error("lost agent lock and restart request for over 90 seconds - giving up!");
        }
        return givesUp;
    }

    private void enter(LrmState next) {
        log.info("status change " + state.word() + " => " + next.word());
        state = next;
        stateSinceMillis = env.clock().monotonicMillis();
    }
}
