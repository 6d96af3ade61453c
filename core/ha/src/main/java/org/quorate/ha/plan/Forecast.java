package org.quorate.ha.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.ha.crm.DryRun;
import org.quorate.ha.placement.HostFitness;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;

/** Predicts where services would end up after a change, by running the real master on a copy with LRMs that always succeed. */
public final class Forecast {
    /** A move takes two rounds, and can make a partner move. */
    private static final int ROUNDS = 12;

    /** No time passes in a forecast, so a silent LRM is given the mode for which the master passes it over at once. */
    private static final LrmStatus SILENT = new LrmStatus(null, LrmMode.UNKNOWN, 1, new TreeMap<>(), null);

    /**
     * What would happen to one service.
     *
     * @param fromNode empty for a service that is not managed yet, as is {@code fromState}
     * @param toNode empty for a service that would no longer be managed, as is {@code toState}
     */
    public record Change(String sid, String fromNode, String toNode, String fromState, String toState) {}

    private Forecast() {}

    /**
     * Returns the services whose node or state the change would affect, sorted. It assumes that no node fails, that a new unit runs
     * nowhere yet, and that there is no automatic balancing.
     *
     * @param readFile reads a file of the cluster, by its path below {@code /etc/pve}
     * @param changedFiles the new contents by path; a command is a new content of {@code ha/crm_commands}
     * @throws HaException if a file cannot be read or is damaged
     */
    public static List<Change> of(
            Function<String, Optional<String>> readFile, Map<String, String> changedFiles, ClusterView view) {
        Map<String, Optional<String>> snapshot = new HashMap<>();
        Function<String, Optional<String>> stable = path -> snapshot.computeIfAbsent(path, readFile);
        SortedMap<String, ServiceEntry> now =
                ManagerStatusJson.parse(stable.apply(PveStore.MANAGER_STATUS).orElse("")).services;
        SortedMap<String, ServiceEntry> without = outcome(stable, Map.of(), view, ROUNDS);
        SortedMap<String, ServiceEntry> with = outcome(stable, changedFiles, view, ROUNDS);
        SortedSet<String> sids = new TreeSet<>(without.keySet());
        sids.addAll(with.keySet());
        return sids.stream()
                .filter(sid -> !node(with, sid).equals(node(without, sid))
                        || !state(with, sid).equals(state(without, sid)))
                .map(sid -> new Change(sid, node(now, sid), node(with, sid), state(now, sid), state(with, sid)))
                .toList();
    }

    /**
     * Returns the node on which each service would be started once this node has been lost and fenced. That is the lost node itself
     * for a service that would wait for its data. Any other that would stay down is left out. Whether the node can be fenced, and quorum
     * kept, is not examined.
     *
     * @param readFile reads a file of the cluster, and gives the same answer each time
     * @throws HaException if a file cannot be read or is damaged
     */
    public static Map<String, String> afterLossOf(
            String lost, Function<String, Optional<String>> readFile, FixedClusterView view) {
        ManagerStatus status =
                ManagerStatusJson.parse(readFile.apply(PveStore.MANAGER_STATUS).orElse(""));
        FixedClusterView rest = view.without(lost).orElse(null);
        if (rest == null || status.disarm != null) {
            return Map.of();
        }
        status.nodes.put(lost, NodeState.UNKNOWN);
        Map<String, ServiceEntry> affected = status.servicesOn(lost);
        // The master does not fence a node for the services in these states.
        affected.values().removeIf(entry -> entry.state == ServiceState.ERROR || entry.state == ServiceState.FREEZE);
        for (ServiceEntry entry : affected.values()) {
            entry.state = ServiceState.RECOVERY;
            entry.clearParameters();
        }
        // One round recovers all services, and orders the moves that the rules then demand.
        Map<String, String> targets = new TreeMap<>();
        outcome(readFile, Map.of(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status)), rest, 1)
                .forEach((sid, entry) -> {
                    boolean isRecovered =
                            !entry.node.equals(lost) && (entry.state == ServiceState.STARTED || entry.state.isMove());
                    if (affected.containsKey(sid) && (isRecovered || !entry.hold.isEmpty())) {
                        targets.put(sid, Objects.requireNonNullElse(entry.target, entry.node));
                    }
                });
        return targets;
    }

    private static String node(Map<String, ServiceEntry> services, String sid) {
        ServiceEntry entry = services.get(sid);
        return entry == null || entry.runState == RunState.PROBING ? "" : entry.node;
    }

    private static String state(Map<String, ServiceEntry> services, String sid) {
        ServiceEntry entry = services.get(sid);
        return entry == null ? "" : entry.state.word();
    }

    private static SortedMap<String, ServiceEntry> outcome(
            Function<String, Optional<String>> readFile,
            Map<String, String> changedFiles,
            ClusterView view,
            int rounds) {
        ForecastEnvironment copy = new ForecastEnvironment(readFile, view);
        changedFiles.forEach(copy::write);
        for (String path : List.of(DatacenterConfig.PATH, ConfigurationReader.lastGoodPath(DatacenterConfig.PATH))) {
            copy.write(
                    path,
                    copy.read(path)
                            .orElse("")
                            .replaceAll("ha-auto-rebalance=(?i:1|on|yes|true)\\b", "ha-auto-rebalance=0"));
        }
        PveStore store = new PveStore(copy, copy.view()::guestHomes, copy, _ -> {});
        DryRun master = new DryRun(
                new HaEnvironment(HaPolicy.SAFE, copy.view(), store, copy, copy, copy, copy, RandomSource.seeded(0)));
        Set<String> silent = silentNodes(store, view);
        silent.forEach(node -> store.writeLrmStatus(node, SILENT));
        for (int round = 0; round < rounds; round++) {
            master.round();
            ManagerStatus status = store.readManagerStatus();
            view.members().forEach((node, present) -> {
                if (present && !silent.contains(node)) {
                    store.writeLrmStatus(node, simulateLrm(node, store.readLrmStatus(node), status, copy));
                }
            });
        }
        return store.readManagerStatus().services;
    }

    /** Returns the members whose LRM has run, but no longer reports. All LRMs are silent while there is no service. */
    private static Set<String> silentNodes(PveStore store, ClusterView view) {
        ManagerStatus status = store.readManagerStatus();
        Set<String> silent = new TreeSet<>();
        for (String node : view.members().keySet()) {
            LrmStatus lrm = store.readLrmStatus(node);
            if (view.members().getOrDefault(node, false)
                    && !status.services.isEmpty()
                    && !lrm.equals(LrmStatus.MISSING)
                    && HostFitness.seemsSilent(lrm, status)) {
                silent.add(node);
            }
        }
        return silent;
    }

    private static LrmStatus simulateLrm(
            String node, LrmStatus former, ManagerStatus status, ForecastEnvironment copy) {
        SortedMap<String, JobResult> results = new TreeMap<>();
        SortedMap<String, Boolean> probes = new TreeMap<>();
        status.services.forEach((sid, entry) -> {
            if (entry.runState == RunState.PROBING) {
                probes.put(entry.uid, false);
            } else if (entry.node.equals(node)) {
                results.put(entry.uid, new JobResult(sid, entry.state.word(), JobResult.SUCCESS));
                if (entry.target != null) {
                    copy.moveHome(sid, entry.target);
                }
            }
        });
        // Before the first service is added, no LRM has run.
        boolean unused = former.equals(LrmStatus.MISSING) || status.services.size() == probes.size();
        boolean ending = !unused && (former.mode() == LrmMode.RESTART || former.mode() == LrmMode.SHUTDOWN);
        LrmMode mode = ending
                ? former.effectiveMode()
                : status.isMaintenanceRequested(node)
                        ? LrmMode.MAINTENANCE
                        : status.disarm != null ? LrmMode.DISARM : LrmMode.ACTIVE;
        GuardReport guard = former.guard();
        GuardReport report = guard == null && !former.equals(LrmStatus.MISSING)
                ? null
                : new GuardReport(GuardState.ARMED, guard == null || guard.canRunServices(), new TreeSet<>(), probes);
        return new LrmStatus(
                LrmState.ACTIVE, mode, former.timestamp() + 1, results, report, former.failures(), LrmStatus.FEATURES);
    }
}
