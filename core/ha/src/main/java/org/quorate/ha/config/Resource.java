package org.quorate.ha.config;

import org.jspecify.annotations.Nullable;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;

/**
 * The configuration of one service, with its defaults filled in.
 *
 * @param home the node that has the guest's configuration file; null for a unit, and for a guest that no longer exists
 * @param isHeld whether its section is damaged and has no last good meaning. The master does not begin to manage such a service.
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
        boolean isHeld,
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
        this(sid, state, failback, maxRestart, maxRelocate, group, home, true, false, ServiceOptions.defaults(sid));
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
                false,
                ServiceOptions.of(new Section(section.type(), section.id(), options.properties())));
    }

    /** Returns a held resource. Of the lines that can be read, it takes only those that keep it where it is. */
    static Resource held(Section readable, @Nullable String home) {
        Section cautious = Section.of(readable.type(), readable.id())
                .with(ServiceOptions.ON_ISOLATION, OnIsolation.RESET.word())
                .with(ResourceOption.AFTER.key(), readable.value(ResourceOption.AFTER));
        Resource read = of(readable, home);
        return new Resource(
                read.sid, read.state, false, 1, 1, read.group, home, false, true, ServiceOptions.of(cautious));
    }

    /** Returns whether it is known how to start and check the service. A guest has that in its own file. */
    public boolean isDefined() {
        return !isHeld || !ServiceIds.isHostService(sid);
    }

    public boolean isManaged() {
        return state != RequestedState.IGNORED;
    }

    public Resource withHome(String node) {
        return new Resource(sid, state, failback, maxRestart, maxRelocate, group, node, autoRebalance, isHeld, options);
    }

    public Resource withFailback(boolean enabled) {
        return new Resource(sid, state, enabled, maxRestart, maxRelocate, group, home, autoRebalance, isHeld, options);
    }
}
