package org.quorate.config.audit;

import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What to do about one kind of refusal: tell its place and its remedy, and change the draft so that the reader gets further.
 *
 * @param refusal finds itself in the reader's text; the step gets what it has matched
 */
record Mending(Pattern refusal, BiConsumer<Draft, MatchResult> step) {
    static Mending of(String regex, BiConsumer<Draft, MatchResult> step) {
        return new Mending(Pattern.compile(regex), step);
    }

    /** For a refusal that one key causes by being there. */
    static Mending rejecting(String regex, String key, String remedy) {
        return of(regex, (draft, found) -> draft.reject(key, found.group(), remedy));
    }

    /** Whether it is for this refusal. */
    boolean tryOn(Draft draft, String text) {
        Matcher found = refusal.matcher(text);
        if (!found.find()) {
            return false;
        }
        step.accept(draft, found);
        return true;
    }
}
