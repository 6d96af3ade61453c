package org.quorate.simulation.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.store.PveStore;
import org.quorate.simulation.InvariantViolation;

/** Stands in for the preflight, which tells the master of overdue replicas. No service is recovered onto one (NoStaleStart). */
public final class ObservedReplicas {
    private final HaSimulation all;
    private final Map<String, String> linesByService = new TreeMap<>();

    /** When the lines of each service were last changed in the file. */
    private final Map<String, Long> storedNanos = new HashMap<>();

    ObservedReplicas(HaSimulation all) {
        this.all = all;
    }

    /** Stores that the replicas on these nodes are overdue, and no others. */
    public void observe(ModelService service, List<Integer> overdue) {
        String home = Objects.requireNonNull(service.lastHost()).name();
        linesByService.put(
                service.id(),
                overdue.stream()
                        .map(id -> lineOf(service, home, all.machine(id).name()))
                        .collect(Collectors.joining()));
        storedNanos.remove(service.id());
        all.operator().configure(mount -> {
            mount.write(PveStore.OBJECTIONS, String.join("", linesByService.values()));
            storedNanos.put(service.id(), all.nowNanos());
        });
    }

    private static String lineOf(ModelService service, String home, String node) {
        return "replica " + service.id() + ' ' + home + ' ' + node + " 1 on " + node + ", the replica is overdue\n";
    }

    /** Returns what the tree of the reader says about a replica. */
    static boolean isOverdue(ModelService service, String home, String node, HaMachine reader) {
        return !home.equals(node)
                && Objects.requireNonNullElse(reader.peek(PveStore.OBJECTIONS), "")
                        .contains(lineOf(service, home, node));
    }

    /** A master reads the file once in a round, so only a line from before the end of the service is certain to have reached it. */
    void onRecovery(ModelService service, HaMachine master, String node) {
        ServiceEntry entry = ManagerStatusJson.parse(
                        Objects.requireNonNullElse(master.peek(PveStore.MANAGER_STATUS), ""))
                .services
                .get(service.id());
        if (entry != null
                && isOverdue(service, entry.node, node, master)
                && storedNanos.getOrDefault(service.id(), Long.MAX_VALUE) < service.changedNanos()) {
            all.violated(new InvariantViolation(
                    "NoStaleStart", service.id() + " is recovered onto the overdue replica of " + node));
        }
    }
}
