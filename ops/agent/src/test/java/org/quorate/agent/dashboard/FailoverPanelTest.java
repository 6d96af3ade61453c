package org.quorate.agent.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.preflight.Failover;
import org.quorate.diagnosis.preflight.NodeLoss;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.ReplicaAge;

class FailoverPanelTest {
    @Test
    void replicasAreShownForAFailoverButCastNoDoubtOnAMove() {
        Obstacle missing = new Obstacle(Obstacle.Kind.REPLICA, "b", "one is missing");
        List<ReplicaAge> replicas = List.of(
                new ReplicaAge("b", "tank:one", OptionalLong.empty(), Optional.of(missing)),
                new ReplicaAge("b", "tank:two", OptionalLong.of(300), Optional.empty()));
        Failover guest = new Failover("vm:100", "b", 0, List.of(missing), List.of(), replicas);
        NodeLoss loss = new NodeLoss("a", OptionalInt.of(20), List.of(), List.of(guest));

        FailoverPanel panel = FailoverPanel.of(
                new Preflight(List.of(loss), List.of()), new Verdict(StatusLevel.WARNING, List.of(), List.of()));

        assertThat(panel.losses().getFirst().outcome().text()).contains("may lose data");
        assertThat(panel.losses().getFirst().lines())
                .containsExactly("vm:100 → b; one is missing; on b, the replica of tank:two is 5 min old");
        assertThat(panel.doubts()).isEmpty();
    }
}
