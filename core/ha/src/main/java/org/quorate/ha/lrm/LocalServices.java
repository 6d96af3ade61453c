package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeObservation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.StrayReport;

/** Finds out what runs on this node, and keeps units from running anywhere but where the master wants them. */
final class LocalServices {
    private final HaEnvironment env;
    private final ResourceDriver driver;
    private final JobQueue queue;
    private final StatusReader statuses;
    private SortedMap<String, Boolean> probes = new TreeMap<>();
    private StrayReport strays = StrayReport.NONE;
    private Set<String> absent = Set.of();

    /** The fencing token with which each service was last assigned to this node, as long as it may run here. */
    private final Map<String, Long> ownTokens = new HashMap<>();

    private long inventoryTerm;
    private SortedSet<String> inventory = new TreeSet<>();

    LocalServices(HaEnvironment env, ResourceDriver driver, JobQueue queue, StatusReader statuses) {
        this.statuses = statuses;
        this.env = env;
        this.driver = driver;
        this.queue = queue;
    }

    /** Notes that these services may run here from now on. */
    void expect(Set<String> sids) {
        if (sids.stream().anyMatch(absent::contains)) {
            absent.removeAll(sids);
        }
    }

    /** Notes that the guard has paused or killed the services. */
    void noteContainment() {
        queue.health().suspend();
        queue.guests().suspend();
    }

    /** Returns the answers to the master's probes, as of the last {@link #blockForeignServices}. */
    SortedMap<String, Boolean> probes() {
        return probes;
    }

    /** Returns whether the service belonged elsewhere and did not run here at the last {@link #blockForeignServices}, if that has succeeded. */
    boolean isKnownToBeAbsent(String sid) {
        return absent.contains(sid);
    }

    /** Returns the services that belong elsewhere but run here, as of the last {@link #blockForeignServices}. */
    StrayReport strays() {
        return strays;
    }

    /**
     * Returns the services of this node that run, or that a job may be starting.
     *
     * @throws HaException if that cannot be found out
     */
    SortedSet<String> mayRun() {
        StatusReader.Reading reading = statuses.read();
        // An old or deleted status may omit a service that runs here. The LRM would then close the watchdog that is to
        // end it.
        if (!reading.isBinding() || reading.status().masterNode == null) {
            return runningAmong(candidates());
        }
        return runningAmong(reading.status().services.entrySet().stream()
                .filter(each -> each.getValue().node.equals(env.node())
                        || env.node().equals(each.getValue().target)
                        || strays.sids().contains(each.getKey()))
                .map(Map.Entry::getKey)
                .toList());
    }

    /** Returns the services that can run here, for when no status says which of them belong here. */
    private List<String> candidates() {
        return env.store().readResources().bySid().values().stream()
                .filter(each -> each.isManaged()
                        && (driver.supports(ServiceIds.type(each.sid()))
                                || env.node().equals(each.home())))
                .map(Resource::sid)
                .toList();
    }

    private SortedSet<String> runningAmong(List<String> sids) {
        SortedSet<String> running = new TreeSet<>(queue.busyServices());
        List<String> asked = new ArrayList<>();
        // A guest whose type has no driver here may have been started by Proxmox's tools.
        sids.forEach(sid -> (driver.supports(ServiceIds.type(sid)) ? asked : running).add(sid));
        if (!asked.isEmpty()) {
            running.addAll(driver.running(asked));
        }
        return running;
    }

    /**
     * Answers a master that rebuilds its status, once no job can change the answer.
     *
     * @throws HaException if it cannot be found out what runs
     */
    void takeInventory(long term) {
        // A start that is under way would be missing from the answer, and the master would start the service elsewhere
        // too.
        if (queue.busyServices().isEmpty()) {
            inventory = runningAmong(candidates());
            inventoryTerm = term;
        }
    }

    /** Returns the node's observation with the last inventory. */
    NodeObservation observation(StatusVersion newest, SortedMap<Integer, Long> expired, boolean isSettled) {
        return new NodeObservation(newest, expired, inventoryTerm, inventory, isSettled);
    }

    /**
     * Blocks the managed units, answers the probes, and looks for services that run here although they belong elsewhere.
     *
     * @return whether any resource is configured
     * @throws HaException if the configuration cannot be read or the driver fails
     */
    boolean blockForeignServices(ManagerStatus status) {
        inventoryTerm = 0;
        inventory = new TreeSet<>();
        probes = new TreeMap<>();
        Resources configured = env.store().readResources();
        queue.health().follow(status, configured);
        queue.guests().follow(status, configured);
        Collection<Resource> resources = configured.bySid().values();
        boolean suspended = status.disarm != null && status.disarm.ignoresServices();
        SortedSet<String> units = new TreeSet<>();
        SortedMap<String, ServiceEntry> foreign = new TreeMap<>();
        for (Resource resource : resources) {
            String sid = resource.sid();
            if (!suspended && resource.isManaged() && driver.supports(ServiceIds.type(sid))) {
                if (ServiceIds.isHostService(sid)) {
                    units.add(sid);
                }
                ServiceEntry entry = status.services.get(sid);
                if (entry != null && isForeign(resource, entry)) {
                    foreign.put(sid, entry);
                }
            }
        }
        if (driver.supports(ServiceIds.UNIT_TYPE)) {
            driver.define(resources.stream()
                    .filter(each -> units.contains(each.sid()) && each.isDefined())
                    .toList());
            driver.block(units);
        }
        examine(foreign);
        ownTokens.keySet().retainAll(strays.sids());
        status.services.forEach((sid, entry) -> {
            if (entry.runState != RunState.PROBING && entry.staysOn(env.node())) {
                ownTokens.put(sid, entry.token);
            }
        });
        return !resources.isEmpty();
    }

    private boolean isForeign(Resource resource, ServiceEntry entry) {
        // A guest runs here during and after its migration, before the master has recorded that. A stop would interrupt
        // it.
        boolean arriving = env.node().equals(resource.home())
                || (env.node().equals(entry.target) && !ServiceIds.isHostService(resource.sid()));
        return entry.runState == RunState.PROBING || !(entry.node.equals(env.node()) || arriving);
    }

    private void examine(SortedMap<String, ServiceEntry> foreign) {
        Set<String> running = foreign.isEmpty() ? Set.of() : driver.running(foreign.keySet());
        SortedSet<String> found = new TreeSet<>();
        foreign.forEach((sid, entry) -> {
            boolean busy = queue.busyServices().contains(sid);
            if (entry.runState == RunState.PROBING) {
                // A job may be starting the unit, and "not running" would let the master start it on another node.
                if (!busy) {
                    probes.put(entry.uid, running.contains(sid));
                }
                if (running.contains(sid) && driver.isDegraded(sid)) {
                    queue.health().of(sid).ifPresent(ServiceHealth::notePartlyRunning);
                }
            } else if (busy || running.contains(sid)) {
                // The files were rolled back, and give the service to its former node. That node starts nothing that is
                // reported here.
                found.add(sid);
                if (!busy && entry.token > ownTokens.getOrDefault(sid, Long.MAX_VALUE)) {
                    // The node was paused, or wrongly confirmed off. A clean stop would write to the data of the new
                    // instance.
                    env.log().warn("killing service '" + sid + "', which node '" + entry.node + "' has taken over");
                    queue.add(Job.stop(sid, "0"));
                } else if (!busy
                        && (ServiceIds.isHostService(sid) || strays.sids().contains(sid))) {
                    // A guest may have begun to migrate here since the status was read, so it is stopped only at the
                    // second look.
                    env.log().warn("service '" + sid + "' runs here, but belongs to node '" + entry.node + "'");
                    queue.add(Job.stop(sid));
                }
            }
        });
        absent = new HashSet<>(foreign.keySet());
        absent.removeIf(sid -> running.contains(sid) || queue.busyServices().contains(sid));
        strays = new StrayReport(env.clock().monotonicMillis(), found);
    }
}
