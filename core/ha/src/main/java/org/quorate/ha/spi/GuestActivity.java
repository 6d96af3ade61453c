package org.quorate.ha.spi;

/**
 * What a node sees of a guest that fails its check.
 *
 * @param brake why the guest must not be restarted now, as a clause, or empty
 * @param io a number that changes whenever the guest does I/O, or {@link #UNKNOWN_IO}
 */
public record GuestActivity(String brake, long io) {
    public static final long UNKNOWN_IO = -1;

    public static GuestActivity braked(String brake) {
        return new GuestActivity(brake, UNKNOWN_IO);
    }

    /** Returns whether nothing but a hang explains that the guest has done no I/O since it had this number. */
    public boolean isStillSince(long formerIo) {
        return brake.isEmpty() && io != UNKNOWN_IO && io == formerIo;
    }
}
