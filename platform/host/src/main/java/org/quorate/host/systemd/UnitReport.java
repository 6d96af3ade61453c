package org.quorate.host.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one node finds out about a unit that is to become an HA resource.
 *
 * @param startsAtBoot whether the unit is enabled, or another unit starts it
 * @param isSetUp whether it is an instance of a template, and root has enabled, configured or started this very instance
 * @param parts the units that are managed with it
 * @param sharedParts those among them that another managed unit needs too, each with that unit
 * @param dependents the units that HA does not manage, but that a regular stop of the unit ends
 * @param hazards why it could run twice, each with what to do
 * @param localData the directories on this node's own disks in which the running unit keeps data
 */
public record UnitReport(
        boolean installed,
        boolean startsAtBoot,
        boolean isSetUp,
        Confinement confinement,
        List<String> parts,
        Map<String, String> sharedParts,
        List<String> dependents,
        List<String> hazards,
        List<String> localData) {
    /**
     * Examines a unit.
     *
     * @param root the root directory of the machine
     * @param managed the other units that are HA resources
     */
    public static UnitReport of(Systemctl systemctl, Path root, String unit, Collection<String> managed)
            throws IOException {
        UnitGraph graph = new UnitGraph(systemctl);
        Map<String, UnitFamily> families =
                graph.families(Stream.concat(managed.stream(), Stream.of(unit)).toList());
        UnitFamily family = Objects.requireNonNull(families.remove(unit));
        List<String> hazards = new ArrayList<>();
        if (!family.unit().id().equals(unit)) {
            hazards.add("it is an alias; add systemd:" + family.unit().id() + " instead");
        }
        graph.families(managed).forEach((other, theirs) -> {
            if (theirs.isUmbrella() && ids(theirs.parts()).contains(unit)) {
                hazards.add("it is already managed as a part of systemd:" + other + "; remove that resource first");
            }
        });
        uncontrolledWork(family).ifPresent(hazards::add);
        family.prerequisites().forEach(each -> uncontrolledMount(each).ifPresent(hazards::add));
        Map<UnitDefinition, Confinement> confinements = Confinement.ofMembers(family, root);
        for (Map.Entry<UnitDefinition, Confinement> member : confinements.entrySet()) {
            hazard(member.getKey(), member.getValue(), root).ifPresent(hazards::add);
        }
        Map<String, String> sharedParts = new TreeMap<>();
        for (UnitDefinition member : family.members()) {
            families.forEach((other, theirs) -> {
                if (ids(theirs.parts()).contains(member.id())) {
                    sharedParts.putIfAbsent(member.id(), other);
                }
            });
        }
        return new UnitReport(
                family.unit().isLoaded(),
                family.unit().isEnabled()
                        || !ids(family.members()).containsAll(family.unit().pulledBy()),
                isSetUp(systemctl, unit),
                Confinement.weakest(confinements.values()),
                ids(family.parts()),
                sharedParts,
                dependents(graph, family, families.values()),
                hazards,
                localData(systemctl, root, family));
    }

    /** This is only a warning, so an error must not hide the hazards. The preflight repeats the observation, and reports the error. */
    private static List<String> localData(Systemctl systemctl, Path root, UnitFamily family) {
        try {
            return new DataDirectories(root)
                    .usedBy(RunningUnit.query(systemctl, root, ids(family.members())))
                    .local();
        } catch (IOException reportedByThePreflight) {
            return List.of();
        }
    }

    /**
     * systemd loads an instance for any name, so being loaded proves nothing. Nor does being wanted by another unit, because the query
     * itself loads the instances of the same name that this one wants, and these may want it in turn. The drop-ins of the manager and
     * the guard are not root's word either.
     */
    static boolean isSetUp(Systemctl systemctl, String unit) throws IOException {
        if (!unit.contains("@")) {
            return false;
        }
        UnitProperties instance = Objects.requireNonNull(UnitProperties.query(
                        systemctl,
                        Systemctl.ANSWER_TIME,
                        "ActiveState,UnitFileState,FragmentPath,DropInPaths",
                        List.of(unit))
                .get(unit));
        return instance.get("ActiveState").equals("active")
                || instance.get("UnitFileState").startsWith("enabled")
                || instance.get("FragmentPath").endsWith('/' + unit)
                || instance.members("DropInPaths")
                        .anyMatch(file -> file.contains('/' + unit + ".d/") && !file.contains("/zz-quorate-"));
    }

    private static List<String> dependents(UnitGraph graph, UnitFamily family, Collection<UnitFamily> others)
            throws IOException {
        Set<String> names = new TreeSet<>(ids(graph.dependents(
                family.members().stream().map(UnitDefinition::properties).toList())));
        others.forEach(other -> ids(other.members()).forEach(names::remove));
        return List.copyOf(names);
    }

    private static Optional<String> uncontrolledWork(UnitFamily family) {
        UnitDefinition unit = family.unit();
        if (!unit.doesNothing() || !family.parts().isEmpty()) {
            return Optional.empty();
        }
        Set<String> workers = new TreeSet<>(unit.properties().names("ConsistsOf"));
        family.prerequisites().stream()
                .filter(UnitDefinition::isOrdinaryService)
                .forEach(each -> workers.add(each.id()));
        if (workers.isEmpty()) {
            return Optional.of("it starts nothing; manage the instance that does the work instead")
                    .filter(_ -> !unit.isLocal());
        }
        return Optional.of("its work is done by " + String.join(", ", workers)
                + ", which it does not control; manage that unit instead");
    }

    /** A node's own system directories may well be on a disk in the network. */
    private static Optional<String> uncontrolledMount(UnitDefinition mount) {
        if (!mount.isMount()
                || !mount.isLocal()
                || mount.mountPoint().matches("/(usr|home|tmp|var|var/(tmp|log|lib))")) {
            return Optional.empty();
        }
        if (mount.pulledBy().stream().anyMatch(unit -> unit.endsWith(".automount"))) {
            return Optional.of("any node would mount " + mount.mountPoint() + " on demand; remove its automount");
        }
        return Optional.of("every node mounts the network disk of " + mount.mountPoint()
                        + " at boot; give it the option noauto")
                .filter(_ -> mount.properties().get("Options").contains("_netdev"));
    }

    private static Optional<String> hazard(UnitDefinition unit, Confinement confinement, Path root) throws IOException {
        return switch (confinement.level()) {
            case CONFINED, UNKNOWN -> Optional.empty();
            case DELEGATED ->
                RestartPolicies.find(unit, new SmallFiles(root))
                        .map(cause -> "its work would start again when a failed node boots, because " + cause);
            case UNSTOPPABLE ->
                Optional.of(confinement.reason()
                        + ", where it would outlive a stop; add an ExecStop= that ends it and waits for its end");
        };
    }

    private static List<String> ids(List<UnitDefinition> units) {
        return units.stream().map(UnitDefinition::id).toList();
    }
}
