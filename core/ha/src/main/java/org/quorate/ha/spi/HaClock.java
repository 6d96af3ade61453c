package org.quorate.ha.spi;

/** The time of one node. Only timestamps in files use the wall clock, so a step of it decides nothing. */
public interface HaClock {
    /** Returns the milliseconds of {@code CLOCK_MONOTONIC}, which the guard of this node must read too. */
    long monotonicMillis();

    /** Returns the wall clock, in seconds since 1970. */
    long epochSeconds();

    void sleep(long millis);
}
