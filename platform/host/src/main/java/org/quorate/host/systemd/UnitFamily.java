package org.quorate.host.systemd;

import java.util.List;
import java.util.stream.Stream;

/**
 * A unit with its <em>parts</em>: the units that run only because it does, and so must be blocked, stopped and contained with it.
 *
 * @param parts in the order in which they are stopped, after the unit itself
 * @param prerequisites the other services and mounts of disks that it starts, which may run on every node
 */
public record UnitFamily(UnitDefinition unit, List<UnitDefinition> parts, List<UnitDefinition> prerequisites) {
    /** Returns the unit, followed by its parts. */
    public List<UnitDefinition> members() {
        return Stream.concat(Stream.of(unit), parts.stream()).toList();
    }

    /** Returns whether the unit only stands for its parts, as Debian's postgresql.service does. */
    public boolean isUmbrella() {
        return unit.doesNothing() && parts.stream().anyMatch(UnitDefinition::isDaemon);
    }
}
