package org.quorate.simulation.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A failure that others have reported. The file holds a {@link Mutation} that puts the bug into the core, followed by
 * the scenario
 * that exposes it.
 *
 * <pre>
 * failure: what happened, and where it was reported
 * bug: what the broken variant does
 * file, &lt;&lt;&lt;&lt;, ====, &gt;&gt;&gt;&gt;: as in a mutation
 * found by: the invariant that it violates
 * values, scenario: all scripts must pass on the real core, and one must fail on the broken one
 * </pre>
 *
 * @param foundBy the name of an invariant, or {@code Check} for a {@code check} line of the script
 */
record KnownFailure(String name, String failure, Mutation broken, String foundBy) {
    static KnownFailure read(Path file) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Mutation broken = Mutation.read(file);
        if (broken.scripts().isEmpty()) {
            throw new IllegalArgumentException(file + ": no line that says \"scenario:\"");
        }
        return new KnownFailure(
                broken.name(),
                Mutation.field(file, lines, "failure: "),
                broken,
                Mutation.field(file, lines, "found by: "));
    }

    @Override
    public String toString() {
        return name;
    }
}
