package org.quorate.system.differential.checker;

import java.util.function.Consumer;

/** An invariant that every run must satisfy, whatever faults occur. */
interface HistoryProperty {
    /** Reports each violation in a run to the consumer. */
    void check(RunHistory run, Consumer<String> wrong);
}
