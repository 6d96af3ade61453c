package org.quorate.base.time;

/** A one-shot timer that can be rearmed. It is created by {@link Timers#create}. */
public interface Timer {
    /**
     * Arms the timer to expire after the delay, replacing any earlier deadline.
     *
     * @param delayNanos 0 or more, in ns; with 0 the timer expires in the next input, never in the current one
     */
    void start(long delayNanos);

    /** Disarms the timer. Does nothing if it is not armed. */
    void cancel();

    boolean isArmed();
}
