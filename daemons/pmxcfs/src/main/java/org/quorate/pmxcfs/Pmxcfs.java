package org.quorate.pmxcfs;

import java.io.IOException;
import java.io.PrintStream;
import java.util.EnumSet;
import java.util.List;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.host.HeapShrinker;
import org.quorate.host.ServiceProblem;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.process.BackgroundStart;
import org.quorate.posix.process.Daemonizer;

/**
 * The cluster file system's daemon: from the command line to its exit status (spec 60 §1).
 *
 * <p>A JVM cannot fork. To go into the background, this process starts itself again with {@code --detached} and waits for that process's
 * standard output to close. It then holds {@link #READY}, or the exit status of a start that has failed.
 */
public final class Pmxcfs {
    /**
     * The output of {@code --help}: pmxcfs's text, which is all that {@code -h} prints, followed by the options that
     * pmxcfs lacks.
     */
    public static final String HELP = PmxcfsOptions.HELP + """
            Options of Quorate:
              --mount DIR, --no-mount   Mount point (default /etc/pve), or do not mount
              --state-dir DIR           Database and write-ahead log (default /var/lib/pve-cluster)
              --majority-writes         Write only if pmxcfs runs on nodes with a majority of votes
              --database-lag SECONDS    How long config.db may lag behind (default 60)
              --run-dir DIR             Restart flag and control socket (default /run/pve-cluster)
              --pid-file FILE           PID file (default /var/run/pve-cluster.pid)
              --corosync-conf FILE      Local corosync.conf (default /etc/corosync/corosync.conf)
              --node-name NAME          Node name (default: the host name)
              --node-ip ADDRESS         Node address (default: what the node name resolves to)
              --client-sockets DIR      corosync's socket directory, if it was started with this option
              --group NAME              Group of all files (default www-data)
              --rrd-dir DIR             Directory of the RRD files (default /var/lib/rrdcached/db)
              --rrdcached SOCKET        Socket of rrdcached (default /var/run/rrdcached.sock)
              --no-rrd                  Do not write RRD files
              --ipc-name NAME           Name of the status service (default pve2)

            """;

    private static final int NORMAL = 0;
    private static final int FAILED = 255;
    private static final int LOOK_EVERY_MILLIS = 1000;
    /**
     * The word that the parent process receives when the file system is mounted. In pmxcfs the parent receives a single
     * byte.
     */
    static final String READY = "ready";

    private final PmxcfsOptions options;
    private final PmxcfsLogger log;
    private boolean ready;

    private Pmxcfs(PmxcfsOptions options, PmxcfsLogger log) {
        this.options = options;
        this.log = log;
    }

    public static void main(String[] arguments) {
        // No logging backend is installed for libraries, and this suppresses SLF4J's warning about that.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    /**
     * Runs the daemon until it exits.
     *
     * @param arguments as on the command line, without the command's name
     * @return the exit status of the process
     */
    static int run(List<String> arguments, PrintStream out, PrintStream errors) {
        PmxcfsOptions options;
        try {
            options = PmxcfsOptions.parse(arguments);
        } catch (PmxcfsOptions.UsageException e) {
            PmxcfsLogger log = new PmxcfsLogger(false, errors);
            log.log(Domain.MAIN, Level.CRIT, String.valueOf(e.getMessage()));
            log.problems().publishBeforeExit(ServiceProblem.BAD_ARGUMENTS, String.valueOf(e.getMessage()));
            if (arguments.contains(PmxcfsOptions.DETACHED)) {
                out.print(e.exitStatus());
            }
            return e.exitStatus();
        }
        if (options.help()) {
            out.print(arguments.contains("--help") ? HELP : PmxcfsOptions.HELP);
            return NORMAL;
        }
        if (!options.foreground() && !options.detached()) {
            return startInBackground(errors);
        }
        Pmxcfs process = new Pmxcfs(options, new PmxcfsLogger(options.debug(), errors));
        Thread.setDefaultUncaughtExceptionHandler(process.log::threadFailed);
        int status;
        try (var _ = process.log.openEventLog(options.stateDirectory())) {
            status = process.runHere(out);
        }
        if (options.detached() && !process.ready) {
            out.print(status);
        }
        return status;
    }

    /** Returns when the file system is mounted, or with the exit status of the process that could not mount it. */
    private static int startInBackground(PrintStream errors) {
        try {
            String report = BackgroundStart.run(List.of(), List.of(PmxcfsOptions.DETACHED));
            // JVM options of the operator, such as -Xlog:gc, may print in front of the report.
            String last = report.substring(report.lastIndexOf('\n') + 1);
            if (last.equals(READY)) {
                return NORMAL;
            }
            if (last.matches("[0-9]{1,3}")) {
                return Integer.parseInt(last);
            }
            errors.println("quorate: pmxcfs exited before it was ready");
        } catch (IOException e) {
            errors.println("quorate: cannot start pmxcfs in the background: " + e.getMessage());
        }
        return FAILED;
    }

    private int runHere(PrintStream out) {
        try {
            int status = runLocked(out);
            if (status == NORMAL) {
                log.problems().clear();
                log.problems().flush();
            }
            log.log(Domain.MAIN, Level.NOTICE, "exit proxmox configuration filesystem (%d)".formatted(status));
            return status;
        } catch (PmxcfsStartException failure) {
            log.log(EventData.of(EventCode.FAILED), Domain.MAIN, Level.CRIT, String.valueOf(failure.getMessage()));
            log.problems().publishBeforeExit(failure.code(), failure.problem());
        } catch (RuntimeException | Error broken) {
            log.problems().publishBeforeExit(ServiceProblem.INTERNAL_ERROR, "internal error: " + broken);
            throw broken;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        log.log(Domain.MAIN, Level.NOTICE, "exit proxmox configuration filesystem (-1)");
        return FAILED;
    }

    private int runLocked(PrintStream out) throws PmxcfsStartException, InterruptedException {
        try (SignalReceiver signals = signals()) {
            PmxcfsLifecycle started = PmxcfsLifecycle.start(options, HeapShrinker.forFileSystem(), log);
            int status;
            try (started) {
                log.problems().started();
                if (!options.foreground()) {
                    goToBackground(out);
                } else {
                    started.notifySystemd();
                }
                status = awaitEnd(started, signals);
            }
            // Proxmox's pmxcfs may take over only a complete database, and on a full disk the log message can be lost.
            return started.hasClosedDatabase() ? status : FAILED;
        }
    }

    /** Waits for a signal, an external unmount or a failure, and returns the exit status. */
    private static int awaitEnd(PmxcfsLifecycle started, SignalReceiver signals) throws PmxcfsStartException {
        try {
            while (true) {
                int _ = Poll.await(signals.fd(), Epoll.IN, LOOK_EVERY_MILLIS);
                if (!signals.drain().isEmpty()) {
                    return NORMAL;
                }
                switch (started.state()) {
                    case RUNNING -> {}
                    case UNMOUNTED -> {
                        return NORMAL;
                    }
                    case BROKEN -> {
                        return FAILED;
                    }
                }
            }
        } catch (PosixException e) {
            throw new PmxcfsStartException("cannot wait for signals: " + e.getMessage(), e);
        }
    }

    /** Takes over the termination signals, so that from now on they shut the file system down cleanly. */
    private static SignalReceiver signals() throws PmxcfsStartException {
        try {
            return new SignalReceiver(
                    EnumSet.of(ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT, ProcessSignal.HANGUP));
        } catch (PosixException e) {
            throw new PmxcfsStartException("cannot watch signals: " + e.getMessage(), e);
        }
    }

    private void goToBackground(PrintStream out) throws PmxcfsStartException {
        out.print(READY);
        out.flush();
        ready = true;
        log.endStandardError();
        try {
            Daemonizer.start();
        } catch (PosixException e) {
            // The process already leads a session, which is just as good.
        }
        try {
            Daemonizer.redirectStandardStreams();
        } catch (PosixException e) {
            throw new PmxcfsStartException("failed to daemonize program - " + e.getMessage(), e);
        }
    }
}
