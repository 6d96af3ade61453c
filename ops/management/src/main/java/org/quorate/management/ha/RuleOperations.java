package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.ha.HaException;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.placement.RuleChecks;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;

/** Reads and changes the affinity rules. The checks are in Proxmox's order, and have its messages (spec 75 §13). */
record RuleOperations(HaFiles files) {
    static final String ADD_FAILED = "create ha rule failed: ";
    static final String SET_FAILED = "update HA rules failed: ";

    /** Returns the rules in their order, including those that groups imply. An empty type or resource matches all. */
    List<ObjectNode> list(String type, String resource) {
        List<Section> stored = files.store.readRules().sections();
        SectionFile rules = files.effectiveRules();
        SortedMap<String, List<String>> findings =
                files.ruleFindings(rules, files.store.readResources().order());
        List<ObjectNode> list = new ArrayList<>();
        int position = 0;
        for (Section rule : rules.sections()) {
            position++;
            if ((type.isEmpty() || rule.type().equals(type))
                    && (resource.isEmpty() || Rule.of(rule).resources().contains(resource))) {
                // An implied rule has the position that a new rule would get (spec 75 §2.2).
                int order = position <= stored.size() ? position : Math.min(2, position);
                ObjectNode json = Sections.json(rules, rule, "rule").put("order", order);
                findings.getOrDefault(rule.id(), List.of())
                        .forEach(reason -> json.withObjectProperty("errors")
                                .withArrayProperty("resources")
                                .add(reason));
                list.add(json);
            }
        }
        list.sort(Comparator.comparingInt(rule -> rule.path("order").asInt()));
        return list;
    }

    ObjectNode read(String id) {
        return list("", "").stream()
                .filter(rule -> rule.path("rule").asText().equals(id))
                .findFirst()
                .orElseThrow(() -> new HaException("no such ha rule '" + id + "'"));
    }

    void add(ValidatedParameters parameters) {
        requireNoGroups("create");
        String id = parameters.text("rule");
        files.change(ADD_FAILED, () -> {
            SectionFile rules = files.store.readRules();
            if (rules.get(id).isPresent()) {
                throw new HaException("HA rule '" + id + "' already defined");
            }
            write(rules, Section.of(parameters.text("type"), id), parameters);
        });
    }

    void set(ValidatedParameters parameters) {
        requireNoGroups("update");
        String id = parameters.text("rule");
        files.change(SET_FAILED, () -> {
            SectionFile rules = files.store.readRules();
            Sections.requireUnchanged(rules, parameters);
            rules.requireIntact(id);
            Section rule = rules.get(id).orElseThrow(() -> new HaException("HA rule '" + id + "' does not exist"));
            if (!rule.type().equals(parameters.text("type"))) {
                throw new HaException("HA rule '" + id + "' has the type " + rule.type() + ", which cannot be changed");
            }
            write(rules, rule, parameters);
        });
    }

    void remove(String id) {
        files.change("delete ha rule failed: ", () -> {
            SectionFile rules = files.store.readRules();
            if (rules.get(id).isPresent() || rules.isDamaged(id)) {
                files.store.write(rules.without(id));
            }
        });
    }

    private void requireNoGroups(String verb) {
        if (files.hasGroups()) {
            throw new HaException("cannot " + verb + " ha rule: ha groups have not been migrated yet");
        }
    }

    private void write(SectionFile rules, Section former, ValidatedParameters parameters) {
        if (parameters.has("resources")) {
            requireKnown(
                    PropertyValues.list(parameters.text("resources")),
                    files.store.readResources().bySid().keySet(),
                    "resource",
                    "unmanaged");
        }
        if (parameters.has("nodes")) {
            requireKnown(
                    PropertyValues.priorities(parameters.text("nodes")).keySet(),
                    files.members.presence().keySet(),
                    "node",
                    "non-existent");
        }
        Section updated = Sections.updated(former, parameters);
        SectionFormat.refuseProperties(updated).ifPresent(reason -> {
            throw invalid(updated, "nodes", List.of(reason));
        });
        if (Rule.of(updated) instanceof Rule.NodeAffinity nodeRule
                && !nodeRule.positive()
                && updated.get("disable").isEmpty()) {
            if (nodeRule.avoidsAll(files.members.presence().keySet())) {
                throw invalid(updated, "nodes", List.of(RuleChecks.AVOIDS_ALL_NODES));
            }
            // A master that skips the key moves the services onto the nodes that they must avoid.
            files.requireQuorateManagers("negative node rules");
        }
        SectionFile changed = rules.with(updated);
        StartOrder order = files.store.readResources().order();
        SortedMap<String, List<String>> findings = files.ruleFindings(changed, order);
        Set<String> dropped = files.ruleFindings(rules, order).keySet();
        List<String> reasons = new ArrayList<>(findings.getOrDefault(former.id(), List.of()));
        // A rule that is in no file is one that the start order implies.
        findings.keySet().stream()
                .filter(rule -> changed.get(rule).isEmpty() && !dropped.contains(rule))
                .forEach(rule ->
                        reasons.add("it conflicts with the " + rule + ", which keeps its services on one node"));
        if (!reasons.isEmpty()) {
            throw invalid(updated, "resources", reasons);
        }
        files.store.write(changed);
    }

    private static UncheckedIOException invalid(Section rule, String key, List<String> reasons) {
        return new UncheckedIOException(new OperationException(
                OperationException.Kind.PARAMETER,
                reasons.contains(RuleChecks.EXCEEDS_NODES)
                        ? OperationException.Code.HA_RULE_EXCEEDS_NODES
                        : OperationException.Code.OTHER,
                "Rule '" + rule.id() + "' is invalid.",
                Map.of(key, String.join(", ", reasons))));
    }

    private static void requireKnown(Collection<String> given, Set<String> known, String what, String fault) {
        if (given.isEmpty()) {
            throw new HaException("no " + what + "s were specified");
        }
        SortedSet<String> unknown = new TreeSet<>(given);
        unknown.removeAll(known);
        if (!unknown.isEmpty()) {
            throw new HaException("cannot use " + fault + ' ' + what + "(s) " + String.join(", ", unknown) + '.');
        }
    }
}
