package org.quorate.ha.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.store.PveStore;

class ForecastTest {
    private final FakeCluster cluster = FakeCluster.safe(3);

    @BeforeEach
    void runTwoGuestsTogether() {
        cluster.add("vm:100", "n2");
        cluster.add("ct:101", "n2");
        cluster.add("vm:102", "n1");
        cluster.write(
                SectionFormat.RULES.path(),
                "resource-affinity: together\n\taffinity positive\n\tresources vm:100,ct:101\n");
        cluster.run(40);
    }

    private List<Forecast.Change> forecast(String path, String content) {
        return Forecast.of(cluster::read, Map.of(path, content), cluster.node("n1"));
    }

    @Test
    void predictsWhatMaintenanceThenDoesAndChangesNothing() {
        Optional<String> before = cluster.read(PveStore.MANAGER_STATUS);
        List<Forecast.Change> changes = forecast(PveStore.COMMANDS, "enable-node-maintenance n2\n");
        assertThat(changes).map(Forecast.Change::sid).containsExactly("ct:101", "vm:100");
        assertThat(cluster.read(PveStore.MANAGER_STATUS)).isEqualTo(before);

        cluster.store().queueCommand("enable-node-maintenance n2");
        cluster.run(80);
        assertThat(changes)
                .allSatisfy(
                        change -> assertThat(cluster.runningOn(change.sid())).containsExactly(change.toNode()));
    }

    private Map<String, String> afterLossOf(String lost) {
        FakeNode view = cluster.node("n1");
        return Forecast.afterLossOf(
                lost, cluster::read, new FixedClusterView("n1", view.members(), view.guestHomes(), view::loadFigures));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void predictsWhatAPowerLossThenDoes(String lost) {
        cluster.add("vm:103", lost);
        cluster.add("vm:104", lost);
        cluster.run(40);
        Map<String, String> targets = afterLossOf(lost);
        assertThat(targets).containsOnlyKeys(cluster.status().servicesOn(lost).keySet());

        cluster.node(lost).powerOff();
        cluster.run(320);
        targets.forEach(
                (sid, target) -> assertThat(cluster.runningOn(sid)).as(sid).containsExactly(target));
    }

    @Test
    void aStrictRuleAndMaintenanceLeaveNoTarget() {
        cluster.write(
                SectionFormat.RULES.path(), "node-affinity: two\n\tnodes n1,n3\n\tresources vm:102\n\tstrict 1\n");
        assertThat(afterLossOf("n1")).isEqualTo(Map.of("vm:102", "n3"));
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(40);
        assertThat(afterLossOf("n1")).isEmpty();
    }

    @Test
    void placesANewUnitOnTheEmptiestNode() {
        assertThat(forecast(SectionFormat.UNITS.path(), "systemd: web.service\n"))
                .containsExactly(new Forecast.Change("systemd:web.service", "", "n3", "", "started"));
    }

    @Test
    void aRuleThatHoldsAlreadyMovesNothing() {
        assertThat(forecast(SectionFormat.RULES.path(), "node-affinity: home\n\tnodes n1\n\tresources vm:102\n"))
                .isEmpty();
    }
}
