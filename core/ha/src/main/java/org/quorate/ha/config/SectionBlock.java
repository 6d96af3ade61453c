package org.quorate.ha.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * The lines of a file from one header to the next, with all that a write must preserve.
 *
 * @param line the number of the first line that cannot be read, or else of the header, from 1
 * @param remarks the comment lines above the header
 * @param text the lines from the header on, as they were read
 * @param extras those of them that do not affect the meaning
 * @param sections what can be read; exactly one section unless the block is damaged
 */
public record SectionBlock(
        int line, String remarks, String text, List<String> extras, List<Section> sections, Condition condition) {
    /** How much of a block is understood, from best to worst. */
    public enum Condition {
        INTACT,
        /** It is known which section this is, but not all that it says. */
        DAMAGED,
        /** It is damaged and ends the file in the middle of a line, so further sections may have been lost. */
        TRUNCATED,
        /** The lines may be the remains of any sections. */
        GARBLED
    }

    boolean isIntact() {
        return condition == Condition.INTACT;
    }

    boolean mayHideSections() {
        return condition == Condition.TRUNCATED || condition == Condition.GARBLED;
    }

    /** Returns the words of the text, each as a whole and in its parts: {@code vm:100} also gives {@code vm} and {@code 100}. */
    Stream<String> words() {
        return PropertyValues.list(text).stream()
                .flatMap(word -> Stream.concat(Stream.of(word), Stream.of(word.split("[:.=#]"))));
    }

    SectionBlock damaged() {
        return isIntact() ? new SectionBlock(line, remarks, text, extras, sections, Condition.DAMAGED) : this;
    }
}
