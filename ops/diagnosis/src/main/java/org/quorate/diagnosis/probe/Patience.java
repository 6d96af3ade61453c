package org.quorate.diagnosis.probe;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * How long a caller waits for overloaded machines, and where it learns what it is waiting for.
 *
 * @param limit the real time after which the caller wants whatever is known
 * @param progress receives the names of the awaited nodes, several times a second
 */
public record Patience(Duration limit, Consumer<String> progress) {
    public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(2);
    public static final Duration MAX_LIMIT = Duration.ofMinutes(10);
    public static final Patience DEFAULT = silent(DEFAULT_LIMIT);

    /** Returns the patience of a caller that shows no progress. */
    public static Patience silent(Duration limit) {
        return new Patience(limit, _ -> {});
    }

    /** Returns a deadline that begins now. A limit below the budget is raised to it. */
    public ProbeDeadline deadline(Duration budget) {
        return ProbeDeadline.of(budget, Collections.max(List.of(budget, limit)));
    }

    /** Returns the patience that is left until the limit of a deadline. */
    public Patience until(ProbeDeadline deadline) {
        return new Patience(deadline.limit(), progress);
    }
}
