package org.quorate.totem;

/** The fill level of the send queue, with the values that the IPC layer uses (spec 20 §7.5). */
public enum SendQueueLevel {
    LOW,
    GOOD,
    HIGH,
    CRITICAL;

    private static final int LOW_BELOW = 30;
    private static final int GOOD_ABOVE = 40;
    private static final int GOOD_BELOW = 50;
    private static final int HIGH_ABOVE = 60;
    private static final int HIGH_BELOW = 70;
    private static final int CRITICAL_FROM = 75;

    /** Returns the level for a fill percentage. In the gaps between the bands, the level does not change. */
    SendQueueLevel next(int percent) {
        if (percent >= CRITICAL_FROM) {
            return CRITICAL;
        }
        if (percent < LOW_BELOW) {
            return LOW;
        }
        if (percent > GOOD_ABOVE && percent < GOOD_BELOW) {
            return GOOD;
        }
        return percent > HIGH_ABOVE && percent < HIGH_BELOW ? HIGH : this;
    }
}
