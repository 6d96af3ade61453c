package org.quorate.ha.placement;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Load;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Proposes a move when the load has been uneven for long enough (spec 75 §6.5). One master has one balancer. */
public final class Balancer {
    private record Candidate(String leader, int source, int target, double cpu, double memory) {
        Load[] appliedTo(Load[] nodes) {
            Load[] after = nodes.clone();
            after[source] = plus(nodes[source], -cpu, -memory);
            after[target] = plus(nodes[target], cpu, memory);
            return after;
        }

        private static Load plus(Load node, double cpu, double memory) {
            return new Load(
                    Math.max(0, node.cpu() + cpu),
                    node.maxCpu(),
                    Math.max(0, node.memory() + memory),
                    node.maxMemory());
        }
    }

    private final HaLog log;
    private int unevenRounds;

    public Balancer(HaLog log) {
        this.log = log;
    }

    /**
     * Looks at the load of one round, and logs the move that it returns.
     *
     * @param mayMove false for a service that must stay, which keeps its positive partners in place too
     */
    public Optional<MoveCommand> balance(NodeSelector selector, HaSettings settings, Predicate<String> mayMove) {
        if (!settings.autoRebalance()
                || (settings.threshold() == 0 && settings.margin() == 0)
                || !List.of("static", "dynamic").contains(settings.scheduler())
                || selector.status().services.values().stream().anyMatch(Balancer::isMoving)) {
            return Optional.empty();
        }
        double before = imbalance(selector.usage());
        unevenRounds = before <= settings.threshold() ? 0 : unevenRounds + 1;
        if (unevenRounds == 0 || unevenRounds < settings.holdRounds()) {
            return Optional.empty();
        }
        unevenRounds = 0;
        List<String> nodes = List.copyOf(selector.usage().onlineNodes());
        List<Candidate> candidates = candidates(selector, nodes, mayMove);
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        Load[] loads = selector.usage().presentLoads();
        Candidate best = best(candidates, loads, settings.topsis());
        double after = truncated(imbalance(best.appliedTo(loads)));
        if ((before - after) / before < settings.margin()) {
            return Optional.empty();
        }
        MoveCommand move = new MoveCommand(
                ServiceIds.migratesLive(best.leader()) ? "migrate" : "relocate",
                best.leader(),
                nodes.get(best.target()));
        log.info("auto rebalance - " + move.task() + " " + move.sid() + " to " + move.node()
                + " (expected change for imbalance from " + percent(before) + " to " + percent(after) + ")");
        return Optional.of(move);
    }

    private static boolean isMoving(ServiceEntry entry) {
        return entry.state == ServiceState.MIGRATE
                || entry.state == ServiceState.RELOCATE
                || (!entry.command.isEmpty() && List.of("migrate", "relocate").contains(entry.command.getFirst()));
    }

    /** Rounds the exact binary value, as C does. Java's formatter would round the shortest decimal one. */
    private static String percent(double fraction) {
        return new BigDecimal(100 * fraction).setScale(1, RoundingMode.HALF_EVEN) + "%";
    }

    /** Returns the services that must move together, by the first of them. */
    private static SortedMap<String, SortedSet<String>> bundles(NodeSelector selector) {
        SortedMap<String, ServiceEntry> started = new TreeMap<>(selector.status().services);
        started.values().removeIf(entry -> entry.state != ServiceState.STARTED);
        SortedMap<String, SortedSet<String>> bundles = new TreeMap<>();
        started.forEach((sid, entry) -> {
            SortedSet<String> bundle = selector.rules().positivePartners(sid);
            bundle.removeIf(partner -> !started.containsKey(partner));
            bundle.add(sid);
            if (bundle.stream()
                    .allMatch(member -> requireNonNull(started.get(member)).node.equals(entry.node))) {
                bundles.put(bundle.first(), bundle);
            }
        });
        return bundles;
    }

    private List<Candidate> candidates(NodeSelector selector, List<String> nodes, Predicate<String> mayMove) {
        List<Candidate> candidates = new ArrayList<>();
        for (Map.Entry<String, SortedSet<String>> bundle : bundles(selector).entrySet()) {
            String leader = bundle.getKey();
            if (!mayMove.test(leader)
                    || !selector.rules().positivePartners(leader).stream().allMatch(mayMove)) {
                continue;
            }
            String node = requireNonNull(selector.status().services.get(leader)).node;
            SortedSet<String> targets = selector.targets(leader, node);
            if (!targets.isEmpty() && !(selector.usage().isCounted(leader) && nodes.contains(node))) {
                log.warn("unable to score best balancing migration - leader '" + leader
                        + "' is not present in the cluster usage");
                return List.of();
            }
            List<Load> members = bundle.getValue().stream()
                    .flatMap(sid -> selector.usage().loadOf(sid).stream())
                    .toList();
            double cpu = members.stream().mapToDouble(Load::cpu).sum();
            double memory = members.stream().mapToDouble(Load::memory).sum();
            int source = Collections.binarySearch(nodes, node);
            targets.forEach(target -> candidates.add(
                    new Candidate(leader, source, Collections.binarySearch(nodes, target), cpu, memory)));
        }
        return candidates;
    }

    private static Candidate best(List<Candidate> candidates, Load[] loads, boolean topsis) {
        double[] scores = topsis
                ? Topsis.scores(candidates.stream()
                        .map(each -> Topsis.criteria(each.appliedTo(loads)))
                        .toList())
                : candidates.stream()
                        .mapToDouble(each -> -truncated(imbalance(each.appliedTo(loads))))
                        .toArray();
        int best = 0;
        for (int i = 1; i < scores.length; i++) {
            best = scores[i] > scores[best] ? i : best;
        }
        return candidates.get(best);
    }

    /** Keeps 15 decimals, so that errors of rounding decide nothing. */
    private static double truncated(double imbalance) {
        return Math.floor(imbalance * 1e15) / 1e15;
    }

    /** Returns the imbalance of the online nodes, which is 0 with a scheduler that knows no loads. */
    public static double imbalance(Usage usage) {
        return usage.usesLoads() ? imbalance(usage.presentLoads()) : 0;
    }

    /** Returns the standard deviation of the nodes' loads over their mean, scaled so that all load on one node gives 1. */
    private static double imbalance(Load[] nodes) {
        double[] loads = new double[nodes.length];
        Arrays.setAll(loads, i -> (nodes[i].cpu() / nodes[i].maxCpu() + nodes[i].memory() / nodes[i].maxMemory()) / 2);
        // States that differ only in the order of their nodes must tie exactly, so the sums are taken in one order.
        Arrays.sort(loads);
        double total = 0;
        for (double load : loads) {
            total += load;
        }
        if (loads.length < 2 || total == 0) {
            return 0;
        }
        double mean = total / loads.length;
        double squares = 0;
        for (double load : loads) {
            squares += (load - mean) * (load - mean);
        }
        return Math.sqrt(squares / loads.length) / mean / Math.sqrt(loads.length - 1.0);
    }
}
