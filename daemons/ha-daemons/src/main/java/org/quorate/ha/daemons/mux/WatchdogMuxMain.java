package org.quorate.ha.daemons.mux;

import static org.quorate.host.WatchdogAvailability.ACTIVE_MARKER;
import static org.quorate.host.WatchdogAvailability.SOCKET;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.base.log.Level;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.daemons.guest.GuestStartBarrier;
import org.quorate.ha.daemons.history.HaHistory;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.daemons.log.JournalWriter;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.watchdog.WatchdogClientTable;
import org.quorate.host.HaAutostart;
import org.quorate.host.ResidentCode;
import org.quorate.host.Subprocess;
import org.quorate.host.systemd.ShutdownUnits;
import org.quorate.host.systemd.Systemctl;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.CpuScheduling;
import org.quorate.posix.process.InheritedDescriptors;
import org.quorate.posix.process.MemoryLock;
import org.quorate.posix.process.ProcessExec;
import org.quorate.posix.process.RawClock;
import org.quorate.posix.process.UnixAccounts;

/**
 * The process {@code quorate watchdog-mux}, which is the node's guard. However it ends, the device stays armed unless all clients have
 * left cleanly and no service runs under a lease.
 */
public final class WatchdogMuxMain {
    /** The text of {@code --help}. */
    public static final String USAGE = """
            Usage: quorate watchdog-mux

            The process of watchdog-mux.service, which is the guard of the HA manager: it exchanges leases with the other nodes,
            contains the services if its own lease runs out, and feeds the watchdog. It has no options. It uses the device of the
            kernel module that the variable WATCHDOG_MODULE names, or else a hardware watchdog, and falls back to softdog. SIGHUP
            upgrades it in place.
            """;

    /** The successor of an upgrade gets this option, with the descriptor of the device or -1. */
    private static final String RESUME = "--resume=";

    private static final Duration RETIRE_TIME = Duration.ofSeconds(60);
    private static final Duration HANDOVER_TIME = Duration.ofSeconds(10);

    private static final VersionFile VERSION_FILE = new VersionFile(HaAutostart.STATE.resolve("guard-version"));

    private final JournalWriter journal = new JournalWriter(System.out, WatchdogMuxMain::syncBeforeReset);
    private final HaHistory history =
            HaHistory.start(HaHistory.DIRECTORY, HaHistory.Writer.GUARD, line -> journal.log(Level.NOTICE, line));

    private WatchdogMuxMain() {}

    public static void main(String[] arguments) {
        boolean resumes = arguments.length == 1 && arguments[0].matches(RESUME + "-?[0-9]{1,6}");
        if (arguments.length > 0 && !resumes) {
            boolean isHelp = List.of("-h", "--help").contains(arguments[0]);
            (isHelp ? System.out : System.err).print(USAGE);
            System.exit(isHelp ? 0 : 64);
        }
        if (UnixAccounts.effectiveUser() != 0) {
            System.err.println("please run as root");
            System.exit(1);
        }
        OptionalInt inherited = resumes
                ? OptionalInt.of(Integer.parseInt(arguments[0].substring(RESUME.length())))
                : OptionalInt.empty();
        Runtime.getRuntime().halt(new WatchdogMuxMain().run(inherited) ? 0 : 1);
    }

    private boolean run(OptionalInt inherited) {
        try (journal;
                history) {
            try {
                return start(inherited);
            } catch (IOException e) {
                journal.log(Level.ERROR, String.valueOf(e.getMessage()));
                return false;
            }
        }
    }

    private boolean start(OptionalInt inherited) throws IOException {
        GuardFiles files = GuardFiles.create(GuardFrames.DIRECTORY);
        // The previous guard has crashed with a client or a lease, and the master counts on the reset. This process
        // knows neither, so by feeding the device it would keep the services running beside their successors.
        if (Files.exists(ACTIVE_MARKER) || (inherited.isEmpty() && files.isLeased())) {
            throw new IOException("watchdog active - unable to restart watchdog-mux");
        }
        if (!CpuScheduling.isRoundRobin()) {
            // Fencing is safe without it, but a busy machine may be reset needlessly.
            journal.log(Level.NOTICE, "running without real-time priority, because 'chrt --rr 99' has failed");
        }
        RawClock raw = new RawClock();
        GuardClock clock = new GuardClock(raw::millis, raw::suspendedMillis, files);
        // The handlers come first, so that no signal ends the process between arming and serving.
        try (SignalReceiver signals = new SignalReceiver(
                        EnumSet.of(ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT, ProcessSignal.HANGUP));
                WatchdogSetup watchdog = new WatchdogSetup(journal::log);
                Epoll epoll = new Epoll(WatchdogClientTable.MAX_CLIENTS + 3);
                WatchdogMuxServer clients =
                        new WatchdogMuxServer(SOCKET, ACTIVE_MARKER, epoll, clock::millis, this::report)) {
            Optional<GuardHandover> handover =
                    inherited.isPresent() ? Optional.of(files.takeHandover()) : Optional.empty();
            Optional<StatusVersion> recalled = handover.isEmpty() ? takeVersion() : Optional.empty();
            lockMemory(handover.isPresent());
            WatchdogDevice device = handover.isEmpty()
                    ? watchdog.arm()
                    : watchdog.resume(inherited.getAsInt(), handover.get().timeouts());
            // Threads of this process signal it until the process ends, so it is never closed.
            EventFd wake = new EventFd();
            GuardLoop guard = new GuardLoop(new GuardLoop.Surroundings(
                    device,
                    files,
                    new GuestStartBarrier(GuestStartBarrier.RUNTIME_UNITS),
                    clock::millis,
                    wake::signal,
                    clients::mayFeed,
                    journal::log,
                    this::record));
            try {
                // A client takes its connection as proof that it will be reset, and would start services without a
                // device.
                if (device.exists()) {
                    clients.listen();
                }
                if (device.descriptor() >= 0) {
                    history.armed();
                }
                epoll.add(signals.fd(), Epoll.IN, signals.fd());
                epoll.add(wake.fd(), Epoll.IN, wake.fd());
                recalled.ifPresent(guard::recall);
                guard.resume(handover);
                GuardControlServer.start(GuardFrames.SOCKET, guard::ask, line -> journal.log(Level.NOTICE, line));
                files.endUpgrade(true);
            } catch (IOException e) {
                // If this is an upgrade, services may run under the lease, and no guard is left to contain them. The
                // device must then stay armed.
                if (!files.isLeased()) {
                    device.disarm();
                }
                throw new IOException("cannot start: " + e, e);
            }
            SystemdNotify.fromEnvironment().ready();
            boolean isClean = serve(signals, epoll, wake, clients, guard, device);
            if (isClean) {
                files.forgetClock();
                guard.memory().filter(_ -> Files.exists(ShutdownUnits.MARKER)).ifPresent(this::keepVersion);
            } else {
                powerOffBeforeReset();
            }
            return isClean;
        }
    }

    private Optional<StatusVersion> takeVersion() {
        try {
            return VERSION_FILE.take();
        } catch (IOException e) {
            journal.log(Level.NOTICE, "the services wait as after a power loss, because of " + e);
            return Optional.empty();
        }
    }

    private void keepVersion(StatusVersion version) {
        try {
            VERSION_FILE.write(version);
        } catch (IOException e) {
            journal.log(Level.NOTICE, "after the next boot, the services wait as after a power loss, because of " + e);
        }
    }

    /** The owner thread must not wait for systemd. */
    private void beginPowerOff() {
        Thread.ofPlatform().daemon().name("power off").start(this::powerOffBeforeReset);
    }

    /** A node that is reset during a shutdown of the cluster would boot again. The device stays armed in case this fails. */
    private void powerOffBeforeReset() {
        try {
            if (Files.exists(ShutdownUnits.MARKER)) {
                Systemctl.LOCAL.run(Systemctl.ANSWER_TIME, ShutdownUnits.cutPower());
            }
        } catch (IOException e) {
            journal.log(Level.NOTICE, "cannot power off before the reset: " + e.getMessage());
        }
    }

    private boolean serve(
            SignalReceiver signals,
            Epoll epoll,
            EventFd wake,
            WatchdogMuxServer clients,
            GuardLoop guard,
            WatchdogDevice device)
            throws IOException {
        boolean upgrades = false;
        boolean stops = false;
        long stopBegan = 0;
        long upgradeBegan = 0;
        while (true) {
            wake.drain();
            clients.serve();
            long pause = guard.step();
            Set<ProcessSignal> received = signals.drain();
            if (received.remove(ProcessSignal.HANGUP)) {
                journal.log(Level.INFO, "got SIGHUP - upgrading in place");
                upgrades = true;
                upgradeBegan = System.nanoTime();
            }
            if (!received.isEmpty() && !stops) {
                journal.log(Level.INFO, "got terminate request");
                stops = true;
                stopBegan = System.nanoTime();
            }
            if (stops) {
                boolean isRetired = guard.retire();
                if (isRetired || System.nanoTime() - stopBegan > RETIRE_TIME.toNanos()) {
                    return stop(clients, device, isRetired);
                }
            } else if (upgrades) {
                upgrades = !triesUpgrade(
                        clients, guard, device, System.nanoTime() - upgradeBegan > HANDOVER_TIME.toNanos());
            }
            epoll.await(TimeUnit.MILLISECONDS.toNanos(pause));
        }
    }

    private boolean stop(WatchdogMuxServer clients, WatchdogDevice device, boolean isRetired) throws IOException {
        Files.deleteIfExists(GuardFrames.SOCKET);
        // Somebody stops the guard while an LRM relies on it, or while a service has survived its kill. If the node
        // were then cut off, nothing would end its services before the takeover. The exit leaves the device armed,
        // which resets the node.
        if (!clients.stopListening() || !isRetired) {
            report(
                    Level.ERROR,
                    isRetired ? "exit watchdog-mux with active connections" : "exit watchdog-mux with services left");
            return false;
        }
        device.disarm();
        if (device.descriptor() >= 0) {
            history.released();
        }
        journal.log(Level.INFO, "clean exit");
        return true;
    }

    /** Replaces this process, which keeps the device open. Returns false if it is too early, and true if it has failed. */
    private boolean triesUpgrade(WatchdogMuxServer clients, GuardLoop guard, WatchdogDevice device, boolean isOverdue)
            throws IOException {
        try {
            if (isOverdue) {
                throw new IOException("too few guards grant the longer lease that the new program needs for its start");
            }
            // The successor would not know a client of this process, and would go on feeding the device after that
            // client has hung.
            if (!clients.isActive() && !guard.handOver()) {
                return false;
            }
            if (!clients.isActive() && clients.stopListening()) {
                InheritedDescriptors.keepOnly(device.descriptor());
                throw ProcessExec.exec(List.of(
                        System.getProperty("org.quorate.launcher"), "watchdog-mux", RESUME + device.descriptor()));
            }
            throw new IOException("a daemon has its watchdog open; stop the HA manager first");
        } catch (IOException e) {
            journal.log(Level.NOTICE, "the upgrade has failed, so this process goes on: " + e.getMessage());
            guard.cancelHandover();
            if (device.exists()) {
                clients.listen();
            }
            return true;
        }
    }

    private void report(Level level, String line) {
        journal.log(level, line);
        if (level == Level.ERROR) {
            history.feedingStopped(line);
            beginPowerOff();
        }
    }

    private void record(Guard.Event event, String text) {
        journal.log(event == Guard.Event.FEEDING_STOPPED ? Level.WARNING : Level.NOTICE, text);
        history.guardEvent(event, text);
        if (event == Guard.Event.FEEDING_STOPPED) {
            beginPowerOff();
        }
    }

    /**
     * Fencing is safe without this, which only prevents needless resets. The code is read before the device is armed,
     * because a disk that stalled in between would reset the node. An inherited device must be fed meanwhile.
     */
    private void lockMemory(boolean isArmed) {
        Consumer<String> onFailure = reason -> journal.log(Level.NOTICE, reason);
        try {
            MemoryLock.unlimit();
            MemoryLock.lockAll();
            if (isArmed) {
                // Unlike the thread of ResidentCode.lock, this one keeps the real-time priority, as all threads of the
                // guard must.
                Thread.ofPlatform().daemon().name("resident code").start(() -> ResidentCode.lockAndWait(onFailure));
            } else {
                ResidentCode.lockAndWait(onFailure);
            }
        } catch (PosixException e) {
            onFailure.accept("running without locked memory: " + e.getMessage());
        }
    }

    /** A warning or an error may be the last line before a reset, which the journal would otherwise lose. */
    private static void syncBeforeReset(Level level) {
        if (level.isShownAt(Level.WARNING)) {
            try {
                Subprocess.run(Subprocess.builder(List.of("journalctl", "--sync")), new byte[0], Duration.ofSeconds(5));
            } catch (IOException e) {
                System.out.println("<5>cannot write the journal to disk: " + e.getMessage());
            }
        }
    }
}
