package org.quorate.host.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.host.Subprocess;

/** Runs {@code systemctl}. Any thread may call it. */
@FunctionalInterface
public interface Systemctl {
    /** The time in which systemd must answer a request that does not wait for a job. */
    Duration ANSWER_TIME = Duration.ofSeconds(10);

    /** This machine's systemctl. No shell sees the arguments. */
    Systemctl LOCAL = (limit, arguments) -> {
        List<String> words = new ArrayList<>(List.of("systemctl", "--no-ask-password", "--no-pager"));
        words.addAll(arguments);
        Subprocess.ProcessResult result;
        try {
            result = Subprocess.run(Subprocess.builder(words), new byte[0], limit);
        } catch (Subprocess.TimedOutException stillWaiting) {
            return Optional.empty();
        }
        if (result.status() != 0) {
            throw new IOException("systemctl " + arguments.getFirst() + " failed: "
                    + result.errors().replace('\n', ' '));
        }
        return Optional.of(new String(result.output(), UTF_8));
    };

    /**
     * Runs a command for a limited time. A job that the command has queued continues after that.
     *
     * @return the standard output, or nothing if the time ran out
     * @throws IOException if the command fails
     */
    Optional<String> attempt(Duration limit, List<String> arguments) throws IOException;

    /**
     * Runs a command and returns its standard output.
     *
     * @throws IOException if the command fails or the time runs out
     */
    default String run(Duration limit, List<String> arguments) throws IOException {
        return attempt(limit, arguments)
                .orElseThrow(() -> new IOException(
                        "systemctl " + arguments.getFirst() + " did not finish within " + limit.toSeconds() + " s"));
    }
}
