package org.quorate.host.systemd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.BlockedUnits;
import org.quorate.host.ManageableUnit;
import org.quorate.host.NodeStorage;

/** Follows systemd's dependencies to find the parts and dependents of units. It asks about each unit once, so an instance serves one examination. */
public final class UnitGraph {
    /** Other types of units run nothing. These targets and the root are needed by most units, and are never a part. */
    private static final Pattern POSSIBLE_PART = Pattern.compile(
            "(?!(sysinit|basic|network|network-online)\\.target|-\\.mount).*\\.(service|mount|target|timer|path)");

    /** What systemd runs on a device before or after it mounts it. */
    private static final Pattern MOUNT_HELPER = Pattern.compile("systemd-(fsck|makefs|growfs)@.*");

    /** The targets of the boot that have default dependencies. */
    private static final Pattern BOOT_TARGET =
            Pattern.compile("(basic|sysinit|multi-user|graphical|network(-online|-pre)?|sockets|paths)\\.target");

    private final Systemctl systemctl;
    private final Map<String, UnitDefinition> known = new HashMap<>();

    public UnitGraph(Systemctl systemctl) {
        this.systemctl = systemctl;
    }

    /**
     * Returns the family of each unit, by the names asked for. None of these units is a part of another, and what several need
     * is a part of each.
     */
    public Map<String, UnitFamily> families(Collection<String> units) throws IOException {
        Map<String, UnitFamily> families = new LinkedHashMap<>();
        List<UnitDefinition> roots = load(units);
        // One call for all saves one for each.
        List<UnitDefinition> _ = dependenciesOf(roots);
        Map<String, Integer> users = new HashMap<>();
        roots.forEach(root -> root.pulls().forEach(name -> users.merge(name, 1, Integer::sum)));
        Set<String> managed = Set.copyOf(units);
        for (String unit : units) {
            families.put(unit, family(Objects.requireNonNull(known.get(unit)), managed, users));
        }
        return families;
    }

    /**
     * Returns the units that a stop of these would stop too, directly or through others, with the most distant ones first. Targets, slices
     * and devices only pass the stop on. The stop of a device would wait until the device is gone.
     *
     * @param members a unit and its parts, each with the properties {@link UnitDefinition#DEPENDENTS}
     */
    public List<UnitDefinition> dependents(List<UnitProperties> members) throws IOException {
        Set<String> seen = new HashSet<>();
        members.forEach(member -> seen.add(member.id()));
        List<UnitDefinition> found = new ArrayList<>();
        for (List<UnitProperties> level = members; !level.isEmpty(); ) {
            List<String> names = level.stream()
                    .flatMap(each -> each.names(UnitDefinition.DEPENDENTS.split(",")).stream())
                    .filter(seen::add)
                    .toList();
            List<UnitDefinition> next =
                    load(names).stream().filter(unit -> !isSpared(unit)).toList();
            found.addAll(0, next);
            level = next.stream().map(UnitDefinition::properties).toList();
        }
        return found.stream()
                .filter(unit -> !unit.id().matches(".*\\.(target|slice|device)"))
                .toList();
    }

    /**
     * An operator enables a managed unit with RequiredBy=multi-user.target, or makes corosync require it. If the guard followed that, it
     * would kill what the node needs to rejoin. Another resource is spared because its own on-isolation decides about it.
     */
    private static boolean isSpared(UnitDefinition unit) {
        return unit.properties().get("DefaultDependencies").equals("no")
                || BOOT_TARGET.matcher(unit.id()).matches()
                || (unit.id().endsWith(".service")
                        && ManageableUnit.problemOfAdding(unit.id()).isPresent())
                || unit.properties().members("DropInPaths").anyMatch(BlockedUnits::isDropIn);
    }

    private UnitFamily family(UnitDefinition unit, Set<String> managed, Map<String, Integer> users) throws IOException {
        Map<String, UnitDefinition> members = new LinkedHashMap<>(Map.of(unit.id(), unit));
        List<UnitDefinition> prerequisites = new ArrayList<>();
        for (int before = 0; before < members.size(); ) {
            before = members.size();
            prerequisites.clear();
            for (UnitDefinition next : candidates(unit, members.values())) {
                if (members.containsKey(next.id()) || !next.isLoaded()) {
                    continue;
                }
                boolean isShared = users.getOrDefault(next.id(), 0) > 1;
                if (!managed.contains(next.id()) && isPart(next, unit, members.keySet(), managed, isShared)) {
                    members.put(next.id(), next);
                } else if (next.isOrdinaryService() || (next.isMount() && !isNetworkFileSystem(next))) {
                    prerequisites.add(next);
                }
            }
        }
        List<UnitDefinition> parts = members.values().stream()
                .skip(1)
                .sorted(Comparator.comparingInt((UnitDefinition part) -> stopRank(part, members.values()))
                        .thenComparing(UnitDefinition::mountPoint, Comparator.reverseOrder()))
                .toList();
        return new UnitFamily(unit, parts, prerequisites);
    }

    /** The instances for which an umbrella stands may be enabled by themselves instead of being started by it. */
    private List<UnitDefinition> candidates(UnitDefinition unit, Collection<UnitDefinition> members)
            throws IOException {
        List<UnitDefinition> instances =
                load(unit.doesNothing() ? unit.properties().names("ConsistsOf") : List.of());
        return Stream.concat(
                        dependenciesOf(members).stream(),
                        instances.stream().filter(each -> each.isDaemon() && each.isEnabled()))
                .distinct()
                .toList();
    }

    /** What starts services goes first, then the services, their mounts, and what the mounts need. */
    private static int stopRank(UnitDefinition part, Collection<UnitDefinition> members) {
        if (part.id().endsWith(".service")) {
            boolean isBelowMount = members.stream()
                    .anyMatch(each -> each.isMount() && each.pulls().contains(part.id()));
            return part.isOrdinaryService() && !isBelowMount ? 1 : 3;
        }
        return part.isMount() ? 2 : 0;
    }

    private boolean isPart(
            UnitDefinition next, UnitDefinition unit, Set<String> members, Set<String> managed, boolean isShared)
            throws IOException {
        if (next.id().endsWith(".service") && ManageableUnit.problem(next.id()).isPresent()) {
            return false;
        }
        if (next.properties().names("PartOf", "BindsTo").stream().anyMatch(members::contains)) {
            return true;
        }
        if (next.isMount()) {
            return next.isLocal() && !isNetworkFileSystem(next) && !startsAtBoot(next, members, managed);
        }
        boolean isPrivate = next.isLocal()
                || MOUNT_HELPER.matcher(next.id()).matches()
                || (unit.doesNothing() && next.isOrdinaryService());
        return isPrivate && !(isShared && next.isPreparation()) && !startsAtBoot(next, members, managed);
    }

    /** Several nodes may mount such a file system at once. */
    private static boolean isNetworkFileSystem(UnitDefinition mount) {
        return NodeStorage.isSharedType(mount.properties().get("Type"));
    }

    /** Returns whether something that HA does not control starts the unit on every node. */
    private boolean startsAtBoot(UnitDefinition next, Set<String> members, Set<String> managed) throws IOException {
        Set<String> seen = new HashSet<>(members);
        List<UnitDefinition> level = List.of(next);
        while (!level.isEmpty()) {
            List<String> users = level.stream()
                    .flatMap(each -> each.pulledBy().stream())
                    // A timer, such as that of a backup, must not take a disk away from its owner.
                    .filter(user -> !managed.contains(user) && !user.matches(".*\\.(timer|device)") && seen.add(user))
                    .toList();
            level = load(users);
            if (level.stream().anyMatch(user -> user.id().endsWith(".target") && !user.isLocal())) {
                return true;
            }
        }
        return false;
    }

    private List<UnitDefinition> dependenciesOf(Collection<UnitDefinition> units) throws IOException {
        return load(units.stream()
                .flatMap(unit -> unit.pulls().stream())
                .filter(POSSIBLE_PART.asMatchPredicate())
                .distinct()
                .toList());
    }

    private List<UnitDefinition> load(Collection<String> units) throws IOException {
        known.putAll(UnitDefinition.query(
                systemctl,
                units.stream().filter(unit -> !known.containsKey(unit)).toList()));
        return units.stream()
                .map(unit -> Objects.requireNonNull(known.get(unit)))
                .toList();
    }
}
