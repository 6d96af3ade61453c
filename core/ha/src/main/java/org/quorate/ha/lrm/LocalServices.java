package org.quorate.ha.lrm;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.status.Custody;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;

/** Finds out what runs on this node, and keeps units from running anywhere but where the master wants them. */
final class LocalServices {
    private final HaEnvironment env;
    private final ResourceDriver driver;
    private final JobQueue queue;
    private SortedMap<String, Boolean> probes = new TreeMap<>();

    LocalServices(HaEnvironment env, ResourceDriver driver, JobQueue queue) {
        this.env = env;
        this.driver = driver;
        this.queue = queue;
    }

    /** Returns the answers to the master's probes, as of the last {@link #confineUnits}. */
    SortedMap<String, Boolean> probes() {
        return probes;
    }

    /**
     * Returns the services of this node that run, or that a job may be starting.
     *
     * @throws HaException if that cannot be found out
     */
    SortedSet<String> mayRun() {
        SortedSet<String> running = new TreeSet<>(queue.busyServices());
        List<String> asked = new ArrayList<>();
        env.store().readManagerStatus().services.forEach((sid, entry) -> {
            if (entry.node.equals(env.node()) || env.node().equals(entry.target)) {
                // A guest whose type has no driver here may have been started by Proxmox's tools.
                (driver.supports(ServiceIds.type(sid)) ? asked : running).add(sid);
            }
        });
        if (!asked.isEmpty()) {
            running.addAll(driver.running(asked));
        }
        return running;
    }

    /**
     * Blocks the managed units, answers the probes, and queues a stop for each unit that runs here although it belongs elsewhere.
     *
     * @return whether any resource is configured
     * @throws HaException if the configuration cannot be read or the driver fails
     */
    boolean confineUnits(ManagerStatus status) {
        probes = new TreeMap<>();
        Collection<Resource> resources = env.store().readResources().bySid().values();
        if (!driver.supports(ServiceIds.UNIT_TYPE)) {
            return !resources.isEmpty();
        }
        SortedSet<String> units = new TreeSet<>();
        if (status.disarm == null || !status.disarm.ignoresServices()) {
            resources.stream()
                    .filter(Resource::isManaged)
                    .map(Resource::sid)
                    .filter(ServiceIds::isUnit)
                    .forEach(units::add);
        }
        driver.block(units);
        SortedMap<String, ServiceEntry> foreign = new TreeMap<>();
        for (String sid : units) {
            ServiceEntry entry = status.services.get(sid);
            if (entry != null && (entry.custody == Custody.PROBING || !entry.node.equals(env.node()))) {
                foreign.put(sid, entry);
            }
        }
        Set<String> running = foreign.isEmpty() ? Set.of() : driver.running(foreign.keySet());
        foreign.forEach((sid, entry) -> {
            boolean busy = queue.busyServices().contains(sid);
            if (entry.custody == Custody.PROBING) {
                if (!busy) {
                    probes.put(entry.uid, running.contains(sid));
                }
            } else if (running.contains(sid) && !busy) {
                env.log().warn("service '" + sid + "' runs here, but belongs to node '" + entry.node + "'");
                queue.add(Job.stop(sid));
            }
        });
        return !resources.isEmpty();
    }
}
