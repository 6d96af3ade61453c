package org.quorate.agent.dashboard;

import java.util.List;
import org.quorate.diagnosis.fact.Words;

/**
 * The answer to one of the five questions.
 *
 * @param atMs of what it tells, since 1970; 0 if it is about now
 */
record Verdict(Level level, String headline, String detail, long atMs) {
    private static final int MOST_NAMED = 3;

    Verdict(Level level, String headline, String detail) {
        this(level, headline, detail, 0);
    }

    /** Such as {@code a, b and 5 more}: an answer has room for few. */
    static String some(List<String> things) {
        return things.size() <= MOST_NAMED
                ? Words.all(things)
                : String.join(", ", things.subList(0, MOST_NAMED - 1)) + " and " + (things.size() - MOST_NAMED + 1)
                        + " more";
    }
}
