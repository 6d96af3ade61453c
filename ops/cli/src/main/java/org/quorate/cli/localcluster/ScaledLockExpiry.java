package org.quorate.cli.localcluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.store.PveStore;

/**
 * Lets the locks of the HA daemons expire by the scaled clock. pmxcfs removes a lock on request after 120 real seconds (spec 60 §2.6);
 * this class grants the same request after 120 s of the HA clock. Each daemon has its own instance.
 */
final class ScaledLockExpiry implements ClusterFileSystem {
    private static final String HA_LOCKS = "priv/lock/ha_";

    /** A lock's modification time, which every renewal increases, and the monotonic time at which this daemon first saw it. */
    private record Sighting(long stamp, long sinceMillis) {}

    private final ClusterFileSystem files;
    private final HaClock clock;
    private final String watched;
    private final Map<String, Sighting> sightings = new HashMap<>();

    /**
     * Wraps the files of one daemon.
     *
     * @param watchedLock the name of a lock that ages even while the daemon does not ask for it, as an idle LRM's agent lock must
     */
    ScaledLockExpiry(ClusterFileSystem files, HaClock clock, String watchedLock) {
        this.watched = "priv/lock/" + watchedLock;
        this.files = files;
        this.clock = clock;
    }

    @Override
    public OptionalLong modificationTime(String path) {
        OptionalLong stamp = files.modificationTime(path);
        Sighting last = sightings.get(path);
        if (stamp.isEmpty()) {
            sightings.remove(path);
        } else if (path.startsWith(HA_LOCKS) && (last == null || last.stamp() != stamp.getAsLong())) {
            sightings.put(path, new Sighting(stamp.getAsLong(), clock.monotonicMillis()));
        }
        return stamp;
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        if (seconds != 0 || !isExpired(path) || !remove(path)) {
            files.setModificationTime(path, seconds);
        }
    }

    private boolean isExpired(String path) {
        OptionalLong _ = modificationTime(path);
        Sighting last = sightings.get(path);
        return last != null && clock.monotonicMillis() - last.sinceMillis() > HaTimes.LOCK_LIFETIME;
    }

    /**
     * Removes the lock under a second one, and returns whether it got that. Otherwise two nodes could both find the lock expired, and the
     * slower one would remove the lock that the faster one has just taken. Taking the second lock also brings this node's view up to date.
     * If a killed node leaves it behind, the locks still expire in pmxcfs.
     */
    private boolean remove(String path) {
        String removal = path + ".removal";
        if (!files.createDirectory(removal)) {
            return false;
        }
        try {
            if (isExpired(path)) {
                files.delete(path);
            }
            return true;
        } finally {
            files.delete(removal);
        }
    }

    @Override
    public Optional<String> read(String path) {
        // Both daemons read this file in every round.
        if (path.equals(PveStore.MANAGER_STATUS)) {
            OptionalLong _ = modificationTime(watched);
        }
        return files.read(path);
    }

    @Override
    public void write(String path, String content) {
        files.write(path, content);
    }

    @Override
    public void rename(String from, String to) {
        files.rename(from, to);
    }

    @Override
    public void delete(String path) {
        files.delete(path);
    }

    @Override
    public boolean createDirectory(String path) {
        return files.createDirectory(path);
    }
}
