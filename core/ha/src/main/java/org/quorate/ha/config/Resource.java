package org.quorate.ha.config;

import org.jspecify.annotations.Nullable;

/**
 * The configuration of one service, with its defaults filled in.
 *
 * @param home the node that has the guest's configuration file; null for a unit, and for a guest that no longer exists
 */
public record Resource(
        String sid,
        RequestedState state,
        boolean failback,
        int maxRestart,
        int maxRelocate,
        @Nullable String group,
        @Nullable String home) {
    public static Resource of(Section section, @Nullable String home) {
        return new Resource(
                section.type() + ":" + section.id(),
                RequestedState.parse(section.get("state").orElse("started")),
                section.flag("failback", true),
                section.get("max_restart").map(Integer::valueOf).orElse(1),
                section.get("max_relocate").map(Integer::valueOf).orElse(1),
                section.properties().get("group"),
                home);
    }

    public boolean isManaged() {
        return state != RequestedState.IGNORED;
    }

    public Resource withHome(String node) {
        return new Resource(sid, state, failback, maxRestart, maxRelocate, group, node);
    }

    public Resource withFailback(boolean enabled) {
        return new Resource(sid, state, enabled, maxRestart, maxRelocate, group, home);
    }
}
