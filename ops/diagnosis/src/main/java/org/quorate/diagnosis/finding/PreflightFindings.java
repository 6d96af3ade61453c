package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.diagnosis.preflight.Preflight;

/** Reports the obstacles of a {@link Preflight}, so that the doctor never disagrees with that command. */
public record PreflightFindings(DoctorCheckContext exam, HaOverview ha, Preflight preflight) {
    private static final int MAX_EVIDENCE = 8;

    /** Returns nothing without a current HA state, and for a single node, from which nobody expects a failover. */
    public static Optional<PreflightFindings> of(DoctorCheckContext exam) {
        return HaOverview.current(exam.cluster())
                .filter(ha -> ha.state().nodes().size() > 1)
                .flatMap(ha -> exam.preflight().map(preflight -> new PreflightFindings(exam, ha, preflight)));
    }

    /** Groups the services that have the same obstacles of these kinds, as the guests of one storage do. */
    public Map<List<Obstacle>, List<HaClusterState.Service>> grouped(Obstacle.Kind... kinds) {
        Map<List<Obstacle>, List<HaClusterState.Service>> groups = new LinkedHashMap<>();
        preflight
                .byService(kinds)
                .forEach((sid, obstacles) -> ha.state()
                        .service(sid)
                        .ifPresent(service -> groups.computeIfAbsent(
                                        obstacles.stream()
                                                .sorted(Comparator.comparing(Obstacle::node))
                                                .toList(),
                                        _ -> new ArrayList<>())
                                .add(service)));
        return groups;
    }

    /**
     * Starts a warning about the start of services on the nodes of some obstacles.
     *
     * @param predicate what the headline says about the services, up to the word "on"
     */
    public FindingBuilder warn(List<HaClusterState.Service> services, String predicate, List<Obstacle> obstacles) {
        List<String> nodes = obstacles.stream().map(Obstacle::node).distinct().toList();
        FindingBuilder finding = exam.report(
                        Severity.WARNING,
                        nodes.size() == 1 ? ha.id(nodes.getFirst()) : 0,
                        HaFixCommands.some(services) + ' ' + predicate + " on "
                                + TextFormatting.all(
                                        nodes.stream().map(ha::title).toList()))
                .because(obstacles.stream()
                        .limit(MAX_EVIDENCE)
                        .map(Obstacle::text)
                        .toList())
                .onlyWhenSettled();
        nodes.forEach(node ->
                services.forEach(service -> finding.about(AffectedComponent.haStart(ha.id(node), service.id()))));
        return finding;
    }

    /** Gives advice, with the command that shows the whole forecast. */
    public void advise(FindingBuilder finding, String advice) {
        finding.suggestFix(advice, new HaFixCommands(ha).query("preflight"));
    }
}
