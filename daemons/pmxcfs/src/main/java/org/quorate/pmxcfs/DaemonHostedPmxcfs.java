package org.quorate.pmxcfs;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.host.HeapShrinker;

/**
 * Runs the cluster file system inside the process that runs corosync. If the file system fails, only it stops and the
 * process continues. It does not handle the process's signals.
 */
public final class DaemonHostedPmxcfs {
    private static final String WITHOUT =
            "corosync continues without the cluster file system; restart the daemon to start it again";

    private final PmxcfsOptions options;
    private final PmxcfsLogger log;

    private DaemonHostedPmxcfs(PmxcfsOptions options, PrintStream errors) {
        this.options = options;
        this.log = new PmxcfsLogger(options.debug(), errors);
    }

    /**
     * Creates a file system that is not running yet.
     *
     * @param words the arguments, as on the command line of a separate process
     * @param errors receives the log, in addition to the system log
     * @throws IllegalArgumentException if an argument is invalid or applies only to a separate process; the message
     *     says which and why
     */
    public static DaemonHostedPmxcfs of(List<String> words, PrintStream errors) {
        try {
            PmxcfsOptions options = PmxcfsOptions.parse(words);
            if (options.foreground() || options.detached() || options.help()) {
                throw new IllegalArgumentException(
                        "--foreground, --detached and --help apply only to a separate pmxcfs process");
            }
            return new DaemonHostedPmxcfs(options, errors);
        } catch (PmxcfsOptions.UsageException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns whether a command-line option of the file system takes no value. */
    public static boolean isSwitch(String option) {
        return PmxcfsOptions.SWITCHES.contains(option);
    }

    /** Runs until {@code end} is counted down or the file system fails. A failure is logged with its reason. */
    public void run(CountDownLatch end) throws InterruptedException {
        try (var _ = log.openEventLog(options.stateDirectory())) {
            serve(end);
        }
    }

    private void serve(CountDownLatch end) throws InterruptedException {
        // A full collection of a large tree would hold up the token for hundreds of milliseconds.
        try (PmxcfsLifecycle started = PmxcfsLifecycle.start(options, HeapShrinker.disabled(), log)) {
            while (!end.await(1, TimeUnit.SECONDS)) {
                if (started.state() != PmxcfsServices.State.RUNNING) {
                    log.log(Domain.MAIN, Level.CRIT, WITHOUT);
                    return;
                }
            }
        } catch (PmxcfsStartException failure) {
            log.log(EventData.of(EventCode.FAILED), Domain.MAIN, Level.CRIT, String.valueOf(failure.getMessage()));
            log.log(Domain.MAIN, Level.CRIT, WITHOUT);
        } catch (RuntimeException | Error broken) {
            log.log(
                    EventData.of(EventCode.FAILED),
                    Domain.MAIN,
                    Level.CRIT,
                    "internal error, please report it: " + broken);
            log.log(Domain.MAIN, Level.CRIT, WITHOUT);
        }
    }
}
