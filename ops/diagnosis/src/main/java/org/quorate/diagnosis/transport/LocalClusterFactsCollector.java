package org.quorate.diagnosis.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.diagnosis.probe.ProbeDeadline;

/** Collects the facts of a local cluster ({@code quorate up}), all of whose nodes run on this machine. */
public final class LocalClusterFactsCollector implements ClusterFactsCollector.Waiting {
    private final SortedMap<Long, NodeFactsCollector> gatherers;
    private final long ownId;
    private final String option;

    /**
     * Creates the collector.
     *
     * @param gatherers the collector of each node, by node id
     * @param option see {@link ClusterFacts#localDirOption}
     */
    public LocalClusterFactsCollector(SortedMap<Long, NodeFactsCollector> gatherers, long ownId, String option) {
        this.gatherers = gatherers;
        this.ownId = ownId;
        this.option = option;
    }

    @Override
    public ClusterFacts take(Duration length, Patience patience) {
        ProbeDeadline probeDeadline = patience.deadline(length);
        Map<Long, Future<NodeFacts>> asked = new TreeMap<>();
        gatherers.forEach((id, collector) -> asked.put(
                id,
                ProbeDeadline.begin(
                        "gathering",
                        () -> collector.gather(
                                probeDeadline.less(200).left(),
                                probeDeadline.less(100).limit(),
                                false))));
        List<NodeQueryResult> answers = new ArrayList<>();
        asked.forEach((id, facts) -> answers.add(
                new NodeQueryResult(id, "node" + id, await(id, facts, probeDeadline, patience), "", "", 0)));
        NodeQueryResult own = answers.stream()
                .filter(nodeQueryResult -> nodeQueryResult.id() == ownId)
                .findFirst()
                .orElseThrow();
        return new ClusterFacts(
                new RespondingNode(ownId, own.name(), Objects.requireNonNull(own.facts())), answers, option);
    }

    private static NodeFacts await(long id, Future<NodeFacts> facts, ProbeDeadline probeDeadline, Patience patience) {
        try {
            return probeDeadline.await(facts, () -> {
                probeDeadline.extendIfSlowed(NodeFactsCollector.USUAL_BUDGET);
                patience.progress().accept("node" + id);
            });
        } catch (IOException e) {
            return NodeFacts.unknown("node" + id, System.currentTimeMillis(), String.valueOf(e.getMessage()));
        }
    }
}
