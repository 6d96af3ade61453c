package org.quorate.agent.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.probe.FactsJson;

/** Follows what the HA master did not understand through the doctor into the queue of alerts. */
class UnknownHaCommandAlertTest {
    private final List<Alert> sent = new ArrayList<>();
    private final FindingTracker tracker = new FindingTracker("a", new AlertLedger(), (_, alert) -> sent.add(alert));
    private long nowMs;

    private void examineForMinutes(String serviceState, String... commands) throws IOException {
        String ignored = Stream.of(commands)
                .map(command -> "{\"at_ms\": 60000, \"text\": \"the command '" + command + "'\"}")
                .collect(Collectors.joining(","));
        for (int minute = 0; minute < 5; minute++) {
            nowMs += 60_000;
            NodeFacts facts = FactsJson.MAPPER.readValue("""
                    {"taken_ms": %1$d, "tree": {"state": "WRITABLE"},
                     "ha": {"state": {"master": "a", "master_ms": %1$d, "not_understood": [%2$s],
                       "nodes": [{"name": "a", "state": "online", "mode": "active", "lrm_ms": %1$d}],
                       "services": [{"id": "vm:100", "node": "a", "state": "%3$s", "requested": "started", "running": true}]}}}
                    """.formatted(nowMs, ignored, serviceState), NodeFacts.class);
            List<NodeQueryResult> answers = List.of(new NodeQueryResult(1, "a", facts, "", "", 0));
            tracker.update(
                    Examination.of(new ClusterFacts(new RespondingNode(1, "a", facts), answers, null)),
                    nowMs,
                    Set.of());
        }
    }

    private List<String> summaries(String kind) {
        return sent.stream()
                .filter(alert ->
                        alert.code().equals("QR-HA-048") && alert.kind().equals(kind))
                .map(Alert::summary)
                .toList();
    }

    @Test
    void eachCommandIsSentOnceEvenAboutAFailedServiceAndIsClearedWhenTheMasterForgetsIt() throws IOException {
        examineForMinutes("error");
        assertThat(sent).anyMatch(alert -> alert.isFailure() && alert.summary().contains("vm:100"));

        examineForMinutes("error", "hibernate vm:100");
        examineForMinutes("started", "hibernate vm:100", "evacuate a");
        assertThat(summaries(Alert.FINDING))
                .containsExactly(
                        "The HA master did not understand the command 'hibernate vm:100'",
                        "The HA master did not understand the command 'evacuate a'");
        assertThat(summaries(Alert.CLEARED)).isEmpty();

        examineForMinutes("started");
        assertThat(summaries(Alert.CLEARED)).hasSize(2);
    }
}
