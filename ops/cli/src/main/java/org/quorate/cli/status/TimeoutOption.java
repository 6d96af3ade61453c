package org.quorate.cli.status;

import java.time.Duration;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.tools.corosync.ToolEnvironment;
import picocli.CommandLine.Option;

/** The {@code --timeout} option: how long to wait for the daemon to report its state. */
final class TimeoutOption {
    private static final double MAX_SECONDS = 3600;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for an answer, up to 3600 s (default 1)."
                    + " After that, the state is unknown and the exit status is 124.")
    private double seconds = ToolEnvironment.STATE_BUDGET.toMillis() / 1000.0;

    Duration budget() throws CommandFailure {
        long millis = Math.round(seconds * 1000);
        if (!(seconds <= MAX_SECONDS) || millis < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--timeout must be 0.001 to 3600 seconds, not " + seconds);
        }
        return Duration.ofMillis(millis);
    }
}
