package org.quorate.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Parses a command line into options and their values. An invalid option causes an {@link IllegalArgumentException}
 * that names it.
 */
final class BenchArgumentParser {
    private static final double LEAST_SECONDS = 0.01;
    private static final int MOST_SECONDS = 86_400;

    private final Map<String, String> values = new LinkedHashMap<>();

    BenchArgumentParser(String[] words, Set<String> flags, Set<String> withValue) {
        for (int i = 0; i < words.length; i++) {
            String option = words[i];
            if (flags.contains(option)) {
                values.put(option, "");
            } else if (!withValue.contains(option)) {
                throw new IllegalArgumentException("unknown option " + option);
            } else if (i + 1 < words.length) {
                values.put(option, words[++i]);
            } else {
                throw new IllegalArgumentException(option + " needs a value");
            }
        }
    }

    Set<String> given() {
        return values.keySet();
    }

    boolean has(String option) {
        return values.containsKey(option);
    }

    Optional<String> text(String option) {
        return Optional.ofNullable(values.get(option));
    }

    Optional<Integer> number(String option, int least, int most) {
        return text(option).map(word -> number(option, word, least, most));
    }

    Optional<List<Integer>> numbers(String option, int least, int most) {
        return list(option, word -> number(option, word, least, most));
    }

    private static int number(String option, String word, int least, int most) {
        if (!word.matches("\\d{1,9}") || Integer.parseInt(word) < least || Integer.parseInt(word) > most) {
            throw new IllegalArgumentException(
                    option + ": '" + word + "' is not a number from " + least + " to " + most);
        }
        return Integer.parseInt(word);
    }

    /** Parses a value in seconds, and returns it in ms. */
    Optional<Long> millis(String option) {
        return text(option).map(word -> {
            double seconds = word.matches("\\d*\\.?\\d+") ? Double.parseDouble(word) : 0;
            if (seconds < LEAST_SECONDS || seconds > MOST_SECONDS) {
                throw new IllegalArgumentException(option + ": '" + word + "' is not a duration from " + LEAST_SECONDS
                        + " to " + MOST_SECONDS + " seconds");
            }
            return Math.round(seconds * 1000);
        });
    }

    /** Parses a comma-separated list, ignoring case. */
    <T> Optional<List<T>> list(String option, Function<String, T> meaning) {
        return text(option).map(text -> {
            List<T> all = Stream.of(text.toLowerCase(Locale.ROOT).split(",", -1))
                    .map(meaning)
                    .toList();
            if (Set.copyOf(all).size() < all.size()) {
                throw new IllegalArgumentException(option + ": " + text + " contains a duplicate");
            }
            return all;
        });
    }
}
