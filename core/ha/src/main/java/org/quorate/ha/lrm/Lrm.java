package org.quorate.ha.lrm;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.Pace;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.Custody;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;

/**
 * The local resource manager, which starts, stops and moves the services of one node while it holds that node's agent lock (spec 75 §7).
 * All methods must be called on one thread.
 */
public final class Lrm {
    private static final int MAX_IDLE_ROUNDS = 60;
    private static final long RESTART_PATIENCE_MILLIS = 90_000;
    private static final long HURRIED_ROUND_MILLIS = 2000;

    private final HaEnvironment env;
    private final HaLog log;
    private final String node;
    private final JobQueue queue;
    private final LocalServices services;
    private final PartitionAuthority authority;
    private final RejoinGate gate;
    private final LeaseMode leases;
    private final LeaseHold lease;
    private final Pace pace;
    private final InstructionWatch instructions;
    private final ClusterShutdown clusterShutdown;
    private final Protection protection;
    private ManagerStatus status = new ManagerStatus();
    private LrmState state = LrmState.WAIT_FOR_AGENT_LOCK;
    private LrmMode mode = LrmMode.ACTIVE;
    private long stateSinceMillis;
    private long exitRequestedAtMillis;
    private int idleRounds;
    private boolean hasWritten;
    private boolean needed = true;
    private boolean exitRequested;
    private boolean restarts;
    private boolean stopsServices;
    private boolean detaches;
    private boolean awaitsOtherNodes;
    private boolean ended;

    public Lrm(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        log = env.log();
        node = env.node();
        queue = new JobQueue(env, driver, workers);
        services = new LocalServices(env, driver, queue);
        authority = new PartitionAuthority(env);
        leases = new LeaseMode(env);
        gate = new RejoinGate(env, authority, leases);
        lease = new LeaseHold(env, leases, services, gate);
        pace = new Pace(env, leases, HURRIED_ROUND_MILLIS);
        instructions = new InstructionWatch(env);
        clusterShutdown = new ClusterShutdown(env);
        protection = env.isSafe()
                ? new SafeProtection(env, authority, services, lease, this::statusWith)
                : new ProxmoxProtection(env, this::statusWith);
        log.info("status change startup => " + state.word());
    }

    private LrmStatus statusWith(@Nullable GuardReport report) {
        return new LrmStatus(state, mode, env.clock().epochSeconds(), queue.results(), report);
    }

    /** Returns whether the LRM has ended. It then gets no further round. */
    public boolean hasEnded() {
        return ended;
    }

    /** Returns whether the last round found a working cluster without any resource, and the LRM holds nothing. */
    public boolean isIdle() {
        return !needed && state == LrmState.WAIT_FOR_AGENT_LOCK && queue.isEmpty() && !lease.answersForServices();
    }

    /** Returns whether the LRM has got past the write with which it begins. */
    public boolean hasWrittenFirstStatus() {
        return hasWritten;
    }

    /** Skips that write. In Proxmox's simulator, only the first LRM of all makes it (spec 75 §8.3). */
    public void skipFirstStatus() {
        hasWritten = true;
    }

    /** Asks the LRM to end once it has dealt with its services as the shutdown policy says (spec 75 §7.4). Only the first request counts. */
    public void requestExit(ExitReason reason) {
        if (exitRequested) {
            return;
        }
        if (reason == ExitReason.DETACH
                && lease.answersForServices()
                && !lease.needsExtension()
                && !protection.hasOpenWatchdog()) {
            log.info("the services stay with the guard, which keeps its lease");
            exitRequested = true;
            detaches = true;
            lease.detach();
            return;
        }
        restarts = reason == ExitReason.RESTART || reason == ExitReason.DETACH;
        exit(ExitPlan.of(restarts ? ExitReason.RESTART : reason, mode, env));
    }

    private void exit(ExitPlan plan) {
        exitRequestedAtMillis = env.clock().monotonicMillis();
        exitRequested = true;
        stopsServices = plan.stopsServices();
        if (stopsServices) {
            if (lease.isContained() && !protection.abandon()) {
                log.warn("the guard has not killed the frozen services yet");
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
            if (entry.custody != Custody.PROBING) {
                queue.add(Job.stop(sid));
            }
        });
    }

    /** Returns how many milliseconds of the wait after a round may pass before {@link #isRoundDue} is asked. */
    public long pollMillis() {
        return pace.pollMillis();
    }

    /** Returns whether the next round is to begin before its time. */
    public boolean isRoundDue() {
        return pace.isRoundDue() || queue.hasFinishedJob() || isUrgent();
    }

    private boolean isUrgent() {
        return (lease.needsExtension() && pace.hasRested()) || instructions.hasNews();
    }

    /**
     * Does one round, and returns the milliseconds to wait before the next one.
     *
     * @throws HaException only under Proxmox's policy, whose LRM ends with its watchdog open after some errors (spec 75 §16)
     */
    public long round() {
        long start = env.clock().monotonicMillis();
        pace.roundBegins(start);
        boolean refreshed = env.refresh();
        lease.update();
        if (detaches || awaitsOtherNodes) {
            finishWaiting();
            return HURRIED_ROUND_MILLIS / 2;
        }
        hasWritten = hasWritten || write();
        if (!hasWritten) {
            ended = exitRequested;
            return HaTimes.IDLE_ROUND;
        }
        boolean current = read();
        instructions.noteHandled(status);
        if (env.isSafe()) {
            authority.notePresentNodes();
            confine(refreshed && current);
        }
        if (!exitRequested && current && clusterShutdown.begins()) {
            exit(ExitPlan.OF_CLUSTER);
        }
        changeState();
        switch (state) {
            case WAIT_FOR_AGENT_LOCK -> workWaiting(refreshed && current);
            case ACTIVE -> workActive(refreshed);
            case MAINTENANCE -> workInMaintenance();
            case LOST_AGENT_LOCK -> workWithoutLock();
        }
        if (clusterShutdown.isUnderWay()) {
            // A stop that takes too long must not end in a reset, after which the node would stay on.
            awaitsOtherNodes =
                    ended || (clusterShutdown.isNearlyOverdue() && protection.letGo()) || clusterShutdown.isOverdue();
            ended = false;
        }
        if (exitRequested || lease.isContained()) {
            pace.hurry();
        }
        long elapsed = env.clock().monotonicMillis() - start;
        if (elapsed > 3 * HaTimes.ROUND) {
            log.warn("loop took too long (" + elapsed / 1000 + " seconds)");
        }
        boolean hurried = exitRequested && env.isSafe();
        return Math.max(0, (state == LrmState.ACTIVE && !hurried ? HaTimes.ROUND : HaTimes.IDLE_ROUND) - elapsed);
    }

    /** Ends the LRM when its last jobs are done, or when the other nodes are ready to power off. */
    private void finishWaiting() {
        if (detaches) {
            if (lease.needsExtension() && !protection.renew()) {
                log.warn("unable to extend the lease while the last jobs end");
            }
            try {
                ended = queue.run(status, _ -> false, null);
            } catch (HaException unmounted) {
                log.warn("unable to collect the last jobs - " + unmounted.getMessage());
                ended = !queue.hasRunningJob();
            }
            if (ended && hasWritten) {
                write();
            }
        } else if (clusterShutdown.isOverdue() || clusterShutdown.areOthersDone()) {
            if (!protection.abandon()) {
                log.warn("some services have not stopped");
            }
            ended = clusterShutdown.powerOff();
        }
    }

    private boolean read() {
        try {
            status = env.store().readManagerStatus();
        } catch (HaException failure) {
            log.error("updating service status from manager failed: " + failure.getMessage());
            return false;
        }
        if (!exitRequested) {
            // The master waits for moves before it disarms. Proxmox's LRM does not, so that neither ever ends (spec 75
            // §16).
            boolean disarms = status.disarm != null && (!env.isSafe() || activeServices() == 0);
            mode = status.isMaintenanceRequested(node)
                    ? LrmMode.MAINTENANCE
                    : disarms ? LrmMode.DISARM : LrmMode.ACTIVE;
        } else if (restarts
                && mode == LrmMode.MAINTENANCE
                && env.isSafe()
                && activeServices() > 0
                && hasNothingToMove()) {
            log.notice("the remaining services cannot leave this node, freeze them");
            mode = LrmMode.RESTART;
        }
        return true;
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
            protection.writeStatus();
            return true;
        } catch (HaException failure) {
            log.error("unable to write lrm status file - " + failure.getMessage());
            return false;
        }
    }

    private void confine(boolean filesAreCurrent) {
        needed = true;
        try {
            if (filesAreCurrent && env.view().isQuorate()) {
                needed = services.confine(status);
                gate.update();
                // Old files have old fencing tokens too, and they stay old if they win the next merge.
                if (gate.mayHaveOldFiles() && lease.isContained() && protection.abandon()) {
                    log.notice("no frozen service continues, because another node may have run it meanwhile");
                }
            }
        } catch (HaException failure) {
            log.error("unable to check the managed services - " + failure.getMessage());
        }
    }

    /** Runs the queue, and returns whether it is done. */
    private boolean runQueue() {
        if (!env.isSafe()) {
            return queue.run(status, job -> protection.permits(job, status), null);
        }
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
                gate.update();
            }
            protection.prepare(status);
            return queue.run(
                    status,
                    job -> protection.permits(job, status)
                            && (job.state() != ServiceState.STARTED || gate.admits(job.sid())),
                    leases.isOn() ? () -> pace.isRoundDue() || isUrgent() : null);
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
            return false;
        }
    }

    private int activeServices() {
        // While HA is disarmed, the master neither freezes services for a restart nor moves them away for maintenance.
        if (env.isSafe() && status.disarm != null) {
            return countOwn(ServiceState::isMove);
        }
        // It does neither with a service for which it finds no node. Such a service is proven not to run.
        int stranded = env.isSafe() && exitRequested ? countOwn(each -> each == ServiceState.RECOVERY) : 0;
        return status.activeServicesOf(node) - stranded;
    }

    private int countOwn(Predicate<ServiceState> isCounted) {
        return (int) status.servicesOn(node).values().stream()
                .filter(entry -> isCounted.test(entry.state))
                .count();
    }

    /** Queues what the master asks for, but does not start again what was stopped for a shutdown. */
    private void fillQueue() {
        queue.fill(status, entry -> !(stopsServices && env.isSafe()) || entry.state != ServiceState.STARTED);
    }

    private void changeState() {
        boolean fenceRequested = status.requestsFencingOf(node);
        switch (state) {
            case WAIT_FOR_AGENT_LOCK, LOST_AGENT_LOCK -> {
                boolean wanted = state == LrmState.LOST_AGENT_LOCK || (mode != LrmMode.DISARM && activeServices() > 0);
                if (wanted && !fenceRequested && env.view().isQuorate() && protection.renew()) {
                    enter(LrmState.ACTIVE);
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
                            lease.answersForServices() && !protection.hasOpenWatchdog()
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
        boolean disarms = mode == LrmMode.DISARM || (env.isSafe() && status.disarm != null);
        if (disarms && activeServices() == 0 && runQueue()) {
            goIdle("HA disarm requested during maintenance, releasing agent lock and watchdog");
        } else if (activeServices() > 0 || !runQueue()) {
            if (!protection.renew()) {
                enter(LrmState.LOST_AGENT_LOCK);
            } else if (mode != LrmMode.MAINTENANCE && env.isSafe()) {
                // Proxmox's LRM stays in this state while it has services, and then never stops them for a shutdown.
                enter(LrmState.ACTIVE);
            }
        } else if (mode != LrmMode.MAINTENANCE) {
            enter(protection.renew() ? LrmState.ACTIVE : LrmState.LOST_AGENT_LOCK);
        }
    }

    private void goIdle(String message) {
        log.info(message);
        if (protection.letGo()) {
            enter(LrmState.WAIT_FOR_AGENT_LOCK);
        }
    }

    private void workWaiting(boolean hasStatus) {
        if (env.isSafe()) {
            // A service that went from the error state to disabled may still run.
            queue.fill(status, entry -> entry.state == ServiceState.STOPPED && entry.custody == Custody.LRM);
            // Stops need no lock. The write tells the master what they achieved, and a failed renewal may have left the
            // watchdog open.
            boolean keepsLease =
                    lease.answersForServices() && !stopsServices && mode != LrmMode.DISARM && activeServices() > 0;
            boolean done = runQueue() && !keepsLease && protection.letGo();
            write();
            // Without the files there is nobody to tell, and the last report covers whatever still runs.
            ended = exitRequested
                    && (done
                            || (!hasStatus && queue.busyServices().isEmpty() && protection.abandon())
                            || mustLeaveLease());
        } else if (exitRequested) {
            ended = true;
        } else {
            write();
        }
    }

    /** Without quorum a lease cannot be ended. The manager may exit all the same, because the guard keeps the promise. No watchdog
     * would end a shutdown that waits for quorum. */
    private boolean mustLeaveLease() {
        return lease.answersForServices()
                && !protection.hasOpenWatchdog()
                && queue.busyServices().isEmpty()
                && env.clock().monotonicMillis() - Math.max(exitRequestedAtMillis, stateSinceMillis)
                        > RESTART_PATIENCE_MILLIS;
    }

    private void workActive(boolean refreshed) {
        try {
            if (read()) {
                // An LRM that has just regained its lock is active for one round, although it is to wait until its
                // services have moved.
                boolean draining = mode == LrmMode.MAINTENANCE && env.isSafe();
                if (exitRequested && !draining) {
                    finishForExit();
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
    }

    private void finishForExit() {
        if (mode == LrmMode.RESTART && env.isSafe()) {
            // The master freezes no service that moves, so the LRM would wait forever if it did not finish the move.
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
            return;
        }
        if (mode == LrmMode.RESTART) {
            ended = activeServices() == 0 && protection.letGo();
        } else {
            // After a failed stop, the watchdog stays open and resets the node.
            ended = queue.hasFailedStop() || protection.letGo();
        }
    }

    private void workInMaintenance() {
        if (!read()) {
            if (env.isSafe()) {
                return;
            }
            throw new HaException("the LRM cannot go on without the manager's status");
        }
        if (activeServices() == 0 && runQueue() && protection.letGo() && exitRequested) {
            ended = true;
        } else {
            fillQueue();
            if (runQueue() && stopsServices && env.isSafe() && hasNothingToMove()) {
                // A move may have taken the place of a stop, and then have failed.
                queueStops();
                ended = runQueue() && (queue.hasFailedStop() || protection.letGo());
            }
        }
        write();
    }

    private void workWithoutLock() {
        boolean done = env.isSafe() && runQueue();
        if (env.isSafe()) {
            write();
        }
        if (!exitRequested) {
            return;
        }
        // When a whole cluster shuts down, the slowest node loses quorum. It needs no reset if it can stop its services
        // in time.
        boolean stopped = stopsServices && done && !queue.hasFailedStop();
        if (((stopped || activeServices() == 0) && protection.abandon()) || mustLeaveLease()) {
            ended = true;
            return;
        }
        log.error(
                "got shutdown request in state 'lost_agent_lock' - detected " + activeServices() + " running services");
        if (mode == LrmMode.RESTART && env.clock().monotonicMillis() - stateSinceMillis > RESTART_PATIENCE_MILLIS) {
            log.error("lost agent lock and restart request for over 90 seconds - giving up!");
            ended = true;
        }
    }

    private void enter(LrmState next) {
        log.info("status change " + state.word() + " => " + next.word());
        state = next;
        stateSinceMillis = env.clock().monotonicMillis();
    }
}
