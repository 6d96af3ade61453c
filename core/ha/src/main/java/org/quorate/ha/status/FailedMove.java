package org.quorate.ha.status;

import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;

/**
 * The last move of a service, which has failed and has left it on its node.
 *
 * @param atSeconds when the master learned of it, in seconds since 1970 on the master's clock
 * @param count the failures in a row, which set the back-off; 0 if there is none
 * @param cause the driver's error, with the id of Proxmox's task if there was one; empty if the LRM has given none
 */
public record FailedMove(String target, long atSeconds, int count, String cause) {
    /** A failure is shown for at least this long. */
    public static final long SHOWN_SECONDS = 600;

    private static final long DAY_SECONDS = 86_400;

    /** Returns whether each attempt shuts the service down. A VM moves live, and a host service fails to move only if it keeps running. */
    public static boolean interrupts(String sid) {
        return ServiceIds.type(sid).equals(ResourceType.CT.word());
    }

    /** Returns for how many more seconds the master orders no move on its own. A clock that is set back far ends the back-off. */
    public long backoffLeft(String sid, long nowSeconds) {
        double seconds = interrupts(sid)
                ? Math.min(600 * Math.pow(6, count - 1), DAY_SECONDS)
                : Math.min(10 * Math.pow(3, count - 1), ServiceIds.migratesLive(sid) ? 90 : 600);
        return count == 0 ? 0 : Math.max(0, (long) seconds - age(nowSeconds));
    }

    /** Returns whether operators are told of it. */
    public boolean isShown(String sid, long nowSeconds) {
        return age(nowSeconds) < SHOWN_SECONDS || backoffLeft(sid, nowSeconds) > 0;
    }

    /** Returns whether it can be forgotten, because no further attempt has followed even the longest back-off. */
    public boolean hasExpired(long nowSeconds) {
        return age(nowSeconds) > 2 * DAY_SECONDS;
    }

    /** Returns a clause such as {@code its move to b has failed: CAUSE}. */
    public String describe() {
        return "its move to " + target + " has failed" + (cause.isEmpty() ? "" : ": " + cause);
    }

    private long age(long nowSeconds) {
        return Math.abs(nowSeconds - atSeconds);
    }
}
