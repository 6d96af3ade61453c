package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;

/**
 * Recovers the exact bytes of the command-line arguments. Java decodes them according to the locale, which can lose
 * information.
 */
final class RawArguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /**
     * Returns the arguments, decoded by {@link SurrogateEscape}.
     *
     * @param arguments the arguments as Java has decoded them
     */
    static String[] of(String... arguments) {
        if (isCertain(String.join("", arguments))) {
            return arguments;
        }
        try {
            List<String> words = split(Files.readAllBytes(COMMAND_LINE));
            return words.subList(words.size() - arguments.length, words.size()).toArray(String[]::new);
        } catch (IOException hidden) {
            // Without /proc, fall back to Java's decoding.
            return arguments;
        }
    }

    /**
     * Returns whether Java's decoding was certainly lossless. In the C locale, Java replaces unknown bytes with
     * question marks or the replacement character.
     */
    private static boolean isCertain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 128 || text.charAt(i) == '?') {
                return false;
            }
        }
        return true;
    }

    /** Splits a command line in which each argument ends with a NUL. */
    static List<String> split(byte[] commandLine) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] == 0) {
                words.add(SurrogateEscape.decode(Arrays.copyOfRange(commandLine, start, i)));
                start = i + 1;
            }
        }
        return words;
    }
}
