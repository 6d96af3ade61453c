package org.quorate.daemon;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.Transport;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ConfigurationTestMode;
import org.quorate.config.reading.IneffectiveSettingWarnings;
import org.quorate.config.reading.RunningConfiguration;
import org.quorate.daemon.log.LogSinks;
import org.quorate.daemon.log.LogTimestamps;
import org.quorate.engine.Node;
import org.quorate.engine.recording.RecordingHostEnvironment;
import org.quorate.host.DiskStallDetector;
import org.quorate.host.LocalHostEnvironment;
import org.quorate.host.ServiceProblem;
import org.quorate.host.ServiceProblemFile;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.file.PidLockFile;
import org.quorate.posix.local.Syslog;
import org.quorate.posix.process.Daemonizer;
import org.quorate.runtime.host.LastRingFile;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.StateDirectory;
import org.quorate.runtime.host.TimeLimitedHostEnvironment;

/**
 * The main class of the cluster daemon. It parses the command line, runs the startup sequence and determines the exit
 * status (spec 50 §2, §22).
 */
public final class Daemon {
    private static final String IDENT = "corosync";
    /** The system property that holds the descriptor of the real standard output. */
    static final String STANDARD_OUTPUT = "org.quorate.stdout";

    private final DaemonOptions options;
    private final LocalHostEnvironment machine;
    private final TimeLimitedHostEnvironment limiter;
    private final LogSinks log;
    private final ProcessPrivileges privileges;
    private final CohostedService cohostedService;
    private final ServiceProblemFile problems = ServiceProblemFile.ofUnit(IDENT);

    private Daemon(DaemonOptions options, CohostedService cohostedService) {
        this.options = options;
        this.cohostedService = cohostedService;
        this.machine = new LocalHostEnvironment(options.stateDirectory(), options.localName());
        this.log = new LogSinks(
                ZoneId.systemDefault(),
                ProcessHandle.current().pid(),
                machine.hostName(),
                // With -t, the configuration test prints its own lines to stderr.
                options.testOnly() ? OutputStream.nullOutputStream() : new FileOutputStream(FileDescriptor.err),
                syslog());
        this.limiter = new TimeLimitedHostEnvironment(machine);
        this.privileges = new ProcessPrivileges(log);
    }

    private static @Nullable Syslog syslog() {
        try {
            return new Syslog(IDENT);
        } catch (PosixException e) {
            return null;
        }
    }

    public static void main(String[] arguments) {
        takeStandardOutput();
        System.exit(run(List.of(arguments), CohostedService.NONE));
    }

    /**
     * Restores standard output. The launcher passes it in another descriptor, because the JVM would print a note about
     * its compiler directives there.
     */
    public static void takeStandardOutput() {
        String descriptor = System.getProperty(STANDARD_OUTPUT);
        if (descriptor == null) {
            return;
        }
        try {
            Daemonizer.standardOutput(Integer.parseInt(descriptor));
        } catch (PosixException | NumberFormatException e) {
            System.err.println(
                    "cannot restore standard output: " + STANDARD_OUTPUT + "=" + descriptor + ": " + e.getMessage());
        }
    }

    /**
     * Runs the daemon until it exits.
     *
     * @param arguments the command line, without the command's name
     * @param cohostedService runs in the process for as long as the ring does
     * @return the exit status of the process
     */
    public static int run(List<String> arguments, CohostedService cohostedService) {
        if (arguments.contains("-h") || arguments.contains("--help")) {
            System.out.print(DaemonOptions.USAGE);
            return ExitStatus.NORMAL;
        }
        DaemonOptions options;
        try {
            options = DaemonOptions.parse(arguments);
        } catch (DaemonOptions.UsageException e) {
            System.err.println(e.getMessage());
            System.err.print(DaemonOptions.USAGE);
            ServiceProblemFile.ofUnit(IDENT)
                    .publishBeforeExit(ServiceProblem.BAD_ARGUMENTS, String.valueOf(e.getMessage()));
            return ExitStatus.USAGE;
        }
        if (options.showVersion()) {
            System.out.print(DaemonVersion.TEXT);
            return ExitStatus.NORMAL;
        }
        Daemon daemon = new Daemon(options, cohostedService);
        try {
            return options.testOnly() ? daemon.test() : daemon.start();
        } finally {
            daemon.limiter.close();
            daemon.log.close();
        }
    }

    /** Prints what a start would log, and returns the status with which it would exit. */
    private int test() {
        LocalDateTime now = LocalDateTime.now(ZoneId.systemDefault());
        ConfigurationResult result = ConfigurationReader.read(options.configurationFile(), machine);
        DaemonStartupPrediction prospect = DaemonStartupPrediction.of(result);
        ConfigurationTestMode.Outcome outcome = ConfigurationTestMode.of(
                result, prospect.notices(), prospect.failure(), timestamp -> LogTimestamps.of(timestamp, now));
        System.err.print(outcome.stderr());
        // to_stderr only applies to the daemon's log. A user who tests a file always sees the warnings and errors here.
        outcome.logged().stream()
                .filter(notice -> notice.level().isShownAt(Level.WARNING))
                .map(ConfigurationNotice::text)
                .filter(text -> !outcome.stderr().contains(text))
                .forEach(System.err::println);
        switch (result) {
            case ConfigurationResult.Accepted accepted ->
                log.apply(accepted.configuration().logging());
            case ConfigurationResult.Refused refused when refused.stage().isLogged() -> log.apply(refused.logging());
            case ConfigurationResult.Refused refused -> log.plainToSyslog(Level.ERROR, refused.text());
        }
        logNotices(outcome.logged());
        return outcome.exitStatus();
    }

    private int start() {
        // A failure of the running node is only logged, and an earlier problem must not be taken for its reason.
        problems.clear();
        RecordingHostEnvironment recorded = new RecordingHostEnvironment(limiter, options.configurationFile());
        return switch (ConfigurationReader.read(options.configurationFile(), recorded)) {
            case ConfigurationResult.Refused refused -> refuse(refused);
            case ConfigurationResult.Accepted accepted -> {
                ConfigurationError unsupported =
                        Node.unsupported(accepted.configuration().cluster());
                if (unsupported != null) {
                    yield refuseUnsupported(accepted, unsupported.text());
                }
                yield options.foreground() ? runInForeground(accepted, recorded) : startInBackground(accepted);
            }
        };
    }

    private int refuse(ConfigurationResult.Refused refused) {
        problems.publishBeforeExit(ServiceProblem.BAD_CONFIGURATION, refused.text());
        if (!refused.stage().isLogged()) {
            System.err.println(refused.text());
            log.plainToSyslog(Level.ERROR, refused.text());
            return refused.stage().exitStatus();
        }
        log.apply(refused.logging());
        logStart();
        logNotices(refused.notices());
        main(Level.ERROR, "%s", refused.text());
        main(Level.ERROR, "%s", refused.stage().exitLine());
        return refused.stage().exitStatus();
    }

    private int refuseUnsupported(ConfigurationResult.Accepted accepted, String reason) {
        log.apply(accepted.configuration().logging());
        logStart();
        logNotices(accepted.notices());
        fatal(ServiceProblem.BAD_CONFIGURATION, "%s", reason);
        return fail(ExitStatus.CONFIGURATION, "Daemon.refuseUnsupported");
    }

    /** Starts the same program again in the foreground of a new session, because a JVM cannot fork. */
    private int startInBackground(ConfigurationResult.Accepted accepted) {
        if (!ProcessPrivileges.isPriorityValid(accepted.configuration().system())) {
            log.apply(accepted.configuration().logging());
            return failPriority(accepted.configuration());
        }
        try {
            List<String> command = BackgroundRelaunch.commandOfThisProcess();
            new ProcessBuilder(command)
                    .redirectInput(ProcessBuilder.Redirect.from(BackgroundRelaunch.NULL_DEVICE))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return ExitStatus.NORMAL;
        } catch (IOException e) {
            log.apply(accepted.configuration().logging());
            main(Level.ERROR, "Cannot start in the background: %s", String.valueOf(e.getMessage()));
            return fail(ExitStatus.FORK, "Daemon.startInBackground");
        }
    }

    private int runInForeground(ConfigurationResult.Accepted accepted, RecordingHostEnvironment recorded) {
        RunningConfiguration configuration = accepted.configuration();
        if (options.detached()) {
            try {
                Daemonizer.start();
            } catch (PosixException e) {
                // The process already leads a session, which is just as good.
            }
        }
        log.apply(configuration.logging());
        logStart();
        if (!ProcessPrivileges.isPriorityValid(configuration.system())) {
            return failPriority(configuration);
        }
        try (CohostedServiceThread beside = new CohostedServiceThread(cohostedService, log)) {
            privileges.acquire(configuration.system());
            logNotices(accepted.notices());
            logNotices(IneffectiveSettingWarnings.of(accepted.map(), configuration.cluster()));
            return runAlone(accepted, recorded, beside);
        }
    }

    private int runAlone(
            ConfigurationResult.Accepted accepted, RecordingHostEnvironment recorded, CohostedServiceThread beside) {
        return switch (PidLockFile.acquire(Path.of(options.pidFile()))) {
            case PidLockFile.Outcome.Acquired acquired -> runLocked(accepted, recorded, acquired.lock(), beside);
            case PidLockFile.Outcome.AlreadyRunning _ -> {
                fatal(ServiceProblem.ALREADY_RUNNING, "Another Corosync instance is already running.");
                yield fail(ExitStatus.ALREADY_RUNNING, "Daemon.runAlone");
            }
            case PidLockFile.Outcome.Failed failed -> {
                fatal(ServiceProblem.CANNOT_WRITE, "%s", lockFailure(failed));
                yield fail(ExitStatus.LOCK_FILE, "Daemon.runAlone");
            }
        };
    }

    private static String lockFailure(PidLockFile.Outcome.Failed failed) {
        String error = Errno.text(failed.errno());
        return switch (failed.step()) {
            case CREATE -> "Corosync Executive couldn't create lock file.";
            case LOCK -> "Corosync Executive couldn't acquire lock. Error was " + error;
            case TRUNCATE -> "Corosync Executive couldn't truncate lock file. Error was " + error;
            case WRITE_PID -> "Corosync Executive couldn't write pid to lock file. Error was " + error;
        };
    }

    private int runLocked(
            ConfigurationResult.Accepted accepted,
            RecordingHostEnvironment recorded,
            PidLockFile lock,
            CohostedServiceThread beside) {
        RunningConfiguration configuration = accepted.configuration();
        String directory =
                options.stateDirectory() == null ? configuration.system().stateDirectory() : options.stateDirectory();
        StateDirectory state =
                new StateDirectory(Path.of(directory), configuration.cluster().localNodeId());
        DiskStallDetector disks = DiskStallDetector.start(
                problems, (data, level, text) -> log.log(data, LogSubsystem.MAIN, level, "%s", text));
        log.keepHistory(state.path(), disks);
        log.remember(
                EventData.of(EventCode.STARTED), "Corosync Cluster Engine " + DaemonVersion.COROSYNC + " starting up");
        // Also with fast_failover: no, because a reload can turn it on. The transport cannot change.
        ExitWatcher exitWatcher = configuration.cluster().transport() == Transport.KNET
                ? ExitWatcher.start(Path.of(options.pidFile()), log)
                : null;
        int status;
        try (disks;
                SignalReceiver signals = new SignalReceiver(EnumSet.of(
                        ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT, ProcessSignal.HANGUP, ProcessSignal.USER_2));
                NodeStateWriter writer = openState(state, disks.watch(state.path()));
                RunningNode node = RunningNode.create(
                        options,
                        accepted,
                        recorded,
                        limiter,
                        writer,
                        log,
                        signals,
                        exitWatcher,
                        privileges::completeAfterStart)) {
            beside.begin();
            status = node.run();
            if (status != ExitStatus.NORMAL) {
                // The pid file is left behind, as it is by a killed node. It is harmless without its lock.
                return fail(status == 255 ? -1 : status, node.exitPlace(), status);
            }
        } catch (RingIdFileException e) {
            fatal(
                    ServiceProblem.CANNOT_WRITE,
                    "Couldn't create ringid file '%s': %s",
                    state.ringIdFile().toString(),
                    String.valueOf(e.getMessage()));
            return fail(ExitStatus.RING_ID, "Daemon.runLocked");
        } catch (IOException e) {
            fatal(ServiceProblem.FAILED, "Can't initialize TOTEM layer: %s", String.valueOf(e.getMessage()));
            return fail(ExitStatus.FATAL, "Daemon.runLocked");
        } finally {
            if (exitWatcher != null) {
                exitWatcher.closeIfWithdrawn();
            }
        }
        beside.close();
        try {
            lock.close();
        } catch (IOException e) {
            main(Level.WARNING, "The pid file cannot be removed: %s", String.valueOf(e.getMessage()));
        }
        main(EventCode.STOPPED, Level.NOTICE, "Corosync Cluster Engine exiting normally");
        return status;
    }

    private NodeStateWriter openState(StateDirectory state, DiskStallDetector.Watch watch) throws RingIdFileException {
        try {
            return new NodeStateWriter(state, openLastRing(state), log, write -> {
                watch.begin();
                try {
                    write.run();
                } finally {
                    watch.end();
                }
            });
        } catch (IOException e) {
            throw new RingIdFileException(e);
        }
    }

    private LastRingFile openLastRing(StateDirectory state) {
        Path file = Path.of(options.pidFile() + ".ring");
        try {
            return LastRingFile.open(file, state);
        } catch (IOException e) {
            main(
                    Level.NOTICE,
                    "Ring ids will be skipped after a crash, because %s cannot be used: %s",
                    file,
                    e.toString());
            return LastRingFile.none();
        }
    }

    private int failPriority(RunningConfiguration configuration) {
        fatal(
                ServiceProblem.BAD_CONFIGURATION,
                "%s",
                DaemonStartupPrediction.invalidPriority(configuration.system().priority()));
        return fail(ExitStatus.CONFIGURATION, "Daemon.failPriority");
    }

    /** Logs why the daemon cannot start, and publishes it for the doctor. */
    @SuppressWarnings("AnnotateFormatMethod")
    private void fatal(String code, String template, Object... arguments) {
        main(Level.ERROR, template, arguments);
        problems.publishBeforeExit(code, template.formatted(arguments));
    }

    private int fail(int status, String where) {
        return fail(status, where, status);
    }

    private int fail(int shownStatus, String where, int status) {
        main(
                EventCode.FAILED,
                Level.ERROR,
                "Corosync Cluster Engine exiting with status %d at %s.",
                shownStatus,
                where);
        return status;
    }

    private void logStart() {
        main(EventCode.STARTED, Level.NOTICE, "Corosync Cluster Engine %s starting up", DaemonVersion.COROSYNC);
        main(Level.INFO, "Corosync built-in features: %s", DaemonVersion.FEATURES);
    }

    private void logNotices(List<ConfigurationNotice> notices) {
        for (ConfigurationNotice notice : notices) {
            log.log(notice.subsystem(), notice.level(), "%s", notice.text());
        }
    }

    private void main(EventCode code, Level level, String template, Object... arguments) {
        log.log(EventData.of(code), LogSubsystem.MAIN, level, template, arguments);
    }

    private void main(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.MAIN, level, template, arguments);
    }
}
