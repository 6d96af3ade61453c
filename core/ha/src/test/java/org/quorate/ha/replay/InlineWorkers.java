package org.quorate.ha.replay;

import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.quorate.ha.spi.Workers;

/** Does each job at once, on the LRM's own thread. */
public final class InlineWorkers implements Workers {
    @Override
    public Supplier<OptionalInt> begin(IntSupplier work) {
        OptionalInt result = OptionalInt.of(work.getAsInt());
        return () -> result;
    }

    @Override
    public void awaitAny(long millis) {
        throw new IllegalStateException("no job is ever unfinished");
    }
}
