package org.quorate.clusterfs.tree;

import java.util.HashMap;
import java.util.Map;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;

/** Tracks since when this node has seen each lock unchanged, by its own clock (spec 60 §2.6). */
final class LockExpiryTable {
    /** The number of seconds without renewal after which a lock may be removed. */
    static final long LIFETIME_SECONDS = 120;

    /** This covers two rounds of an HA daemon, and leaves most of the lifetime for a renewal that was applied late. */
    private static final long JUST_RENEWED_SECONDS = 20;

    private record Seen(long localSeconds, Checksum checksum, boolean isRenewal) {}

    private final Map<TreePath, Seen> locks = new HashMap<>();
    private final LogSink log;

    LockExpiryTable(LogSink log) {
        this.log = log;
    }

    void register(TreePath path, Checksum checksum, long localSeconds) {
        locks.put(path, new Seen(localSeconds, checksum, false));
    }

    void renew(TreePath path, Checksum checksum, long localSeconds) {
        locks.put(path, new Seen(localSeconds, checksum, true));
    }

    /** A renewal restarts the timer on every member. A timer that only this node has restarted does not count. */
    boolean wasJustRenewed(TreePath path, Checksum checksum, long localSeconds) {
        Seen seen = locks.get(path);
        return seen != null
                && seen.isRenewal
                && seen.checksum.equals(checksum)
                && localSeconds - seen.localSeconds <= JUST_RENEWED_SECONDS;
    }

    void remove(TreePath path) {
        locks.remove(path);
    }

    void clear() {
        locks.clear();
    }

    /**
     * Returns whether the lock has been unchanged for more than 120 s. The timer starts now if the lock is new or has
     * changed.
     */
    boolean isExpired(TreePath path, Checksum checksum, long localSeconds) {
        Seen seen = locks.get(path);
        if (seen == null) {
            register(path, checksum, localSeconds);
            return false;
        }
        if (!seen.checksum.equals(checksum)) {
            log.log(Domain.MAIN, Level.CRIT, "wrong lock csum - reset timeout");
            register(path, checksum, localSeconds);
            return false;
        }
        return localSeconds - seen.localSeconds > LIFETIME_SECONDS;
    }
}
