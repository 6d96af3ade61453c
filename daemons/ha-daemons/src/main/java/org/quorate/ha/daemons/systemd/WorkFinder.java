package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.util.Optional;

/** Looks on this node for work that a unit may have started outside of its cgroups. */
@FunctionalInterface
public interface WorkFinder {
    /**
     * Returns a cgroup that the unit may have caused.
     *
     * @param sinceMicros when the unit started, by the monotonic clock
     */
    Optional<String> find(long sinceMicros) throws IOException;
}
