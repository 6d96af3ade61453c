package org.quorate.base.time;

/**
 * Gives a layer of a node the time of the current input, and creates timers. Time does not advance while an input is
 * processed, so a run depends only on its inputs.
 */
public interface Timers {
    /**
     * Returns the monotonic time of the current input, in ns. The origin is arbitrary, but the value is never negative.
     */
    long nowNanos();

    /**
     * Creates a timer that is not armed yet. A timer is created once and then reused, so arming it allocates nothing.
     *
     * @param name the name in traces, for example {@code "token loss"}
     * @param onExpiry runs as a separate input, never inside another handler
     */
    Timer create(String name, Runnable onExpiry);
}
