package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;

/** The words of the command line with the bytes they were given in. Java reads them by the language of the environment, with losses. */
final class OriginalWords {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private OriginalWords() {}

    /**
     * As {@link SurrogateEscape} writes them.
     *
     * @param arguments the same as Java has read them
     */
    static String[] of(String... arguments) {
        if (isCertain(String.join("", arguments))) {
            return arguments;
        }
        try {
            List<String> words = split(Files.readAllBytes(COMMAND_LINE));
            return words.subList(words.size() - arguments.length, words.size()).toArray(String[]::new);
        } catch (IOException hidden) {
            // a machine without /proc: then as Java has them
            return arguments;
        }
    }

    /** In the simplest language Java puts question marks, or the replacement character, for what it does not know. */
    private static boolean isCertain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 128 || text.charAt(i) == '?') {
                return false;
            }
        }
        return true;
    }

    /** Each word ends with a NUL. */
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
