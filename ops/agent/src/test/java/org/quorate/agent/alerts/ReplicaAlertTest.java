package org.quorate.agent.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.probe.FactsJson;

/** Follows the facts of a standby through the doctor into the queue of alerts. */
class ReplicaAlertTest {
    private final List<Alert> sent = new ArrayList<>();
    private final FindingTracker tracker = new FindingTracker("a", new AlertLedger(), (_, alert) -> {
        if (alert.code().equals("QR-HA-045")) {
            sent.add(alert);
        }
    });

    private static NodeFacts facts(long nowMs, String risk) throws IOException {
        return FactsJson.MAPPER.readValue("""
                {"taken_ms": %d, "tree": {"state": "WRITABLE"},
                 "ring": {"settings": {}, "quorate": true, "members": [1, 2], "votes": {"total": 3, "quorum": 2, "of_members": {"1": 1, "2": 1}}},
                 "ha": {"state": {"master": "b", "nodes": [{"name": "a", "mode": "active", "armed": true}, {"name": "b", "mode": "active"}],
                   "services": [{"id": "vm:100", "node": "a", "state": "started", "requested": "started", "running": true}]}},
                 "preflight": {"placements": [{"service": "vm:100", "from": "a", "to": "b"}],
                   "services": [{"id": "vm:100", "replicas": [{"volume": "tank:vm-100-disk-0", "snapshot_ms": 60000, "risk": "%s"}]}]}}
                """.formatted(nowMs, risk), NodeFacts.class);
    }

    private void examine(String risk, long... minutes) throws IOException {
        for (long minute : minutes) {
            long nowMs = 60_000 * minute;
            NodeFacts facts = facts(nowMs, risk);
            ClusterFacts cluster = new ClusterFacts(
                    new RespondingNode(1, "a", facts),
                    List.of(
                            new NodeQueryResult(1, "a", facts, "", "", 0),
                            new NodeQueryResult(2, "b", facts, "", "", 0)),
                    null);
            tracker.update(Examination.of(cluster), nowMs, Set.of());
        }
    }

    @Test
    void anOverdueReplicaIsSentOnceHoweverOldItGetsAndThenCleared() throws IOException {
        examine("", 10, 11);
        assertThat(sent).isEmpty();

        examine("is overdue", 31, 32, 33, 180, 181, 5000, 5001);
        assertThat(sent)
                .singleElement()
                .satisfies(alert -> assertThat(alert.details())
                        .contains("on b, the replica of tank:vm-100-disk-0 is 31 min old, and is overdue"));

        examine("", 5002, 5003);
        assertThat(sent).map(Alert::kind).containsExactly(Alert.FINDING, Alert.CLEARED);
    }
}
