package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** What the steps of a fix do on each node. */
public final class FixEffects {
    /** One verb of systemctl for one unit. */
    record UnitCall(long node, Systemctl verb, String unit) {}

    private final boolean isLocalCluster;
    private final Map<Long, Set<FixEffect>> byNode = new LinkedHashMap<>();
    private final List<UnitCall> unitCalls = new ArrayList<>();
    private final List<FixStep.Described> descriptions = new ArrayList<>();

    public FixEffects(ClusterFacts cluster, FixStep fix) {
        isLocalCluster = cluster.localDirOption() != null;
        collect(fix, cluster.own().id());
    }

    private void collect(FixStep step, long node) {
        switch (step) {
            case FixStep.Command command -> at(node).addAll(command.effects());
            case FixStep.OfUnits call -> call.units().forEach(unit -> collect(new UnitCall(node, call.verb(), unit)));
            case FixStep.Copy copy -> {
                at(copy.from());
                at(copy.to()).add(FixEffect.General.CHANGES);
            }
            case FixStep.OnNode placed -> collect(placed.step(), placed.node());
            case FixStep.Joined joined -> joined.steps().forEach(each -> collect(each, node));
            case FixStep.WithSubstitute choice -> collect(choice.preferred(), node);
            case FixStep.Described described -> {
                collect(described.step(), node);
                descriptions.add(described);
            }
        }
    }

    private void collect(UnitCall call) {
        unitCalls.add(call);
        Set<FixEffect> effects = at(call.node());
        effects.add(FixEffect.General.CHANGES);
        // In a local cluster, one process is both corosync and pmxcfs.
        String unit =
                isLocalCluster && call.unit().equals(SystemdUnitFacts.FILES) ? SystemdUnitFacts.ENGINE : call.unit();
        if (call.verb().stops()) {
            effects.addAll(List.of(new FixEffect.Stops(unit), new FixEffect.Stops(call.unit())));
        }
        if (call.verb().starts()) {
            effects.addAll(List.of(new FixEffect.Starts(unit), new FixEffect.Starts(call.unit())));
        }
    }

    private Set<FixEffect> at(long node) {
        return byNode.computeIfAbsent(node, _ -> new LinkedHashSet<>());
    }

    /** Returns the nodes on which a step runs, or from which one copies a file. */
    Set<Long> nodes() {
        return byNode.keySet();
    }

    Set<FixEffect> on(long node) {
        return byNode.getOrDefault(node, Set.of());
    }

    List<Long> nodesWith(FixEffect effect) {
        return nodes().stream().filter(node -> on(node).contains(effect)).toList();
    }

    public boolean onlyReads() {
        return !has(FixEffect.General.CHANGES);
    }

    boolean has(FixEffect effect) {
        return any(effect::equals);
    }

    boolean any(Predicate<FixEffect> condition) {
        return byNode.values().stream().flatMap(Set::stream).anyMatch(condition);
    }

    boolean stops(long node, String unit) {
        return on(node).contains(new FixEffect.Stops(unit));
    }

    boolean restarts(long node, String unit) {
        return stops(node, unit) && on(node).contains(new FixEffect.Starts(unit));
    }

    List<UnitCall> unitCalls() {
        return unitCalls;
    }

    /** Returns the phrases that the checks have given for losses, or else those that reassure. */
    List<String> phrases(boolean ofLosses) {
        return descriptions.stream()
                .filter(each -> each.isLoss() == ofLosses)
                .map(FixStep.Described::phrase)
                .toList();
    }
}
