package org.quorate.ha.daemons.spi;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tells the guard how the services of one type are contained. No method may use {@code /etc/pve}, which can hang on an isolated node. */
public sealed interface ResourceContainment {
    /** The service is state in the kernel, without a process. */
    non-sealed interface ByRemoval extends ResourceContainment {
        boolean isPresent(String sid) throws IOException;

        void remove(String sid) throws IOException;
    }

    /** The service runs in cgroups of its own. */
    non-sealed interface ByControlGroup extends ResourceContainment {
        /** Returns the paths of its cgroups, whether or not they exist. */
        List<String> controlGroups(String sid);

        /** Returns whether it has a process, in whichever cgroup and state. */
        boolean hasProcess(String sid) throws IOException;
    }

    /** The service runs in a unit of systemd, which the guard kills and stops. */
    non-sealed interface ByUnit extends ResourceContainment {
        /** Returns the unit, or nothing if it must not be touched. */
        Optional<String> unit(String sid);

        /** Prepares for the kill of the unit, after which systemd runs its stop commands. */
        default void beforeKill(String sid) throws IOException {}

        /** Returns whether something may be left that only {@link #finishStop} ends. */
        default boolean outlivesUnit(String sid) {
            return false;
        }

        /** Ends what has outlived the unit, or throws. */
        default void finishStop(String sid, Duration limit) throws IOException {}
    }
}
