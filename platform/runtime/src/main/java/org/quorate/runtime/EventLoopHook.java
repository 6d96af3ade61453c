package org.quorate.runtime;

/** A hook that runs on the node's thread in each iteration of the event loop, after the node has handled its inputs. */
public interface EventLoopHook {
    /** Acts on what the latest inputs have changed. Anything that it sends goes out in the same iteration. */
    void afterInputs(long nowNanos);

    /**
     * Returns the latest time at which {@link #afterInputs} must be called, in ns on the node's clock, or
     * {@link Long#MAX_VALUE} if there is none.
     */
    default long nextDeadlineNanos() {
        return Long.MAX_VALUE;
    }
}
