package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.quorate.ha.spi.HaEnvironment;

/**
 * Measures on this node's monotonic clock how long locks have gone without a renewal. That the file system lets a lock expire proves less.
 * Proxmox's pmxcfs measures by a wall clock, so a step of that clock frees the lock of a node whose watchdog has not yet expired. So does
 * an operator who removes the lock.
 */
public final class LockWatch {
    /**
     * What one look at a lock showed.
     *
     * @param stamp empty if the lock is free
     * @param sinceMillis the last renewal that this node has applied began before this time
     */
    public record Sighting(OptionalLong stamp, long sinceMillis) {}

    private final HaEnvironment env;
    private final Map<String, Sighting> sightings = new HashMap<>();

    public LockWatch(HaEnvironment env) {
        this.env = env;
    }

    /**
     * Looks at the lock.
     *
     * @throws HaException if the file system does not answer
     */
    public Sighting observe(String lock) {
        OptionalLong stamp = env.locks().stamp(lock);
        Sighting last = sightings.get(lock);
        // A free lock may have been taken and released since the last look, and its holder's watchdog fed meanwhile. So
        // it never ages.
        if (last == null || stamp.isEmpty() || !last.stamp().equals(stamp)) {
            last = new Sighting(stamp, env.clock().monotonicMillis());
            sightings.put(lock, last);
        }
        return last;
    }
}
