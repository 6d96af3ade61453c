package org.quorate.ha.store;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Locks;

/** Implements the locks of the HA daemons as directories below {@code priv/lock}, as Proxmox's daemons do (spec 75 §10.1). */
public final class PveLocks implements Locks {
    private static final String DIRECTORY = "priv/lock";

    private final ClusterFileSystem files;
    private final HaClock clock;
    private final HaLog log;

    /** The monotonic time at which the last successful try began, for each lock that may still be this daemon's. */
    private final Map<String, Long> renewedAt = new HashMap<>();

    /** The locks whose last try succeeded. Only changes are logged. */
    private final Set<String> held = new HashSet<>();

    public PveLocks(ClusterFileSystem files, HaClock clock, HaLog log) {
        this.files = files;
        this.clock = clock;
        this.log = log;
    }

    static String path(String name) {
        return DIRECTORY + "/" + name;
    }

    @Override
    public Outcome take(String name) {
        long start = clock.monotonicMillis();
        try {
            boolean renewing = isYoung(name);
            if (renewing) {
                renew(name);
            } else if (!tryCreate(files, name)) {
                throw new HaException("can't get cfs lock");
            }
            renewedAt.put(name, start);
            if (held.add(name)) {
                log.info("successfully acquired lock '" + name + "'");
            }
            return renewing ? Outcome.RENEWED : Outcome.ACQUIRED;
        } catch (HaException failure) {
            if (held.remove(name)) {
                // Proxmox's line lacks the closing quote.
                log.error("lost lock '" + name + " - " + failure.getMessage());
            }
            return Outcome.REFUSED;
        }
    }

    private boolean isYoung(String name) {
        Long last = renewedAt.get(name);
        return last != null && clock.monotonicMillis() - last < HaTimes.LOCK_LIFETIME;
    }

    private void renew(String name) {
        try {
            OptionalLong former = stamp(name);
            if (former.isEmpty()) {
                renewedAt.remove(name);
                throw new HaException("the lock was removed");
            }
            // The time must grow even if the wall clock was set back: the file system refuses an earlier one, and other
            // nodes would
            // not see a renewal with the same one.
            files.setModificationTime(path(name), Math.max(clock.epochSeconds(), former.getAsLong() + 1));
        } catch (HaException failure) {
            throw new HaException("cfs lock update failed - " + failure.getMessage(), failure);
        }
    }

    /** Tries once to create the lock. If it exists, this asks for its removal in case it has expired, which a later try benefits from. */
    static boolean tryCreate(ClusterFileSystem files, String name) {
        if (files.modificationTime(DIRECTORY).isEmpty()) {
            files.createDirectory("priv");
            files.createDirectory(DIRECTORY);
        }
        if (files.createDirectory(path(name))) {
            return true;
        }
        try {
            files.setModificationTime(path(name), 0);
        } catch (HaException expected) {
            // The file system refuses the time itself, whether or not it then removes the lock.
            return false;
        }
        return false;
    }

    @Override
    public boolean release(String name) {
        // The file system lets anybody remove a lock, so one that may have passed to another node is left alone.
        boolean own = held.remove(name) && isYoung(name);
        try {
            if (own) {
                files.delete(path(name));
                renewedAt.remove(name);
            }
            return own;
        } catch (HaException failure) {
            log.warn("unable to release lock '" + name + "' - " + failure.getMessage());
            return false;
        }
    }

    @Override
    public void remove(String name) {
        renewedAt.remove(name);
        files.delete(path(name));
    }

    @Override
    public OptionalLong stamp(String name) {
        return files.modificationTime(path(name));
    }
}
