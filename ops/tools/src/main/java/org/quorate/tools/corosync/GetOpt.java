package org.quorate.tools.corosync;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.SpellingSuggestions;

/** Parses command lines like GNU getopt_long. Short options may be combined, and options may follow operands. */
public final class GetOpt {
    private final List<Option> options = new ArrayList<>();
    private final List<String> operands = new ArrayList<>();

    /**
     * A parsed option.
     *
     * @param letter the option's letter; a long option has that of its short form
     */
    public record Option(char letter, String argument) {}

    /** Thrown for an invalid command line, with getopt's message. */
    public static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    /**
     * Parses the arguments.
     *
     * @param letters the short options, with a colon after those that take an argument
     * @param longOptions maps long option names to letters
     */
    public GetOpt(String program, String letters, Map<String, Character> longOptions, List<String> arguments)
            throws UsageException {
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("--")) {
                operands.addAll(arguments.subList(i + 1, arguments.size()));
                return;
            }
            if (word.startsWith("--") && !longOptions.isEmpty()) {
                i += longOption(program, letters, longOptions, word, next(arguments, i));
            } else if (word.length() > 1 && word.startsWith("-")) {
                i += shortOptions(program, letters, word, next(arguments, i));
            } else {
                operands.add(word);
            }
        }
    }

    private static @Nullable String next(List<String> arguments, int index) {
        return index + 1 < arguments.size() ? arguments.get(index + 1) : null;
    }

    /** Parses a long option, and returns the number of additional arguments that it consumed. */
    private int longOption(
            String program, String letters, Map<String, Character> names, String word, @Nullable String following)
            throws UsageException {
        int equals = word.indexOf('=');
        String name = word.substring(2, equals < 0 ? word.length() : equals);
        Character letter = names.get(name);
        if (letter == null) {
            throw new UsageException(program + ": unrecognized option '--" + name + "'"
                    + SpellingSuggestions.hint(name, candidates(names)));
        }
        if (!takesArgument(letters, letter)) {
            options.add(new Option(letter, ""));
            return 0;
        }
        if (equals >= 0) {
            options.add(new Option(letter, word.substring(equals + 1)));
            return 0;
        }
        if (following == null) {
            throw new UsageException(program + ": option '--" + name + "' requires an argument");
        }
        options.add(new Option(letter, following));
        return 1;
    }

    /**
     * Returns the options to suggest: the tool's own, and those that select the daemon, which are removed before
     * parsing.
     */
    private static List<String> candidates(Map<String, Character> names) {
        return Stream.concat(names.keySet().stream(), Stream.of("node", "socket", "dir", "help"))
                .map(name -> "--" + name)
                .toList();
    }

    private int shortOptions(String program, String letters, String word, @Nullable String following)
            throws UsageException {
        for (int i = 1; i < word.length(); i++) {
            char letter = word.charAt(i);
            if (letter == ':' || letters.indexOf(letter) < 0) {
                throw new UsageException(program + ": invalid option -- '" + letter + "'");
            }
            if (!takesArgument(letters, letter)) {
                options.add(new Option(letter, ""));
                continue;
            }
            if (i + 1 < word.length()) {
                options.add(new Option(letter, word.substring(i + 1)));
                return 0;
            }
            if (following == null) {
                throw new UsageException(program + ": option requires an argument -- '" + letter + "'");
            }
            options.add(new Option(letter, following));
            return 1;
        }
        return 0;
    }

    private static boolean takesArgument(String letters, char letter) {
        int at = letters.indexOf(letter);
        return at >= 0 && at + 1 < letters.length() && letters.charAt(at + 1) == ':';
    }

    public List<Option> options() {
        return options;
    }

    public List<String> operands() {
        return operands;
    }

    /** Parses a complete decimal number like strtoll. Returns {@code null} if it is malformed or out of range. */
    static @Nullable Long number(String text, long min, long max) {
        try {
            long value = Long.parseLong(text.stripLeading());
            return value >= min && value <= max ? value : null;
        } catch (NumberFormatException notANumber) {
            return null;
        }
    }
}
