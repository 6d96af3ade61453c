package org.quorate.management.ha;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.placement.HostFitness;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.placement.Usage;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Says what the rules mean for one service. The master's own {@link NodeSelector} decides which nodes are candidates. */
final class PlacementExplanation {
    /** Whether the master would consider a node for the service now, and why. */
    record Verdict(String node, boolean isCandidate, String reason) {}

    private final HaSnapshot snapshot;
    private final String sid;
    private final SectionFile sections;
    private final SectionFile ownFile;
    private final CompiledRules rules;
    private final Groups groups;
    private final StandbyData data;
    private final Usage usage;
    private final NodeSelector selector;

    PlacementExplanation(HaFiles files, HaSnapshot snapshot, String sid) {
        this.snapshot = snapshot;
        this.sid = sid;
        this.sections = files.effectiveRules();
        this.ownFile = files.store.read(SectionFormat.ofService(sid));
        this.rules = files.compiledRules();
        this.groups = files.store.readGroups();
        this.data = files.standbyData(snapshot.status());
        // The scheduler only ranks the candidates, so no load figures are needed.
        this.usage = new Usage(snapshot.status(), "basic", () -> LoadFigures.NONE, new UnusedLog());
        this.selector = new NodeSelector(snapshot.status(), rules, usage, (_, node) -> isFit(node));
    }

    /** Returns a sentence for each rule that names the service or holds for it. */
    List<String> rules() {
        List<String> sentences = new ArrayList<>();
        for (Section section : sections.sections()) {
            Rule rule = Rule.of(section);
            List<String> conflicts = rules.dropped().get(rule.id());
            String subject = "The rule '" + rule.id() + "' ";
            if (!rule.resources().contains(sid)) {
                rules.nodeRule(sid)
                        .filter(inherited -> inherited.id().equals(rule.id()))
                        .ifPresent(_ -> sentences.add(subject + "of a partner " + effect(rule) + '.'));
            } else if (section.get("disable").isPresent()) {
                sentences.add(subject + "is disabled.");
            } else if (conflicts != null) {
                sentences.add(subject + "is ignored: " + String.join("; ", new LinkedHashSet<>(conflicts)) + '.');
            } else {
                sentences.add(subject + effect(rule) + '.');
            }
        }
        StartOrder order = snapshot.resources().order();
        if (order.group(sid).size() > 1) {
            List<String> conflicts = rules.dropped().get(order.ruleOf(sid));
            String effect = effect(new Rule.ResourceAffinity(order.ruleOf(sid), order.group(sid), true));
            sentences.add(
                    conflicts == null
                            ? "The start order " + effect + '.'
                            : "The start order cannot keep its services on one node: "
                                    + String.join("; ", new LinkedHashSet<>(conflicts)) + '.');
        }
        if (sections.wordsOfDamage().contains(sid)) {
            sections.consequences().forEach(each -> sentences.add("The rule " + each + '.'));
        }
        if (sentences.isEmpty()) {
            sentences.add("No rule names it.");
        }
        ownFile.consequence(sid).ifPresent(each -> sentences.add("The resource " + each + '.'));
        if (snapshot.resource(sid).filter(resource -> !resource.autoRebalance()).isPresent()) {
            sentences.add("Automatic rebalancing does not move it.");
        }
        return sentences;
    }

    private String effect(Rule rule) {
        return switch (rule) {
            case Rule.NodeAffinity affinity
            when !affinity.positive() ->
                (affinity.strict() ? "forbids " : "avoids ")
                        + String.join(", ", affinity.priorities().keySet());
            case Rule.NodeAffinity affinity ->
                (affinity.strict() ? "allows only " : "prefers ")
                        + affinity.priorities().entrySet().stream()
                                .map(node -> node.getKey()
                                        + (node.getValue() == 0 ? "" : " (priority " + node.getValue() + ')'))
                                .collect(Collectors.joining(", "));
            case Rule.ResourceAffinity affinity ->
                (affinity.positive() ? "keeps it together with " : "keeps it apart from ")
                        + rule.resources().stream()
                                .filter(other -> !other.equals(sid))
                                .collect(Collectors.joining(", "));
        };
    }

    /** Returns why a started service stays on its node, or that it will leave. */
    String whyOn(ServiceEntry entry) {
        boolean failback = snapshot.resource(sid)
                .map(groups::apply)
                .map(Resource::failback)
                .orElse(true);
        String selected = selector.select(sid, entry, failback, NodeSelector.Preference.STAY)
                .orElse(null);
        if (selected == null) {
            return "It stays there although " + entry.node
                    + " is not a candidate, because no other node is one either.";
        }
        if (!selected.equals(entry.node)) {
            return selected.equals(entry.maintenanceNode)
                    ? "The master will move it back to " + selected + ", whose maintenance has ended."
                    : "The master will move it, because " + entry.node + " is not a candidate.";
        }
        if (!isSelectable(entry.node)) {
            return "It stays there although " + entry.node + " is not a candidate, because failback is off.";
        }
        String home = entry.maintenanceNode;
        if (home != null && !home.equals(entry.node)) {
            if (hasPartnerOn(entry.node)) {
                return "It does not return to " + home
                        + " after the maintenance by itself, because its partners hold it. Move one of them, and the others follow.";
            }
            if (!failback) {
                return "It does not return to " + home + " after the maintenance, because failback is off.";
            }
            if (!snapshot.status().isOnline(home)) {
                return "It returns to " + home + " when the maintenance of that node has ended.";
            }
        }
        return "It stays there, because the rules prefer no other node to " + entry.node + '.';
    }

    private boolean hasPartnerOn(String node) {
        return rules.positivePartners(sid).stream()
                .flatMap(partner -> snapshot.entry(partner).stream())
                .anyMatch(partner -> usage.occupiedBy(partner).contains(node));
    }

    /** A node is a candidate exactly if the master would leave the service on it. */
    private boolean isSelectable(String node) {
        return selector.select(
                        sid, new ServiceEntry(ServiceState.STARTED, node, ""), true, NodeSelector.Preference.STAY)
                .filter(node::equals)
                .isPresent();
    }

    boolean hasCandidate() {
        return verdicts().stream().anyMatch(Verdict::isCandidate);
    }

    List<Verdict> verdicts() {
        return snapshot.status().nodes.keySet().stream()
                .map(node -> objection(node)
                        .map(reason -> new Verdict(node, false, reason))
                        .orElseGet(() -> new Verdict(node, true, "candidate")))
                .toList();
    }

    private Optional<String> objection(String node) {
        NodeState state = snapshot.status().stateOf(node);
        if (state != NodeState.ONLINE) {
            return Optional.of(state == NodeState.MAINTENANCE ? "in maintenance" : "not online (" + state.word() + ')');
        }
        Rule.NodeAffinity rule = rules.nodeRule(sid).orElse(null);
        if (rule != null && !rule.allows(node)) {
            return Optional.of("not allowed by the strict rule '" + rule.id() + "'");
        }
        return unfitness(node)
                .or(() -> isSelectable(node) ? Optional.empty() : Optional.of(whyNotSelected(node, rule)));
    }

    private String whyNotSelected(String node, Rule.@Nullable NodeAffinity rule) {
        List<String> rivals = rules.negativePartners(sid).stream()
                .filter(partner -> snapshot.entry(partner)
                        .filter(entry -> usage.occupiedBy(entry).contains(node))
                        .isPresent())
                .toList();
        if (!rivals.isEmpty()) {
            return "has " + String.join(", ", rivals) + ", which must be kept apart from it";
        }
        boolean isOutranked = rule != null
                && usage.onlineNodes().stream()
                        .filter(this::isFit)
                        .anyMatch(other -> rule.priorityOf(other) > rule.priorityOf(node));
        if (rule != null && isOutranked && !rule.positive()) {
            return "avoided by the rule '" + rule.id() + "' while another node is available";
        }
        return isOutranked
                ? "allowed, but a node of higher priority is online"
                : "allowed, but it must be together with " + String.join(", ", rules.positivePartners(sid));
    }

    boolean isFit(String node) {
        return unfitness(node).isEmpty();
    }

    /** Returns why Quorate's master gives the node no service. Proxmox's master does not ask. */
    private Optional<String> unfitness(String node) {
        if (snapshot.status().fencing == null) {
            return Optional.empty();
        }
        if (snapshot.resources().isPinned(sid)
                && snapshot.entry(sid).filter(entry -> entry.node.equals(node)).isEmpty()) {
            return Optional.of("cannot start it while its configuration is damaged");
        }
        LrmStatus lrm = snapshot.lrm(node);
        return HostFitness.obstacle(sid, lrm, HostFitness.seemsSilent(lrm, snapshot.status()))
                .or(() -> data.fault(sid, node).map(fault -> fault.replaceFirst("^on \\S+, ", "")))
                .or(() -> HostFitness.failure(sid, lrm));
    }

    /** The basic scheduler has nothing to report. */
    private static final class UnusedLog implements HaLog {
        @Override
        public void log(Level level, String message) {}

        @Override
        public void event(HaEvent event) {}

        @Override
        public void notifyFencing(String node, boolean succeeded, String text) {}
    }
}
