package org.quorate.ha.lrm;

import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/**
 * Behaves as the LRM of Proxmox VE does, with its weak points (spec 75 §7 and §16). No real node runs it: it replays recorded logs, and
 * is the control in simulations. A round can throw {@link HaException}, which ends the daemon with its watchdog open.
 */
public final class ProxmoxLrm implements LrmDaemon {
    private final HaEnvironment env;
    private final HaLog log;
    private final String node;
    private final JobQueue queue;
    private ManagerStatus status = new ManagerStatus();
    private LrmState state = LrmState.WAIT_FOR_AGENT_LOCK;
    private LrmMode mode = LrmMode.ACTIVE;
    private long stateSinceMillis;
    private int idleRounds;
    private boolean hasWritten;
    private boolean isWatchdogOpen;
    private boolean exitRequested;
    private boolean ended;

    ProxmoxLrm(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        log = env.log();
        node = env.node();
        queue = new JobQueue(env, driver, workers);
        log.info("status change startup => " + state.word());
    }

    /** Returns whether the LRM has got past the write with which it begins. */
    public boolean hasWrittenFirstStatus() {
        return hasWritten;
    }

    /** Skips that write. In Proxmox's simulator, only the first LRM of all makes it (spec 75 §8.3). */
    public void skipFirstStatus() {
        hasWritten = true;
    }

    @Override
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public long pollMillis() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isRoundDue() {
        return false;
    }

    @Override
    public void requestExit(ExitReason reason) {
        if (exitRequested) {
            return;
        }
        exitRequested = true;
        if (mode == LrmMode.DISARM) {
            log.info("got shutdown request while HA stack is disarmed - safely exiting");
            return;
        }
        ExitPlan plan = ExitPlan.of(reason, mode, env);
        if (plan.stopsServices()) {
            status.servicesOn(node).keySet().forEach(sid -> queue.add(Job.stop(sid)));
        }
        mode = plan.mode();
        if (!write()) {
            log.error("unable to update lrm status file - not quorate?");
        }
    }

    @Override
    public long round() {
        long start = env.clock().monotonicMillis();
        boolean refreshed = env.refresh();
        hasWritten = hasWritten || write();
        if (!hasWritten) {
            ended = exitRequested;
            return HaTimes.IDLE_ROUND;
        }
        boolean isRead = read();
        changeState();
        switch (state) {
            case WAIT_FOR_AGENT_LOCK -> workWaiting();
            case ACTIVE -> workActive(isRead, refreshed);
            case MAINTENANCE -> workInMaintenance(isRead);
            case LOST_AGENT_LOCK -> workWithoutLock();
        }
        return env.restOfRound(start, state == LrmState.ACTIVE);
    }

    private boolean read() {
        try {
            status = env.store().readManagerStatus();
        } catch (HaException failure) {
            log.error("updating service status from manager failed: " + failure.getMessage());
            return false;
        }
        if (!exitRequested) {
            mode = status.isMaintenanceRequested(node)
                    ? LrmMode.MAINTENANCE
                    : status.disarm != null ? LrmMode.DISARM : LrmMode.ACTIVE;
        }
        return true;
    }

    private boolean write() {
        if (!env.view().isQuorate()) {
            return false;
        }
        try {
            env.store()
                    .writeLrmStatus(
                            node, new LrmStatus(state, mode, env.clock().epochSeconds(), queue.results(), null));
            return true;
        } catch (HaException failure) {
            log.error("unable to write lrm status file - " + failure.getMessage());
            return false;
        }
    }

    private boolean runQueue() {
        return queue.run(status, _ -> true, null);
    }

    private boolean hasActiveServices() {
        return status.activeServicesOf(node) > 0;
    }

    /** While HA is being disarmed, the LRM only finishes the moves for which the master waits. */
    private boolean isDue(ServiceEntry entry) {
        return mode != LrmMode.DISARM || entry.state == ServiceState.MIGRATE || entry.state == ServiceState.RELOCATE;
    }

    private boolean isNeeded() {
        return status.services.values().stream().anyMatch(entry -> entry.needsLrmOf(node) && isDue(entry));
    }

    private void changeState() {
        boolean fenceRequested = status.requestsFencingOf(node);
        if (state == LrmState.WAIT_FOR_AGENT_LOCK || state == LrmState.LOST_AGENT_LOCK) {
            boolean wanted = state == LrmState.LOST_AGENT_LOCK || isNeeded();
            if (wanted && !fenceRequested && env.view().isQuorate() && renew()) {
                enter(LrmState.ACTIVE);
            }
        } else if (fenceRequested) {
            log.error("node needs to be fenced" + (state == LrmState.MAINTENANCE ? " during maintenance mode" : "")
                    + " - releasing agent_lock");
            enter(LrmState.LOST_AGENT_LOCK);
        } else if (state == LrmState.ACTIVE) {
            changeFromActive();
        } else {
            changeFromMaintenance();
        }
    }

    private void changeFromActive() {
        if (!renew()) {
            enter(LrmState.LOST_AGENT_LOCK);
        } else if (mode == LrmMode.MAINTENANCE) {
            enter(LrmState.MAINTENANCE);
        } else if (mode == LrmMode.DISARM) {
            if (!isNeeded() && runQueue()) {
                goIdle("HA disarm requested, releasing agent lock and watchdog");
            }
        } else {
            idleRounds = status.servicesOn(node).isEmpty() && runQueue() ? idleRounds + 1 : 0;
            if (idleRounds > Lrm.MAX_IDLE_ROUNDS) {
                idleRounds = 0;
                goIdle("node had no service configured for " + Lrm.MAX_IDLE_ROUNDS + " rounds, going idle.");
            }
        }
    }

    private void changeFromMaintenance() {
        if (mode == LrmMode.DISARM && !hasActiveServices() && runQueue()) {
            goIdle("HA disarm requested during maintenance, releasing agent lock and watchdog");
        } else if (mode != LrmMode.MAINTENANCE) {
            enter(renew() ? LrmState.ACTIVE : LrmState.LOST_AGENT_LOCK);
        } else if ((hasActiveServices() || !runQueue()) && !renew()) {
            enter(LrmState.LOST_AGENT_LOCK);
        }
    }

    private void goIdle(String message) {
        log.info(message);
        release();
        enter(LrmState.WAIT_FOR_AGENT_LOCK);
    }

    private void workWaiting() {
        ended = exitRequested;
        if (!ended) {
            write();
        }
    }

    private void workActive(boolean isRead, boolean refreshed) {
        try {
            if (isRead) {
                if (exitRequested) {
                    finishForExit();
                } else if (refreshed) {
                    queue.fill(status, this::isDue);
                    runQueue();
                } else {
                    log.notice("temporary inconsistent cluster state (cfs restart?), skip round");
                }
            }
        } catch (HaException failure) {
            log.error("got unexpected error - " + failure.getMessage());
        }
        write();
    }

    private void finishForExit() {
        if (!runQueue() || (mode == LrmMode.RESTART && hasActiveServices())) {
            return;
        }
        if (mode == LrmMode.RESTART || !queue.hasFailedStop()) {
            release();
        }
        ended = true;
    }

    private void workInMaintenance(boolean isRead) {
        if (!isRead) {
            throw new HaException("the LRM cannot go on without the manager's status");
        }
        if (!hasActiveServices() && runQueue()) {
            release();
            ended = exitRequested;
        }
        if (!ended) {
            queue.fill(status, this::isDue);
            runQueue();
        }
        write();
    }

    private void workWithoutLock() {
        if (exitRequested && !hasActiveServices()) {
            closeWatchdog();
            ended = true;
        } else if (exitRequested) {
            log.error("got shutdown request in state 'lost_agent_lock' - detected " + status.activeServicesOf(node)
                    + " running services");
            ended = mode == LrmMode.RESTART
                    && env.clock().monotonicMillis() - stateSinceMillis > Lrm.RESTART_PATIENCE_MILLIS;
            if (ended) {
                log.error("lost agent lock and restart request for over 90 seconds - giving up!");
            }
        }
    }

    private boolean renew() {
        for (int attempt = 0; attempt < Locks.TRIES; attempt++) {
            if (attempt > 0) {
                env.clock().sleep(1000);
            }
            if (env.locks().take(Locks.agent(node)) != Locks.Outcome.REFUSED) {
                if (!isWatchdogOpen) {
                    env.watchdog().open();
                    isWatchdogOpen = true;
                }
                env.watchdog().update(env.clock().monotonicMillis());
                return true;
            }
        }
        return false;
    }

    private void release() {
        env.locks().release(Locks.agent(node));
        closeWatchdog();
    }

    private void closeWatchdog() {
        if (isWatchdogOpen) {
            isWatchdogOpen = false;
            env.watchdog().close();
        }
    }

    private void enter(LrmState next) {
        log.info("status change " + state.word() + " => " + next.word());
        state = next;
        stateSinceMillis = env.clock().monotonicMillis();
    }
}
