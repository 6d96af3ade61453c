package org.quorate.ha.status;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;

/**
 * What an LRM has to say about one of its guests. It is meant for operators, and proves nothing.
 *
 * @param staleLock the kind of the lock in the guest's file that no task holds, or empty
 * @param check a clause that says what becomes of a guest that fails its check, and why it fails; or empty
 * @param hangs when the guest was restarted after a hang in the past hour, in seconds since 1970
 */
public record GuestReport(String staleLock, String check, List<Long> hangs) {
    public static final GuestReport NONE = new GuestReport("", "", List.of());

    /** A guest is restarted after at most this many hangs in an hour. */
    public static final int MAX_HANGS = 3;

    private static final long HOUR_SECONDS = 3600;

    /** Returns the last {@link #MAX_HANGS} of these restarts that are less than an hour old. */
    public static List<Long> recentHangs(List<Long> some, List<Long> others, long nowSeconds) {
        return Stream.concat(some.stream(), others.stream())
                .filter(time -> Math.abs(nowSeconds - time) < HOUR_SECONDS)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MAX_HANGS)
                .toList();
    }

    /** Returns Proxmox's command that removes the lock of a guest. */
    public static String unlockCommand(String sid) {
        return (ServiceIds.migratesLive(sid) ? "qm" : "pct") + " unlock " + ServiceIds.name(sid);
    }
}
