package org.quorate.ha.daemons;

import static org.quorate.host.StandardPaths.ETC_PVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.HaTimes;
import org.quorate.ha.daemons.containment.ForeignWork;
import org.quorate.ha.daemons.guest.GuestDriver;
import org.quorate.ha.daemons.guest.ProxmoxPerl;
import org.quorate.ha.daemons.history.HaHistory;
import org.quorate.ha.daemons.linux.DeadMappingCleaner;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.daemons.linux.LinuxMachine;
import org.quorate.ha.daemons.linux.LinuxMountPoint;
import org.quorate.ha.daemons.linux.Pve2StatusService;
import org.quorate.ha.daemons.linux.PveClusterView;
import org.quorate.ha.daemons.linux.SocketGuardLink;
import org.quorate.ha.daemons.linux.SocketWatchdog;
import org.quorate.ha.daemons.linux.SystemHaClock;
import org.quorate.ha.daemons.linux.ThreadWorkers;
import org.quorate.ha.daemons.log.DaemonLog;
import org.quorate.ha.daemons.log.FencingNotifier;
import org.quorate.ha.daemons.log.JournalWriter;
import org.quorate.ha.daemons.systemd.ManagerJobs;
import org.quorate.ha.daemons.systemd.SystemTransition;
import org.quorate.ha.daemons.systemd.SystemdDriver;
import org.quorate.ha.daemons.systemd.WaitingStarts;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.store.PveLocks;
import org.quorate.ha.store.PveMount;
import org.quorate.ha.store.PveStore;
import org.quorate.host.BlockedUnits;
import org.quorate.host.HaAutostart;
import org.quorate.host.HeapShrinker;
import org.quorate.host.HostName;
import org.quorate.host.WatchdogAvailability;
import org.quorate.host.systemd.ShutdownUnits;
import org.quorate.host.systemd.Systemctl;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.local.SystemdNotify;

/** The process {@code quorate ha}: the CRM and the LRM of this machine. */
public final class HaMain {
    /** The text of {@code --help}. */
    public static final String USAGE = """
            Usage: quorate ha
            The process of quorate-ha.service: the cluster resource manager (CRM) and the local resource manager (LRM). It has no
            options, and starts by itself when the first resource is added with 'ha-manager add'.
            """;

    /** The unit's RuntimeDirectory=, which systemd deletes when this process ends. */
    private static final Path RUN = Path.of("/run/quorate-ha");

    /** The package creates this file before it stops the manager for good. */
    private static final Path LEAVING = RUN.resolve("leaving");

    /** The package creates this file before it stops the manager for an upgrade. */
    private static final Path UPGRADING = Path.of("/run/quorate/ha-paused");

    private final JournalWriter journal = new JournalWriter(System.out, _ -> {});
    private final LinuxMountPoint mountPoint = new LinuxMountPoint(ETC_PVE);
    private final PveMount files = new PveMount(mountPoint);
    private final HaClock clock = new SystemHaClock();
    private final HeapShrinker heap = HeapShrinker.forIdleService();

    private final Machine machine = new LinuxMachine(line -> journal.log(Level.WARNING, line));
    private volatile boolean isMachineGoingDown;

    private HaMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // Only quorate-shutdown@.service passes this, after it has created the marker.
        if (List.of(arguments).equals(List.of("--shutdown")) && Files.exists(ShutdownUnits.MARKER)) {
            System.exit(new HaMain().shutDownNode() ? 0 : 1);
        }
        if (arguments.length > 0) {
            boolean isHelp = List.of("-h", "--help").contains(arguments[0]);
            (isHelp ? System.out : System.err).print(USAGE);
            System.exit(isHelp ? 0 : 64);
        }
        // Only systemd ensures that there is one manager, and that no permit outlives it.
        if (!RUN.toString().equals(System.getenv("RUNTIME_DIRECTORY"))) {
            System.err.println("quorate: the HA manager runs only as a unit; use 'systemctl start quorate-ha'");
            System.exit(1);
        }
        System.exit(new HaMain().run() ? 0 : 1);
    }

    private boolean run() throws InterruptedException {
        try (journal;
                HaHistory history = HaHistory.start(
                        HaHistory.DIRECTORY, HaHistory.Writer.MANAGER, line -> journal.log(Level.WARNING, line))) {
            try {
                return serve(daemon(HostName.shortName(), history));
            } catch (IOException e) {
                journal.log(Level.ERROR, "ERROR: " + e.getMessage());
                return false;
            }
        }
    }

    private boolean shutDownNode() {
        try (journal) {
            try {
                String node = HostName.shortName();
                ProxmoxPerl perl = new ProxmoxPerl(ProxmoxPerl.MODULES);
                HaLog log = new DaemonLog("shutdown", journal, notifier(perl));
                HaEnvironment environment = environment(node, log);
                GuestDriver guests = new GuestDriver(node, files, perl, environment.view()::version, log::info);
                new NodeShutdown(environment, files, guests, new ThreadWorkers(log), Systemctl.LOCAL).run();
                return true;
            } catch (IOException e) {
                journal.log(Level.ERROR, "ERROR: " + e.getMessage());
                return false;
            }
        }
    }

    private boolean serve(HaDaemon daemon) throws IOException, InterruptedException {
        SignalReceiver signals =
                new SignalReceiver(EnumSet.of(ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT, ProcessSignal.HANGUP));
        Thread.ofPlatform().daemon().name("signals").start(() -> {
            awaitRequestToEnd(signals);
            daemon.requestExit(exitReason());
            releaseWaitingStarts();
        });
        Thread.ofPlatform().daemon().name("heap").start(this::shrinkHeap);
        DeadMappingCleaner.start(line -> journal.log(Level.WARNING, line));
        SystemdNotify.fromEnvironment().ready();
        HaDaemon.Outcome outcome = daemon.run(this::isNeeded);
        if (outcome == HaDaemon.Outcome.IDLE) {
            journal.log(Level.INFO, "the cluster has no HA resources, so the manager exits until one is added");
        }
        // A soft reboot keeps /run, and the file would keep the manager from starting again.
        if (outcome == HaDaemon.Outcome.IDLE || isMachineGoingDown) {
            Files.deleteIfExists(HaAutostart.STARTED_MARKER);
        }
        return outcome != HaDaemon.Outcome.FAILED;
    }

    private FencingNotifier notifier(ProxmoxPerl perl) {
        return new FencingNotifier(
                perl,
                files,
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("notifications").factory()),
                journal::log);
    }

    private HaDaemon daemon(String node, HaHistory history) {
        ProxmoxPerl perl = new ProxmoxPerl(ProxmoxPerl.MODULES);
        FencingNotifier notifier = notifier(perl);
        HaLog crmLog = history.recordingCrm(new DaemonLog("crm", journal, notifier));
        HaLog lrmLog = history.recordingLrm(new DaemonLog("lrm", journal, notifier));
        HaEnvironment lrm = environment(node, lrmLog);
        return HaDaemon.of(
                environment(node, crmLog),
                lrm,
                NodeResourceDriver.of(
                        new SystemdDriver(ForeignWork.LOCAL),
                        new GuestDriver(node, files, perl, lrm.view()::version, lrmLog::info),
                        lrmLog::warn));
    }

    private HaEnvironment environment(String node, HaLog log) {
        ClusterView view = new PveClusterView(node, files, mountPoint::isQuorate, null, new Pve2StatusService());
        return new HaEnvironment(
                HaPolicy.SAFE,
                view,
                new PveStore(files, view::guestHomes, clock, log::warn),
                new PveLocks(files, clock, log),
                new SocketWatchdog(WatchdogAvailability.SOCKET),
                clock,
                log,
                RandomSource.seeded(new SecureRandom().nextLong()),
                new SocketGuardLink(GuardFrames.SOCKET, log::warn),
                machine);
    }

    private void shrinkHeap() {
        while (true) {
            clock.sleep(HaTimes.IDLE_ROUND);
            heap.tick(0);
        }
    }

    /** Without quorum the files may be out of date, so the manager stays. */
    private boolean isNeeded() {
        try {
            return HaAutostart.isNeeded(ETC_PVE, BlockedUnits.UNIT_DIRECTORY) || !mountPoint.isQuorate();
        } catch (IOException unknown) {
            return true;
        }
    }

    private void awaitRequestToEnd(SignalReceiver signals) {
        try {
            while (true) {
                Poll.await(signals.fd(), Epoll.IN, -1);
                Set<ProcessSignal> received = signals.drain();
                if (received.contains(ProcessSignal.TERMINATE) || received.contains(ProcessSignal.INTERRUPT)) {
                    journal.log(
                            Level.INFO,
                            "received signal " + (received.contains(ProcessSignal.TERMINATE) ? "TERM" : "INT"));
                    return;
                }
            }
        } catch (PosixException e) {
            journal.log(Level.ERROR, "cannot wait for signals, so the manager ends: " + e.getMessage());
        }
    }

    /** Runs until the process ends, because corosync or pmxcfs can go down at any time before that. */
    private void releaseWaitingStarts() {
        while (true) {
            try {
                WaitingStarts.release(Systemctl.LOCAL)
                        .forEach(unit ->
                                journal.log(Level.INFO, "starting " + unit + ", which the manager needs to end"));
            } catch (IOException e) {
                journal.log(Level.WARNING, "cannot check whether a start waits for the manager - " + e.getMessage());
            }
            clock.sleep(HaTimes.IDLE_ROUND);
        }
    }

    private ExitReason exitReason() {
        if (Files.exists(LEAVING)) {
            return ExitReason.SHUTDOWN;
        }
        try {
            SystemTransition transition = SystemTransition.query(Systemctl.LOCAL);
            isMachineGoingDown = transition != SystemTransition.NONE;
            return switch (transition) {
                case NONE -> ManagerJobs.exitReason(Systemctl.LOCAL, Files.exists(UPGRADING));
                case SHUTDOWN -> ExitReason.SHUTDOWN;
                case REBOOT -> ExitReason.REBOOT;
            };
        } catch (IOException e) {
            journal.log(Level.WARNING, "assuming that the node stays up, because " + e.getMessage());
            return ExitReason.RESTART;
        }
    }
}
