package org.quorate.ha.daemons.mux;

import static org.quorate.host.WatchdogAvailability.ACTIVE_MARKER;
import static org.quorate.host.WatchdogAvailability.SOCKET;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.quorate.base.log.Level;
import org.quorate.ha.daemons.history.HaHistory;
import org.quorate.ha.daemons.linux.SystemHaClock;
import org.quorate.ha.daemons.log.JournalWriter;
import org.quorate.host.Subprocess;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.CpuScheduling;
import org.quorate.posix.process.MemoryLock;
import org.quorate.posix.process.UnixAccounts;

/** The process {@code quorate watchdog-mux}. However it ends, the device stays armed unless all clients have left cleanly. */
public final class WatchdogMuxMain {
    /** The text of {@code --help}. */
    public static final String USAGE = """
            Usage: quorate watchdog-mux
            The process of watchdog-mux.service: feeds /dev/watchdog as long as the HA manager is healthy. It has no options.
            If there is no device, it loads the kernel module that the variable WATCHDOG_MODULE names, or softdog.
            """;

    private final JournalWriter journal = new JournalWriter(System.out, WatchdogMuxMain::syncBeforeReset);

    private final HaHistory history =
            HaHistory.start(HaHistory.DIRECTORY, HaHistory.Writer.MULTIPLEXER, line -> journal.log(Level.NOTICE, line));

    private WatchdogMuxMain() {}

    public static void main(String[] arguments) {
        if (arguments.length > 0) {
            boolean isHelp = List.of("-h", "--help").contains(arguments[0]);
            (isHelp ? System.out : System.err).print(USAGE);
            System.exit(isHelp ? 0 : 64);
        }
        if (UnixAccounts.effectiveUser() != 0) {
            System.err.println("please run as root");
            System.exit(1);
        }
        Runtime.getRuntime().halt(new WatchdogMuxMain().run() ? 0 : 1);
    }

    private boolean run() {
        try (journal;
                history) {
            try {
                return serve();
            } catch (IOException e) {
                journal.log(Level.ERROR, String.valueOf(e.getMessage()));
                return false;
            }
        }
    }

    private boolean serve() throws IOException {
        if (Files.exists(ACTIVE_MARKER)) {
            throw new IOException("watchdog active - unable to restart watchdog-mux");
        }
        // The handlers come first, so that no signal ends the process between arming and serving.
        try (SignalReceiver signals = new SignalReceiver(
                        EnumSet.of(ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT, ProcessSignal.HANGUP));
                WatchdogMuxServer server = listen(LinuxWatchdogDevice.arm(journal::log))) {
            history.armed();
            server.wakeOn(signals.fd());
            protectFromLoad();
            SystemdNotify.fromEnvironment().ready();
            while (true) {
                server.serve();
                server.await();
                Set<ProcessSignal> received = signals.drain();
                if (received.remove(ProcessSignal.HANGUP)) {
                    journal.log(Level.INFO, "got SIGHUP - ignored");
                }
                if (!received.isEmpty()) {
                    journal.log(Level.INFO, "got terminate request");
                    boolean isDisarmed = server.stop();
                    if (isDisarmed) {
                        history.released();
                    }
                    return isDisarmed;
                }
            }
        }
    }

    private WatchdogMuxServer listen(WatchdogDevice device) throws IOException {
        try {
            return new WatchdogMuxServer(
                    SOCKET, ACTIVE_MARKER, device, new SystemHaClock()::monotonicMillis, this::report);
        } catch (IOException e) {
            device.disarm();
            throw new IOException("cannot listen on " + SOCKET + ": " + e.getMessage(), e);
        }
    }

    private void report(Level level, String line) {
        journal.log(level, line);
        if (level == Level.ERROR) {
            history.feedingStopped(line);
        }
    }

    /** Fencing is safe without either measure. They only prevent needless resets of a busy machine. */
    private void protectFromLoad() {
        try {
            MemoryLock.unlimit();
            MemoryLock.lockAll();
        } catch (PosixException e) {
            journal.log(Level.NOTICE, "running without locked memory: " + e.getMessage());
        }
        try {
            CpuScheduling.roundRobin(CpuScheduling.maxRoundRobinPriority());
        } catch (PosixException e) {
            journal.log(Level.NOTICE, "running without real-time priority: " + e.getMessage());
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
