package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;

/** Collects the facts of a local cluster ({@code quorate up}), all of whose nodes run on this machine. */
public final class PracticeSurvey implements Survey {
    private final SortedMap<Long, Gatherer> gatherers;
    private final long ownId;
    private final String option;

    /**
     * Creates the collector.
     *
     * @param gatherers the collector of each node, by node id
     * @param option see {@link ClusterFacts#practice}
     */
    public PracticeSurvey(SortedMap<Long, Gatherer> gatherers, long ownId, String option) {
        this.gatherers = gatherers;
        this.ownId = ownId;
        this.option = option;
    }

    @Override
    public ClusterFacts take(Duration length) {
        Budget budget = Budget.of(length);
        Map<Long, Future<NodeFacts>> asked = new TreeMap<>();
        gatherers.forEach((id, gatherer) -> asked.put(
                id,
                Budget.begin("gathering", () -> gatherer.gather(budget.less(200).left()))));
        List<Answer> answers = new ArrayList<>();
        asked.forEach((id, facts) -> answers.add(new Answer(id, "node" + id, await(id, facts, budget), "", "", 0)));
        Answer own = answers.stream()
                .filter(answer -> answer.id() == ownId)
                .findFirst()
                .orElseThrow();
        return new ClusterFacts(new Node(ownId, own.name(), Objects.requireNonNull(own.facts())), answers, option);
    }

    private static NodeFacts await(long id, Future<NodeFacts> facts, Budget budget) {
        try {
            return budget.await(facts);
        } catch (IOException e) {
            return NodeFacts.unknown("node" + id, System.currentTimeMillis(), String.valueOf(e.getMessage()));
        }
    }
}
