package org.quorate.config.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.logging.LogSettings;
import org.quorate.config.logging.LoggingConfiguration;
import org.quorate.config.logging.LoggingConfiguration.Timestamp;

/**
 * Implements {@code corosync -t}: reads a configuration and reports on stderr what would happen at startup (spec 50
 * §2.2).
 */
public final class ConfigurationTestMode {
    private static final Origin NORMAL_EXIT = new Origin("util.c", "_corosync_exit_error", 132);
    private static final Origin ERROR_EXIT = new Origin("util.c", "_corosync_exit_error", 135);
    /** The line of corosync's main.c that logs each warning. */
    private static final Map<NoticeCode, Integer> WARNING_LINES = Map.of(
            NoticeCode.MEMBERS_IGNORED,
            1421,
            NoticeCode.MEMBERS_DEPRECATED,
            1425,
            NoticeCode.TOTEM_NODE_ID_IGNORED,
            1429,
            NoticeCode.BIND_ADDRESS_IGNORED,
            1434);

    private static final int LAST_WARNING_LINE = 1439;

    private final LoggingConfiguration logging;
    private final Function<Timestamp, String> timestamps;
    private final StringBuilder stderr = new StringBuilder();
    private final List<ConfigurationNotice> logged = new ArrayList<>();

    private ConfigurationTestMode(LoggingConfiguration logging, Function<Timestamp, String> timestamps) {
        this.logging = logging;
        this.timestamps = timestamps;
    }

    /** The location in corosync's source that {@code fileline} and {@code function_name} show. */
    private record Origin(String file, String function, int line) {
        static Origin main(int line) {
            return new Origin("main.c", "main", line);
        }
    }

    /**
     * The output and exit status of the program.
     *
     * @param stderr the complete output, including newlines; nothing goes to stdout
     * @param logged the same output as log lines, for syslog and log files; empty if the test ends before the logging
     *     section takes effect
     */
    public record Outcome(int exitStatus, String stderr, List<ConfigurationNotice> logged) {
        public Outcome {
            logged = List.copyOf(logged);
        }
    }

    /**
     * The way in which a start would fail after it has read its configuration.
     *
     * @param place {@code file:line} or a similar location, for the last log line
     */
    public record Failure(int exitStatus, String place) {}

    /**
     * Returns the output and exit status for a file that has already been read.
     *
     * @param remarks the daemon's warnings about an accepted configuration
     * @param failure how the daemon would fail, or {@code null} if it would run
     * @param timestamps formats the local time for log lines, as in {@code Nov 22 07:37:52}, followed by {@code .213}
     *     with {@link Timestamp#HIRES}; it is not called for {@link Timestamp#OFF}
     */
    public static Outcome of(
            ConfigurationResult result,
            List<ConfigurationNotice> remarks,
            @Nullable Failure failure,
            Function<Timestamp, String> timestamps) {
        return switch (result) {
            case ConfigurationResult.Accepted accepted -> {
                ConfigurationTestMode test =
                        new ConfigurationTestMode(accepted.configuration().logging(), timestamps);
                test.logAll(accepted.notices());
                test.logAll(remarks);
                if (failure != null) {
                    test.log(
                            NoticeCode.EXIT,
                            Level.ERROR,
                            "Corosync Cluster Engine exiting with status " + failure.exitStatus + " at " + failure.place
                                    + '.',
                            ERROR_EXIT);
                    yield test.outcome(failure.exitStatus);
                }
                test.log(NoticeCode.EXIT, Level.NOTICE, "Corosync Cluster Engine exiting normally", NORMAL_EXIT);
                yield test.outcome(0);
            }
            case ConfigurationResult.Refused refused -> {
                if (!refused.stage().isLogged()) {
                    yield new Outcome(refused.stage().exitStatus(), refused.text() + '\n', List.of());
                }
                ConfigurationTestMode test = new ConfigurationTestMode(refused.logging(), timestamps);
                test.logAll(refused.notices());
                test.log(
                        NoticeCode.ERROR,
                        Level.ERROR,
                        refused.text(),
                        Origin.main(refused.stage().errorLine()));
                test.log(NoticeCode.EXIT, Level.ERROR, refused.stage().exitLine(), ERROR_EXIT);
                yield test.outcome(refused.stage().exitStatus());
            }
        };
    }

    private void logAll(List<ConfigurationNotice> notices) {
        for (ConfigurationNotice notice : notices) {
            log(notice, Origin.main(WARNING_LINES.getOrDefault(notice.code(), LAST_WARNING_LINE)));
        }
    }

    private void log(NoticeCode code, Level level, String text, Origin origin) {
        log(new ConfigurationNotice(code, LogSubsystem.MAIN, level, text), origin);
    }

    private void log(ConfigurationNotice notice, Origin origin) {
        logged.add(notice);
        LogSubsystem subsystem = notice.subsystem();
        Level level = notice.level();
        LogSettings settings = logging.of(subsystem.name());
        if (!settings.toStderr() || !level.isShownAt(settings.fileThreshold())) {
            return;
        }
        if (logging.timestamp() != Timestamp.OFF) {
            stderr.append(timestamps.apply(logging.timestamp())).append(' ');
        }
        stderr.append(padded(level.word(), 7))
                .append(" [")
                .append(padded(subsystem.name(), 6))
                .append("] ");
        stderr.append(shown(origin)).append(notice.text()).append('\n');
    }

    private String shown(Origin origin) {
        String function = logging.functionName() ? origin.function : "";
        if (!logging.fileline()) {
            return function.isEmpty() ? "" : function + ' ';
        }
        return origin.file + ':' + (function.isEmpty() ? "" : function + ':') + origin.line + ' ';
    }

    private static String padded(String word, int width) {
        return word + " ".repeat(Math.max(0, width - word.length()));
    }

    private Outcome outcome(int exitStatus) {
        return new Outcome(exitStatus, stderr.toString(), logged);
    }
}
