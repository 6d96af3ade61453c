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
 * Replaces {@code fork} for a daemon that goes into the background. A JVM cannot fork, so it runs its own command line
 * again and waits until that process reports the result of its startup.
 */
public final class BackgroundStart {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private BackgroundStart() {}

    /**
     * Starts this process's command line again, in a new session, with the same standard input and standard error.
     * There is no timeout: the call returns when the new process closes its standard output or exits.
     *
     * @param jvmOptions options to insert before the JVM's current options
     * @param arguments arguments to append to the program's current arguments
     * @return what the new process has written to its standard output
     * @throws IOException if {@code /proc} is not mounted or {@code setsid} cannot be run
     */
    public static String run(List<String> jvmOptions, List<String> arguments) throws IOException {
        // ProcessBuilder encodes the arguments with this charset, too.
        String line =
                new String(Files.readAllBytes(COMMAND_LINE), Charset.forName(System.getProperty("sun.jnu.encoding")));
        List<String> words = new ArrayList<>(List.of(line.split("\0", -1)));
        // Each argument ends with a NUL, so the last piece is not an argument.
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
