package org.quorate.posix.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes the place of {@code fork} for a daemon that goes into the background. A JVM cannot fork, so it runs its own command line again
 * and waits until that process reports how its start went.
 */
public final class BackgroundStart {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private BackgroundStart() {}

    /**
     * Starts this process's command line again, in a new session, with the same standard input and standard error. There is no timeout:
     * the call returns when the new process closes its standard output or exits.
     *
     * @param jvmOptions are put in front of the JVM's present options
     * @param arguments are put behind the program's present arguments
     * @return what the new process has written to its standard output
     * @throws IOException if {@code /proc} is not mounted or {@code setsid} cannot be run
     */
    public static String run(List<String> jvmOptions, List<String> arguments) throws IOException {
        // ProcessBuilder encodes the words with this charset, too.
        String line =
                new String(Files.readAllBytes(COMMAND_LINE), Charset.forName(System.getProperty("sun.jnu.encoding")));
        List<String> words = new ArrayList<>(List.of(line.split("\0", -1)));
        // A NUL ends each word, so the last piece is no word.
        words.removeLast();
        words.addAll(1, jvmOptions);
        words.addAll(arguments);
        words.addFirst("setsid");
        Process started = new ProcessBuilder(words)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream report = started.getInputStream()) {
            return new String(report.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
