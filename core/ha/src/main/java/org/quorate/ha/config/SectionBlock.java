package org.quorate.ha.config;

import java.util.List;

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
        /** The lines may be the remains of any sections. */
        GARBLED
    }

    boolean isIntact() {
        return condition == Condition.INTACT;
    }

    SectionBlock damaged() {
        return isIntact() ? new SectionBlock(line, remarks, text, extras, sections, Condition.DAMAGED) : this;
    }
}
