package org.quorate.ha.spi;

import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Runs the LRM's jobs in the background, so that a slow service does not keep the LRM from renewing its lock. */
public interface Workers {
    /** Begins the work, which may also be done before this returns. The result is empty until it is. */
    Supplier<OptionalInt> begin(IntSupplier work);

    /** Waits until a job has ended since the last call, but at most for this long. */
    void awaitAny(long millis);
}
