package org.quorate.ha.config;

import org.jspecify.annotations.Nullable;
import org.quorate.ha.ResourceOption;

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
        @Nullable String home,
        boolean autoRebalance,
        ServiceOptions options) {
    /** Creates a resource with the default options. */
    public Resource(
            String sid,
            RequestedState state,
            boolean failback,
            int maxRestart,
            int maxRelocate,
            @Nullable String group,
            @Nullable String home) {
        this(sid, state, failback, maxRestart, maxRelocate, group, home, true, ServiceOptions.defaults(sid));
    }

    public static Resource of(Section section, @Nullable String home) {
        return of(section, section, home);
    }

    /** Reads a resource, whose options are in a section of their own if it is a guest. */
    static Resource of(Section section, Section options, @Nullable String home) {
        return new Resource(
                section.type() + ":" + section.id(),
                RequestedState.parse(section.value(ResourceOption.STATE)),
                section.value(ResourceOption.FAILBACK).equals("1"),
                Integer.parseInt(section.value(ResourceOption.MAX_RESTART)),
                Integer.parseInt(section.value(ResourceOption.MAX_RELOCATE)),
                section.properties().get(ResourceOption.GROUP.key()),
                home,
                section.value(ResourceOption.AUTO_REBALANCE).equals("1"),
                ServiceOptions.of(new Section(section.type(), section.id(), options.properties())));
    }

    public boolean isManaged() {
        return state != RequestedState.IGNORED;
    }

    public Resource withHome(String node) {
        return new Resource(sid, state, failback, maxRestart, maxRelocate, group, node, autoRebalance, options);
    }

    public Resource withFailback(boolean enabled) {
        return new Resource(sid, state, enabled, maxRestart, maxRelocate, group, home, autoRebalance, options);
    }
}
