package org.quorate.daemon;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command with which this process restarts itself as a background daemon. */
final class BackgroundRelaunch {
    static final File NULL_DEVICE = new File("/dev/null");

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private BackgroundRelaunch() {}

    /** Returns this process's own command line, extended so that it runs in the foreground of a new session. */
    static List<String> commandOfThisProcess() throws IOException {
        String words = Files.readString(COMMAND_LINE, StandardCharsets.UTF_8);
        List<String> command = new ArrayList<>(List.of(words.split("\0")));
        // The child does not inherit the descriptor.
        command.removeIf(word -> word.startsWith("-D" + Daemon.STANDARD_OUTPUT + "="));
        command.add("-f");
        command.add("--detached");
        return command;
    }
}
