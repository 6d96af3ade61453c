package org.quorate.ha.daemons;

import java.util.Collection;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ResourceDriver;

/** Passes each service to the driver of its type. */
record NodeResourceDriver(ResourceDriver units, ResourceDriver guests) implements ResourceDriver {
    @Override
    public boolean supports(String type) {
        return units.supports(type) || guests.supports(type);
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        Set<String> running = new TreeSet<>(
                units.running(sids.stream().filter(ServiceIds::isHostService).toList()));
        running.addAll(guests.running(
                sids.stream().filter(sid -> !ServiceIds.isHostService(sid)).toList()));
        return running;
    }

    @Override
    public void start(String sid) {
        of(sid).start(sid);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        of(sid).stop(sid, timeoutSeconds);
    }

    @Override
    public boolean move(String sid, String target, boolean live) {
        return of(sid).move(sid, target, live);
    }

    @Override
    public void block(Set<String> unitSids) {
        units.block(unitSids);
    }

    private ResourceDriver of(String sid) {
        return ServiceIds.isHostService(sid) ? units : guests;
    }
}
