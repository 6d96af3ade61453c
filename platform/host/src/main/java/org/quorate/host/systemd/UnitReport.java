package org.quorate.host.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one node finds out about a unit that is to become an HA resource.
 *
 * @param startsAtBoot whether the unit is enabled, or another unit starts it
 * @param parts the units that are managed with it
 * @param sharedMounts the mounts among them that another managed unit needs too, each with that unit
 * @param hazards why it could run twice, each with what to do
 */
public record UnitReport(
        boolean installed,
        boolean startsAtBoot,
        Confinement confinement,
        List<String> parts,
        Map<String, String> sharedMounts,
        List<String> hazards) {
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
        if (family.unit().doesNothing()
                && !family.isUmbrella()
                && !family.prerequisites().isEmpty()) {
            hazards.add("its work is done by " + String.join(", ", ids(family.prerequisites()))
                    + ", which it does not control; manage that unit instead");
        }
        Map<String, String> sharedMounts = new TreeMap<>();
        for (UnitDefinition member : family.members()) {
            hazard(member, root).ifPresent(hazards::add);
            families.forEach((other, theirs) -> {
                if (member.isMount() && ids(theirs.parts()).contains(member.id())) {
                    sharedMounts.putIfAbsent(member.id(), other);
                }
            });
        }
        return new UnitReport(
                family.unit().isLoaded(),
                family.unit().isEnabled()
                        || !ids(family.members()).containsAll(family.unit().pulledBy()),
                Confinement.of(family, root),
                ids(family.parts()),
                sharedMounts,
                hazards);
    }

    private static Optional<String> hazard(UnitDefinition unit, Path root) throws IOException {
        Confinement confinement = Confinement.of(unit, root);
        return switch (confinement.level()) {
            case CONFINED, UNKNOWN -> Optional.empty();
            case DELEGATED ->
                RestartPolicies.find(unit, new SmallFiles(root))
                        .map(cause -> "its work would start again when a failed node boots, because " + cause);
            case UNSTOPPABLE ->
                Optional.of(confinement.reason() + ", where it would outlive a stop; add an ExecStop= that ends it");
        };
    }

    private static List<String> ids(List<UnitDefinition> units) {
        return units.stream().map(UnitDefinition::id).toList();
    }
}
