package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.crm.Crm;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.store.PveLocks;
import org.quorate.ha.store.PveStore;

/** One process of {@code quorate ha}: the real CRM and LRM, each on its own thread. The LRM ends before the CRM. */
final class SimulatedHaProcess {
    private final HaSimulation all;
    private final HaMachine machine;
    private final int pid;
    private final List<SimulatedWatchdogClient> watchdogs = new ArrayList<>();
    private final SimulatedWorkers workers;
    private final SimulatedThread crmThread;
    private final SimulatedThread lrmThread;
    private @Nullable ExitReason exitReason;
    private boolean hasLrmEnded;

    SimulatedHaProcess(HaSimulation all, HaMachine machine, int pid) {
        this.all = all;
        this.machine = machine;
        this.pid = pid;
        workers = new SimulatedWorkers(all, machine);
        crmThread = machine.startThread(() -> orDie(this::runCrm));
        lrmThread = machine.startThread(() -> orDie(this::runLrm));
    }

    private void runCrm() {
        Crm crm = new Crm(environment("crm", mount("crm"), _ -> {}));
        loop(
                crm::round,
                new Polling(crm::pollMillis, crm::isRoundDue),
                crm::hasEnded,
                () -> hasLrmEnded,
                crm::requestExit);
        all.schedule(0, () -> machine.managersEnded(this));
    }

    private void runLrm() {
        SimulatedMount mount = mount("lrm");
        LrmDaemon lrm = all.lrmFactory.create(
                environment("lrm", mount, machine::setGuarded), new ModelDriver(all, machine, mount, workers), workers);
        loop(
                lrm::round,
                new Polling(lrm::pollMillis, lrm::isRoundDue),
                lrm::hasEnded,
                () -> exitReason != null,
                () -> lrm.requestExit(requireNonNull(exitReason)));
        hasLrmEnded = true;
        machine.lrmEnded();
        crmThread.interrupt();
    }

    /** How a daemon finds out between two rounds that the next one cannot wait. */
    private record Polling(LongSupplier millis, BooleanSupplier isRoundDue) {}

    private void loop(
            LongSupplier round,
            Polling polling,
            BooleanSupplier hasEnded,
            BooleanSupplier isAskedToEnd,
            Runnable requestExit) {
        boolean isTold = false;
        while (true) {
            if (!isTold && isAskedToEnd.getAsBoolean()) {
                isTold = true;
                requestExit.run();
            }
            long waitMillis = round.getAsLong();
            if (hasEnded.getAsBoolean()) {
                return;
            }
            awaitRound(Math.max(1, waitMillis), polling, isTold ? () -> false : isAskedToEnd);
        }
    }

    private void awaitRound(long millis, Polling polling, BooleanSupplier isInterrupted) {
        long end = all.nowNanos() + millis * HaSimulation.MILLI;
        while (!isInterrupted.getAsBoolean()) {
            long pollNanos = Math.min(millis, polling.millis().getAsLong()) * HaSimulation.MILLI;
            // Asking for the interval can pause the thread.
            if (isInterrupted.getAsBoolean() || all.nowNanos() >= end) {
                return;
            }
            all.threads().current().sleepInterruptibly(Math.min(pollNanos, end - all.nowNanos()));
            if (all.nowNanos() >= end
                    || isInterrupted.getAsBoolean()
                    || polling.isRoundDue().getAsBoolean()) {
                return;
            }
        }
    }

    /** Any other exception is a bug, and ends the run. */
    private void orDie(Runnable daemon) {
        try {
            daemon.run();
        } catch (HaException fatal) {
            all.note(machine.nodeId(), "quorate-ha dies: " + fatal.getMessage());
            all.schedule(0, () -> machine.managersEnded(this));
        }
    }

    private SimulatedMount mount(String daemon) {
        return new SimulatedMount(machine, all.threads(), daemon + pid);
    }

    private HaEnvironment environment(String daemon, SimulatedMount mount, SimulatedWatchdogClient.Listener listener) {
        SimulatedClusterView view = new SimulatedClusterView(all, machine, mount);
        SimulatedHaClock clock =
                new SimulatedHaClock(machine, all.threads(), all.setup().policy() == HaPolicy.PROXMOX);
        SimulatedWatchdogClient watchdog = new SimulatedWatchdogClient(machine, all.threads(), pid, listener);
        watchdogs.add(watchdog);
        HaLog log = new TimelineLog(all, machine.nodeId(), daemon);
        return new HaEnvironment(
                all.setup().policy(),
                view,
                new PveStore(mount, view::guestHomes, clock, log::warn),
                new PveLocks(mount, clock, log),
                watchdog,
                clock,
                log,
                RandomSource.seeded(machine.random().nextLong()),
                machine.hasGuard() ? new SimulatedGuardLink(all, machine) : GuardLink.NONE,
                new SimulatedPower(all, machine));
    }

    /** Shows the lines of a daemon. Its events and notifications only repeat them. */
    private record TimelineLog(HaSimulation all, int nodeId, String daemon) implements HaLog {
        @Override
        public void log(Level level, String message) {
            all.note(nodeId, daemon + ": " + message);
        }

        @Override
        public void event(HaEvent event) {
            if (event.kind() == HaEvent.Kind.SERVICE_RECOVERED && all.setup().policy() == HaPolicy.SAFE) {
                all.replicas().onRecovery(all.service(event.sid()), all.machine(nodeId), event.node());
            }
        }

        @Override
        public void notifyFencing(String node, boolean succeeded, String text) {}
    }

    /** Delivers SIGTERM. Only the first one counts. */
    void requestExit(ExitReason reason) {
        if (exitReason == null) {
            exitReason = reason;
            lrmThread.interrupt();
        }
    }

    /** Returns why the process was asked to end, or null if it was not. */
    @Nullable
    ExitReason exitReason() {
        return exitReason;
    }

    private SimulatedThread thread(HaMachine.Daemon daemon) {
        return daemon == HaMachine.Daemon.CRM ? crmThread : lrmThread;
    }

    void pause(HaMachine.Daemon daemon) {
        thread(daemon).pause();
    }

    void pauseBefore(HaMachine.Daemon daemon, CallKind kind, int count) {
        if (daemon == HaMachine.Daemon.LRM && kind == CallKind.ACTION) {
            workers.pauseBeforeAction(count);
        } else {
            thread(daemon).pauseBefore(kind, count);
        }
    }

    void resume(HaMachine.Daemon daemon) {
        thread(daemon).resume();
        if (daemon == HaMachine.Daemon.LRM) {
            workers.resume();
        }
    }

    boolean isAnyPaused() {
        return crmThread.isPaused() || lrmThread.isPaused() || workers.isAnyPaused();
    }

    /** Ends all threads where they are, and closes the sockets. */
    void kill() {
        crmThread.kill();
        lrmThread.kill();
        workers.kill();
        watchdogs.forEach(SimulatedWatchdogClient::drop);
    }
}
