package org.quorate.simulation.scenario;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts between enum constants and the keywords of scripts and options, which are in lower case with hyphens. */
public final class ScenarioKeywords {
    private ScenarioKeywords() {}

    /** Returns the constant for a keyword, if there is one. */
    public static <E extends Enum<E>> Optional<E> find(Class<E> type, String word) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> of(constant).equals(word))
                .findFirst();
    }

    /** Returns all keywords of an enum, such as {@code none, light, full}. */
    public static <E extends Enum<E>> String all(Class<E> type) {
        return Arrays.stream(type.getEnumConstants()).map(ScenarioKeywords::of).collect(Collectors.joining(", "));
    }

    /** Formats node ids as {@code 1,2,3}. */
    static String list(Collection<Integer> nodeIds) {
        return nodeIds.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
