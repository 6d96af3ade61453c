package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.ha.ServiceIds;

/** Builds the shell commands that the findings about high availability suggest. */
public final class HaFixCommands {
    /** What the command of {@link #startDaemons} can lose. */
    public static final CommandRisk STARTS_DAEMONS = new CommandRisk(
            "nothing at once; HA then starts and stops services as configured, and can reset the node if it loses quorum");

    private static final int MAX_NAMED = 5;

    private final HaOverview overview;
    private final FixCommandBuilder commands;

    public HaFixCommands(HaOverview overview) {
        this.overview = overview;
        this.commands = new FixCommandBuilder(overview.cluster());
    }

    /** Returns a call of {@code ha-manager} on a node that has quorum. The form with {@code quorate} also works on Proxmox VE. */
    public String haManager(String words) {
        return commands.on(
                overview.source().id(),
                "quorate ha-manager"
                        + Objects.requireNonNullElse(overview.cluster().localDirOption(), "") + ' ' + words);
    }

    /** Returns a service id as one shell word that cannot be read as an option. */
    public static String word(HaClusterState.Service service) {
        return word(service.id());
    }

    /** Returns a service id as one shell word that cannot be read as an option. */
    public static String word(String sid) {
        return TextFormatting.quoted(sid.replaceFirst("^-", "_"));
    }

    /** Returns the command that starts the HA daemons of a node, or an empty string if it has no known unit that is stopped. */
    public String startDaemons(String name) {
        long id = overview.id(name);
        List<SystemdUnitFacts> units = overview.cluster().node(id).stream()
                .flatMap(node -> node.facts().haUnits().stream())
                .filter(unit -> !unit.isActive())
                .toList();
        return units.isEmpty()
                ? ""
                : commands.on(
                        id,
                        units.stream()
                                        .filter(SystemdUnitFacts::masked)
                                        .map(unit -> "systemctl unmask " + unit.name() + " && ")
                                        .collect(Collectors.joining())
                                + "systemctl start "
                                + String.join(
                                        " ",
                                        units.stream()
                                                .map(SystemdUnitFacts::name)
                                                .toList()));
    }

    /** Returns the command that shows what a service and its manager have logged on a node. */
    public String journal(String node, String sid) {
        if (overview.cluster().localDirOption() != null) {
            return haManager("explain " + word(sid));
        }
        Stream<String> own = overview
                .local(node)
                .instance(sid)
                .map(HaLocalFacts.Instance::unit)
                .filter(unit -> !unit.isEmpty())
                .or(() -> ServiceIds.unitOf(sid))
                .stream();
        Stream<String> managers = overview.cluster()
                .node(overview.id(node))
                .map(each -> each.facts().haUnits().stream().map(SystemdUnitFacts::name))
                .orElseGet(() -> Stream.of(SystemdUnitFacts.HA));
        return commands.on(
                overview.id(node),
                Stream.concat(own, managers)
                        .map(unit -> " -u " + word(unit))
                        .collect(Collectors.joining("", "journalctl --no-pager -n 60", "")));
    }

    /** Returns the command that lets a unit continue which is paused or frozen. */
    public String resume(long node, HaLocalFacts.Impediment stall) {
        return commands.on(
                node,
                (stall.kind().equals(HaLocalFacts.Impediment.FROZEN) ? "systemctl thaw " : "systemctl kill -s CONT ")
                        + word(stall.object()));
    }

    /** Names a few services and counts the others, as in {@code a, b and 7 more}. */
    public static String some(List<HaClusterState.Service> services) {
        List<String> ids = services.stream().map(HaClusterState.Service::id).toList();
        return ids.size() <= MAX_NAMED
                ? TextFormatting.all(ids)
                : String.join(", ", ids.subList(0, MAX_NAMED - 1)) + " and " + (ids.size() - MAX_NAMED + 1) + " more";
    }
}
