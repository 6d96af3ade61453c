package org.quorate.ha.lease;

import java.util.List;
import java.util.Set;

/**
 * What a verified containment has left, and what must stay so until it ends.
 *
 * @param paused the ids of the services that may have paused processes; nothing may be left of the others
 */
public record ContainedServices(List<GuardedService> services, Set<String> paused) {
    /**
     * A reason why the containment no longer counts as verified.
     *
     * @param returned the ids of the services that run again; empty if one only might
     * @param reason a clause such as {@code vm:100 has come back}
     */
    public record Violation(Set<String> returned, String reason) {}
}
