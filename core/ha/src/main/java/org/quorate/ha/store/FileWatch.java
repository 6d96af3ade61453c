package org.quorate.ha.store;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.HaEnvironment;

/** Tells from their modification times which files are worth reading between two rounds. */
public final class FileWatch {
    /** The time of a file has whole seconds, so it does not show a second write within one. */
    private static final long REREAD_MILLIS = 1500;

    private record Sighting(OptionalLong written, long atMillis) {}

    private final HaEnvironment env;
    private final Map<String, Sighting> sightings = new HashMap<>();

    public FileWatch(HaEnvironment env) {
        this.env = env;
    }

    /**
     * Returns whether the file below {@code /etc/pve} may have been written since the last call.
     *
     * @throws HaException if the file system is not available
     */
    public boolean mayHaveChanged(String path) {
        OptionalLong written = env.store().modificationTime(path);
        long now = env.clock().monotonicMillis();
        Sighting last = sightings.get(path);
        if (last == null || !last.written().equals(written)) {
            last = new Sighting(written, now);
            sightings.put(path, last);
        }
        return now - last.atMillis() <= REREAD_MILLIS;
    }
}
