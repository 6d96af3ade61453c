package org.quorate.management.ha;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.DataDirectories;
import org.quorate.host.systemd.UnitReport;

/** Examines a unit on all nodes before HA manages it, refuses one that could run twice, and chooses its containment. */
record UnitChecks(HaFiles files, HaHost host) {
    /**
     * The result of an examination.
     *
     * @param needsReset whether only a reset of the node contains the unit
     * @param disabledOn the new value of {@code disabled-on}; empty if it stays as it is
     * @param notes sentences for the operator
     */
    record Verdict(boolean needsReset, List<String> disabledOn, List<String> notes) {
        static final Verdict NONE = new Verdict(false, List.of(), List.of());

        Section applyTo(Section section) {
            Section contained =
                    needsReset ? section.with(ResourceOption.ON_ISOLATION.key(), OnIsolation.RESET.word()) : section;
            return disabledOn.isEmpty()
                    ? contained
                    : contained.with(ResourceOption.DISABLED_ON.key(), String.join(",", disabledOn));
        }
    }

    /**
     * Examines the unit of a resource, unless it is ignored.
     *
     * @param isNew whether HA does not manage it yet
     * @throws HaException if the unit is refused
     */
    Verdict examine(Resource resource, boolean isNew) {
        if (!resource.isManaged()) {
            return Verdict.NONE;
        }
        List<String> notes = new ArrayList<>();
        SortedMap<String, UnitReport> reports = ask(resource.sid(), notes);
        List<String> disabledOn = isNew ? disabledOn(resource, reports.values()) : List.of();
        if (isNew) {
            reports.forEach((node, report) -> requireNoHazard(resource, node, report));
            checkAbsentNodes(resource, disabledOn, reports.values()).ifPresent(notes::add);
            disabledOn.stream()
                    .filter(node -> !resource.options().disabledOn().contains(node))
                    .forEach(node -> notes.add("Node '" + node
                            + "' is off, and did not start this unit at boot when it last reported. If you have enabled the unit"
                            + " there since, remove the service from HA before you start that node."));
        }
        if (reports.isEmpty()) {
            return new Verdict(false, disabledOn, notes);
        }
        listUnits(reports.values(), UnitReport::parts)
                .ifPresent(
                        parts -> notes.add("These units are started, stopped and contained with it: " + parts + '.'));
        listUnits(reports.values(), UnitReport::dependents)
                .ifPresent(dependents ->
                        notes.add("These units depend on it, and are contained with it: " + dependents + '.'));
        Map.Entry<String, UnitReport> weakest = Collections.max(
                reports.entrySet(),
                Comparator.comparing(each -> each.getValue().confinement().level()));
        Confinement confinement = weakest.getValue().confinement();
        boolean isEverywhere = reports.values().stream()
                .allMatch(report -> report.confinement().level() == confinement.level());
        notes.add("Containment: "
                + containment(
                        resource,
                        confinement.level(),
                        confinement.reason() + (isEverywhere ? "" : " on " + weakest.getKey())));
        reports.forEach((node, report) -> {
            if (isNew
                    && !report.localData().isEmpty()
                    && files.members.presence().size() > 1) {
                throw refusal(
                        resource,
                        "it keeps data in " + String.join(", ", report.localData()) + ", on a local disk of " + node
                                + ", and would start without that data on another node. " + DataDirectories.ADVICE);
            }
        });
        return new Verdict(confinement.level().delegates(), disabledOn, notes);
    }

    /**
     * Refuses an instance that root has set up on no node. Its name is an argument of what root runs, such as the URL of a pod. A node that
     * does not answer vouches for nothing.
     */
    void requireSetUpByRoot(String sid) {
        String unit = ServiceIds.name(sid);
        if (!unit.contains("@")) {
            return;
        }
        StringBuilder unasked = new StringBuilder();
        for (String node : nodes(true)) {
            try {
                if (host.units().examine(node, unit).filter(UnitReport::isSetUp).isPresent()) {
                    return;
                }
            } catch (IOException e) {
                unasked.append("; ")
                        .append(node)
                        .append(" could not be asked: ")
                        .append(e.getMessage());
            }
        }
        throw HaFiles.onlyRootCan("add '" + sid + "', because no online node reports that this instance is enabled,"
                + " runs, or has a unit file or a drop-in of its own" + unasked);
    }

    private static Optional<String> listUnits(
            Collection<UnitReport> reports, Function<UnitReport, List<String>> units) {
        return Optional.of(reports.stream()
                        .map(units)
                        .flatMap(List::stream)
                        .distinct()
                        .collect(Collectors.joining(", ")))
                .filter(list -> !list.isEmpty());
    }

    /** Returns the reports of the nodes that have the unit. Each manager examines it again, so a missing answer is only noted. */
    private SortedMap<String, UnitReport> ask(String sid, List<String> notes) {
        SortedMap<String, UnitReport> reports = new TreeMap<>();
        List<String> lacking = new ArrayList<>();
        for (String node : nodes(true)) {
            try {
                host.units().examine(node, ServiceIds.name(sid)).ifPresent(report -> {
                    if (report.installed()) {
                        reports.put(node, report);
                    } else {
                        lacking.add(node);
                    }
                });
            } catch (IOException e) {
                notes.add("The unit could not be examined on " + node + ", which may be reset to contain it: "
                        + e.getMessage());
            }
        }
        if (!lacking.isEmpty()) {
            notes.add("The unit cannot start on " + String.join(", ", lacking)
                    + ", where it is missing, masked or invalid.");
        }
        return reports;
    }

    private List<String> nodes(boolean arePresent) {
        return files.members.presence().entrySet().stream()
                .filter(node -> node.getValue() == arePresent)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static void requireNoHazard(Resource resource, String node, UnitReport report) {
        if (!report.hazards().isEmpty()) {
            throw refusal(resource, "on " + node + ", " + report.hazards().getFirst());
        }
        report.sharedParts().forEach((part, unit) -> {
            String other = ServiceIds.UNIT_TYPE + ':' + unit;
            if (!resource.options().after().contains(other)) {
                throw refusal(
                        resource,
                        other + " needs " + part + " too, which runs on only one node; pass --after " + other
                                + ", or enable that unit if every node may run it");
            }
        });
    }

    /** Adds to the operator's word the nodes that are off on purpose, and have said that they do not start the unit. */
    private List<String> disabledOn(Resource resource, Collection<UnitReport> reports) {
        List<String> parts =
                reports.stream().flatMap(report -> report.parts().stream()).toList();
        Stream<String> known = nodes(false).stream()
                .filter(files.store::isMarkedOff)
                .filter(node -> BootUnits.excludes(host.files(), node, ServiceIds.name(resource.sid()), parts));
        return Stream.concat(resource.options().disabledOn().stream(), known)
                .distinct()
                .toList();
    }

    private Optional<String> checkAbsentNodes(
            Resource resource, List<String> disabledOn, Collection<UnitReport> reports) {
        if (disabledOn.containsAll(nodes(false))) {
            return Optional.empty();
        }
        String absent = String.join(",", nodes(false));
        if (reports.stream().anyMatch(UnitReport::startsAtBoot)) {
            throw refusal(
                    resource,
                    "it starts at boot, and cannot be blocked on the absent " + absent
                            + "; bring the cluster together first, or pass --disabled-on " + absent
                            + " if it does not start at boot there");
        }
        return Optional.of("It is not started while " + absent
                + " is absent, where it may be enabled. If it does not start at boot there," + " run 'ha-manager set "
                + resource.sid() + " --disabled-on " + absent + "'.");
    }

    private static String containment(Resource resource, Confinement.Level level, String reason) {
        OnIsolation chosen = resource.options().onIsolation();
        if (level.delegates()) {
            if (chosen == OnIsolation.KILL || chosen == OnIsolation.FREEZE) {
                throw refusal(
                        resource, reason + ", which on-isolation " + chosen.word() + " does not reach; use reset");
            }
            return "reset, because " + reason + '.';
        }
        if (chosen == OnIsolation.RESET) {
            return "reset, because on-isolation says so.";
        }
        if (chosen == OnIsolation.FREEZE) {
            return "freeze, because on-isolation says so, or kill if its stop would act while a new instance runs.";
        }
        String action = chosen == OnIsolation.AUTO ? "pause or kill" : "kill";
        return level == Confinement.Level.CONFINED
                ? action + ", because " + reason + '.'
                : action
                        + ", or a reset if the node has a container, a guest, a transient unit, a session of su or a hand-started"
                        + " service that is younger than the unit, because "
                        + reason + ". An unprivileged User= avoids that reset.";
    }

    private static HaException refusal(Resource resource, String reason) {
        return new HaException("cannot manage '" + resource.sid() + "': " + reason);
    }
}
