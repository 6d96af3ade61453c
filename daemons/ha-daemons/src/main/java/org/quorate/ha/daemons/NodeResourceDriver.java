package org.quorate.ha.daemons;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.HealthCheck;
import org.quorate.ha.config.Resource;
import org.quorate.ha.daemons.address.AddressDriver;
import org.quorate.ha.daemons.health.HealthChecks;
import org.quorate.ha.daemons.ocf.OcfDriver;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.spi.ResourceDriver;

/** Passes each service to the driver of its type, and adds the operator's health check to the driver's own. */
record NodeResourceDriver(ResourceDriver units, ResourceDriver addresses, ResourceDriver agents, ResourceDriver guests)
        implements ResourceDriver {
    /** Returns the drivers of this machine. */
    static NodeResourceDriver of(ResourceDriver units, ResourceDriver guests, Consumer<String> warnings) {
        return new NodeResourceDriver(units, new AddressDriver(warnings), new OcfDriver(units, warnings), guests);
    }

    @Override
    public boolean supports(String type) {
        return all().stream().anyMatch(driver -> driver.supports(type));
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        Set<String> running = new TreeSet<>();
        for (ResourceDriver driver : all()) {
            Set<String> own = sidsOf(driver, sids);
            if (!own.isEmpty()) {
                running.addAll(driver.running(own));
            }
        }
        return running;
    }

    @Override
    public void start(String sid) {
        driverOf(sid).start(sid);
    }

    @Override
    public void start(String sid, long token) {
        driverOf(sid).start(sid, token);
    }

    /** The driver of units gets all host services, because it needs their start order and the mounts of OCF resources. */
    @Override
    public void define(Collection<Resource> resources) {
        for (ResourceDriver driver : all()) {
            driver.define(resources.stream()
                    .filter(each -> driver.equals(units) || driverOf(each.sid()).equals(driver))
                    .toList());
        }
    }

    @Override
    public Optional<String> check(Resource resource) {
        HealthCheck check = resource.options().check();
        Duration timeout = Duration.ofSeconds(resource.options().checkSeconds());
        return driverOf(resource.sid())
                .check(resource)
                .or(() -> check == null ? Optional.empty() : HealthChecks.run(check, timeout));
    }

    @Override
    public void retain(String sid) {
        driverOf(sid).retain(sid);
    }

    @Override
    public Optional<String> inspectLock(String sid) {
        return driverOf(sid).inspectLock(sid);
    }

    @Override
    public GuestActivity activity(Resource resource, long formerIo) {
        return driverOf(resource.sid()).activity(resource, formerIo);
    }

    @Override
    public boolean isDegraded(String sid) {
        return driverOf(sid).isDegraded(sid);
    }

    @Override
    public boolean isRestarting(String sid) {
        return driverOf(sid).isRestarting(sid);
    }

    @Override
    public Optional<String> obstacle(Resource resource) {
        return driverOf(resource.sid()).obstacle(resource);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        driverOf(sid).stop(sid, timeoutSeconds);
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        return driverOf(sid).move(sid, target, live, options);
    }

    @Override
    public Optional<String> moveRefusal(String sid, String target, boolean live) {
        return driverOf(sid).moveRefusal(sid, target, live);
    }

    @Override
    public void block(Set<String> unitSids) {
        units.block(sidsOf(units, unitSids));
    }

    private List<ResourceDriver> all() {
        return List.of(units, addresses, agents, guests);
    }

    private Set<String> sidsOf(ResourceDriver driver, Collection<String> sids) {
        return sids.stream().filter(sid -> driverOf(sid).equals(driver)).collect(Collectors.toCollection(TreeSet::new));
    }

    private ResourceDriver driverOf(String sid) {
        return ResourceType.find(ServiceIds.type(sid))
                .map(type -> switch (type) {
                    case UNIT -> units;
                    case ADDRESS -> addresses;
                    case OCF -> agents;
                    case VM, CT -> guests;
                })
                .orElse(guests);
    }
}
