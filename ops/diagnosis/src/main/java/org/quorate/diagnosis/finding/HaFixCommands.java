package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;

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

/** Builds the steps that the findings about high availability suggest. */
public final class HaFixCommands {
    /** What the command of {@link #startDaemons} can lose. */
    public static final String STARTS_DAEMONS =
            "nothing at once; HA then starts and stops services as configured, and can reset the node if it loses quorum";

    private static final int MAX_NAMED = 5;

    private final HaOverview overview;

    public HaFixCommands(HaOverview overview) {
        this.overview = overview;
    }

    /** Returns a query of {@code ha-manager} that only Quorate has. It runs on a node that has quorum, as all calls here do. */
    public FixStep query(String words) {
        return FixTool.QUORATE.read(haManager(words)).on(overview.source().id());
    }

    public FixStep explain(String sid) {
        return query("explain " + word(sid));
    }

    /** Returns a change with {@code ha-manager}. Where Quorate is installed, the form with {@code quorate} also works on Proxmox VE. */
    public FixStep change(FixTool tool, String words) {
        return FixTool.QUORATE
                .change(haManager(words), NEEDS_QUORUM)
                .orWithoutQuorate(tool.change("ha-manager " + words, NEEDS_QUORUM))
                .on(overview.source().id());
    }

    private String haManager(String words) {
        return "quorate ha-manager"
                + Objects.requireNonNullElse(overview.cluster().localDirOption(), "") + ' ' + words;
    }

    /** Returns a service id as one shell word that cannot be read as an option. */
    public static String word(HaClusterState.Service service) {
        return word(service.id());
    }

    /** Returns a service id as one shell word that cannot be read as an option. */
    public static String word(String sid) {
        return TextFormatting.quoted(sid.replaceFirst("^-", "_"));
    }

    /** Returns the command that starts the HA daemons of a node, which is empty if it has no known unit that is stopped. */
    public FixStep startDaemons(String name) {
        long id = overview.id(name);
        List<SystemdUnitFacts> units = overview.cluster().node(id).stream()
                .flatMap(node -> node.facts().haUnits().stream())
                .filter(unit -> !unit.isActive())
                .toList();
        FixStep start = new FixStep.OfUnits(
                Systemctl.START, units.stream().map(SystemdUnitFacts::name).toList(), "");
        return FixSteps.all(units.stream().map(FixSteps::unmask))
                .then(start)
                .losing(STARTS_DAEMONS)
                .on(id)
                .onlyIf(!units.isEmpty());
    }

    /** Returns the command that shows what a service and its manager have logged on a node. */
    public FixStep journal(String node, String sid) {
        if (overview.cluster().localDirOption() != null) {
            return explain(sid);
        }
        Stream<String> own = overview
                .local(node)
                .instance(sid)
                .map(HaLocalFacts.Instance::unit)
                .filter(unit -> !unit.isEmpty())
                .or(() -> ServiceIds.unitOf(sid))
                .stream();
        List<String> managers = overview.cluster()
                .node(overview.id(node))
                .map(each -> each.facts().haUnits().stream()
                        .map(SystemdUnitFacts::name)
                        .toList())
                .orElse(List.of(SystemdUnitFacts.HA));
        return (managers.contains(SystemdUnitFacts.HA) ? FixTool.QUORATE : FixTool.SYSTEM)
                .read(Stream.concat(own, managers.stream())
                        .map(unit -> " -u " + word(unit))
                        .collect(Collectors.joining("", "journalctl --no-pager -n 60", "")))
                .on(overview.id(node));
    }

    /** Returns the command that lets a unit continue which is paused or frozen. */
    public static FixStep resume(long node, HaLocalFacts.Impediment stall) {
        String verb = stall.kind().equals(HaLocalFacts.Impediment.FROZEN) ? "thaw " : "kill -s CONT ";
        return FixSteps.toolOf(stall.object())
                .change("systemctl " + verb + word(stall.object()))
                .on(node);
    }

    /** Names a few services and counts the others, as in {@code a, b and 7 more}. */
    public static String some(List<HaClusterState.Service> services) {
        List<String> ids = services.stream().map(HaClusterState.Service::id).toList();
        return ids.size() <= MAX_NAMED
                ? TextFormatting.all(ids)
                : String.join(", ", ids.subList(0, MAX_NAMED - 1)) + " and " + (ids.size() - MAX_NAMED + 1) + " more";
    }
}
