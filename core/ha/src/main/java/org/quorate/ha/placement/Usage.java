package org.quorate.ha.placement;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Counts the services of the online nodes during one round, and scores the nodes by that (spec 75 §6.3 and §6.4). */
public final class Usage {
    /** A unit has no configured size, so it counts like the smallest default guest. */
    private static final Load UNIT_LOAD = new Load(0, 1, 0, 512 << 20);

    private enum Scheduler {
        BASIC,
        STATIC,
        DYNAMIC
    }

    private static final class NodeUsage {
        /** Whether each service that is counted here runs. */
        final SortedMap<String, Boolean> services = new TreeMap<>();

        @Nullable
        Load withStarting;
    }

    private final SortedMap<String, NodeUsage> nodes = new TreeMap<>();
    private final Map<String, List<String>> countedOn = new HashMap<>();
    private final LoadFigures figures;
    private final Scheduler scheduler;
    private final String schedulerName;
    private final HaLog log;

    /** Counts the entries and the other running guests. If the scheduler cannot be set up, this warns and uses {@code basic}. */
    public Usage(ManagerStatus status, String schedulerName, Supplier<LoadFigures> source, HaLog log) {
        this.schedulerName = schedulerName;
        this.log = log;
        status.nodes.keySet().stream().filter(status::isOnline).forEach(node -> nodes.put(node, new NodeUsage()));
        Scheduler chosen = switch (schedulerName) {
            case "static" -> Scheduler.STATIC;
            case "dynamic" -> Scheduler.DYNAMIC;
            default -> Scheduler.BASIC;
        };
        if (chosen == Scheduler.BASIC && !schedulerName.equals("basic")) {
            log.warn("got unknown scheduler mode '" + schedulerName + "', using 'basic'");
        }
        LoadFigures read = LoadFigures.NONE;
        try {
            read = source.get();
            if (chosen != Scheduler.BASIC) {
                requireNodeFigures(read);
            }
        } catch (HaException failure) {
            log.warn("fallback to 'basic' scheduler mode, init for '" + schedulerName + "' failed - "
                    + failure.getMessage());
            chosen = Scheduler.BASIC;
        }
        figures = read;
        scheduler = chosen;
        status.services.forEach(this::recount);
        new TreeMap<>(figures.runningGuests()).forEach((sid, home) -> {
            if (!status.services.containsKey(sid) && nodes.containsKey(home)) {
                count(sid, List.of(home), true);
            }
        });
    }

    private void requireNodeFigures(LoadFigures read) {
        for (String node : nodes.keySet()) {
            String what = schedulerName + " node usage information for '" + node + "'";
            Load load = read.nodes().get(node);
            if (load == null) {
                throw new HaException("did not get " + what);
            }
            if (!(load.maxCpu() > 0 && load.maxMemory() > 0)) {
                throw new HaException(what + (load.maxCpu() > 0 ? " missing memory" : " missing cpu count"));
            }
        }
    }

    /** Returns the online nodes, sorted. */
    public Set<String> onlineNodes() {
        return nodes.keySet();
    }

    /** Returns the online nodes that the service occupies: its node, its target, or both in this order. */
    public List<String> occupiedBy(ServiceEntry entry) {
        List<String> occupied = new ArrayList<>(2);
        if (entry.state != ServiceState.STOPPED && entry.state != ServiceState.REQUEST_START) {
            if (entry.state != ServiceState.REQUEST_START_BALANCE && nodes.containsKey(entry.node)) {
                occupied.add(entry.node);
            }
            if (entry.state.isMove() && entry.target != null && nodes.containsKey(entry.target)) {
                occupied.add(entry.target);
            }
        }
        return occupied;
    }

    /** Counts the service as its entry now says. */
    public void recount(String sid, ServiceEntry entry) {
        List<String> occupied = occupiedBy(entry);
        count(sid, occupied, entry.state == ServiceState.STARTED ? entry.running : occupied.contains(entry.node));
    }

    private void count(String sid, List<String> occupied, boolean running) {
        for (String node : countedOn.getOrDefault(sid, List.of())) {
            changed(node).remove(sid);
        }
        countedOn.remove(sid);
        if (occupied.isEmpty()) {
            return;
        }
        if (scheduler != Scheduler.BASIC && loadOf(sid).isEmpty()) {
            log.warn("unable to add service '" + sid + "' - did not get " + schedulerName
                    + " service usage information for '" + sid + "'");
            return;
        }
        countedOn.put(sid, occupied);
        occupied.forEach(node -> changed(node).put(sid, running));
    }

    private SortedMap<String, Boolean> changed(String node) {
        NodeUsage usage = requireNonNull(nodes.get(node));
        usage.withStarting = null;
        return usage.services;
    }

    boolean isCounted(String sid) {
        return countedOn.containsKey(sid);
    }

    boolean usesLoads() {
        return scheduler != Scheduler.BASIC;
    }

    /** Returns what the service uses. For the static scheduler that is its maximum. */
    Optional<Load> loadOf(String sid) {
        return Optional.ofNullable(
                        figures.services().getOrDefault(sid, ServiceIds.isHostService(sid) ? UNIT_LOAD : null))
                .map(load -> scheduler == Scheduler.STATIC
                        ? new Load(load.maxCpu(), load.maxCpu(), load.maxMemory(), load.maxMemory())
                        : load);
    }

    /** Returns the loads by which the imbalance is judged, in the order of {@link #onlineNodes}. */
    Load[] presentLoads() {
        return nodes.keySet().stream()
                .map(node -> scheduler == Scheduler.STATIC
                        ? withStarting(node)
                        : requireNonNull(figures.nodes().get(node)))
                .toArray(Load[]::new);
    }

    /** Returns the node's load with the maxima of those of its services that the load does not include yet. */
    private Load withStarting(String node) {
        NodeUsage usage = requireNonNull(nodes.get(node));
        if (usage.withStarting == null) {
            Load measured = requireNonNull(figures.nodes().get(node));
            Load load =
                    scheduler == Scheduler.STATIC ? new Load(0, measured.maxCpu(), 0, measured.maxMemory()) : measured;
            for (Map.Entry<String, Boolean> service : usage.services.entrySet()) {
                if (scheduler == Scheduler.STATIC || !service.getValue()) {
                    load = started(load, loadOf(service.getKey()).orElseThrow());
                }
            }
            usage.withStarting = load;
        }
        return usage.withStarting;
    }

    private static Load started(Load node, Load service) {
        double cpu = service.maxCpu() == 0 ? node.maxCpu() : service.maxCpu();
        return new Load(node.cpu() + cpu, node.maxCpu(), node.memory() + service.maxMemory(), node.maxMemory());
    }

    /** Returns for each online node how well it suits the service. Lower is better. */
    Map<String, Double> scores(String sid) {
        Map<String, Double> scores = new HashMap<>();
        Optional<Load> service = usesLoads() ? loadOf(sid) : Optional.empty();
        if (service.isEmpty()) {
            nodes.forEach((node, usage) -> scores.put(node, (double) usage.services.size()));
            return scores;
        }
        Load[] base = nodes.keySet().stream().map(this::withStarting).toArray(Load[]::new);
        List<double[]> alternatives = new ArrayList<>();
        for (int i = 0; i < base.length; i++) {
            Load[] alternative = base.clone();
            alternative[i] = started(base[i], service.get());
            alternatives.add(Topsis.criteria(alternative));
        }
        double[] closeness = Topsis.scores(alternatives);
        nodes.keySet().forEach(node -> scores.put(node, -closeness[scores.size()]));
        return scores;
    }
}
