package org.quorate.simulation.mutation;

import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.quorate.simulation.lease.LeaseRun;
import org.quorate.simulation.terms.TermModelRun;

/** The kinds of runs that search for a mutation's bug. The shorter a run is, the more seeds it gets. */
enum Runs {
    RING(MutantRun.class, 40),
    FILES(MutantFilesRun.class, 12),
    LEASES(LeaseRun.class, 1000),
    TERMS(TermModelRun.class, TermModelRun.SEARCHES);

    final Class<? extends LongFunction<String>> type;
    final int seeds;

    Runs(Class<? extends LongFunction<String>> type, int seeds) {
        this.type = type;
        this.seeds = seeds;
    }

    /** Returns the kind that the lines of a mutation's file ask for. */
    static Runs of(List<String> lines) {
        return Stream.of(values())
                .filter(each -> lines.contains("runs: " + each.name().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(RING);
    }

    LongFunction<String> unmodified() throws ReflectiveOperationException {
        return type.getConstructor().newInstance();
    }
}
