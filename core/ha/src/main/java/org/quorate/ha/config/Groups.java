package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Translates the groups of older Proxmox versions into rules (spec 75 §4.3). */
public record Groups(SectionFile file) {
    /** Returns the resource with the {@code failback} that its group implies. A held one never fails back. */
    public Resource apply(Resource resource) {
        String group = resource.group();
        return group == null || resource.isHeld()
                ? resource
                : resource.withFailback(!find(group).flag("nofailback", false));
    }

    /** Returns the rules together with one for each group that a resource names. A group that does not exist has no nodes. */
    public SectionFile impliedRules(SectionFile rules, Collection<Resource> resources) {
        SortedMap<String, List<String>> members = new TreeMap<>();
        for (Resource resource : resources) {
            if (resource.group() != null) {
                members.computeIfAbsent(resource.group(), _ -> new ArrayList<>())
                        .add(resource.sid());
            }
        }
        Map<String, Section> all = new LinkedHashMap<>();
        rules.sections().forEach(rule -> all.put(rule.id(), rule));
        members.keySet().removeIf(name -> rules.isDamaged("ha-group-" + name));
        members.forEach((name, sids) -> {
            Section group = find(name);
            Section rule = Section.of("node-affinity", "ha-group-" + name)
                    .with("resources", PropertyValues.normalize("resources", String.join(",", sids)))
                    .with(
                            "nodes",
                            PropertyValues.normalize("nodes", group.get("nodes").orElse("")))
                    .with("comment", group.get("comment").orElse("Generated from HA group '" + name + "'."));
            all.put(rule.id(), group.flag("restricted", false) ? rule.with("strict", "1") : rule);
        });
        return rules.withSections(List.copyOf(all.values()));
    }

    /** Returns the rules as they are written once the groups are gone. A group that does not exist leaves no rule. */
    public SectionFile permanentRules(SectionFile rules, Collection<Resource> resources) {
        return impliedRules(
                rules,
                resources.stream()
                        .filter(each ->
                                each.group() != null && file.get(each.group()).isPresent())
                        .toList());
    }

    /** Returns the section of a resource as it is written once the groups are gone. */
    public Section ungrouped(Section resource) {
        boolean noFailback = resource.get("group")
                .map(name -> find(name).flag("nofailback", false))
                .orElse(false);
        return noFailback ? resource.without("group").with("failback", "0") : resource.without("group");
    }

    private Section find(String name) {
        return file.get(name).orElseGet(() -> Section.of("group", name));
    }
}
