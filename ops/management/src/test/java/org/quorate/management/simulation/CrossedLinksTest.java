package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.add;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.firstMachine;
import static org.quorate.management.simulation.OperationScenarios.given;
import static org.quorate.management.simulation.OperationScenarios.join;
import static org.quorate.management.simulation.OperationScenarios.on;
import static org.quorate.management.simulation.OperationScenarios.switchedOff;
import static org.quorate.management.simulation.OperationScenarios.withMachine;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.host.EtcPve;
import org.quorate.management.simulation.OperationScenario.Operation;

/** A join is refused if two links are plainly swapped, and for no other layout of the subnets. */
class CrossedLinksTest {
    private static final Operation FORCED =
            join("b", false, Map.of("link0", "10.0.1.2", "link1", "10.0.0.2", "force", "1"));

    private final FakeCluster one =
            withMachine(withMachine(after(firstMachine(), OperationScenarios.create()), "b", "b", 2), "c", "c", 3);

    private static Operation createWith(String link, String address) {
        return on(
                "a",
                (host, operator) -> new ClusterCreation(host)
                        .run(given("clustername", "lab", "link0", "10.0.0.1", link, address), operator));
    }

    private static void assertAccepted(FakeCluster start, Operation join) {
        assertThat(after(start, join).transcript).noneMatch(line -> line.contains("crossed links"));
    }

    @ParameterizedTest
    @CsvSource({"link1", "link5"})
    void swappedAddressesAreRefusedBeforeAnythingChanges(String link) {
        FakeCluster cluster = withMachine(after(firstMachine(), createWith(link, "10.0.1.1")), "b", "b", 2);
        String before = cluster.node("a").files.content(EtcPve.COROSYNC_CONF);

        assertThat(join("b", false, Map.of("link0", "10.0.1.2", link, "10.0.0.2"))
                        .run(cluster))
                .isFalse();

        assertThat(String.join("\n", cluster.transcript))
                .contains("link0 in 10.0.0.0/24 and " + link + " in 10.0.1.0/24")
                .contains("swap the addresses of --link0 and --" + link);
        assertThat(cluster.node("a").files.content(EtcPve.COROSYNC_CONF)).isEqualTo(before);
    }

    @Test
    void forceTurnsTheRefusalIntoANote() {
        assertThat(after(one, FORCED).transcript).anyMatch(line -> line.contains("note    crossed links"));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.2, 10.0.2.2", "10.0.1.2, 10.0.2.2", "10.0.2.2, 10.0.0.2"})
    void routedLinksAreAccepted(String link0, String link1) {
        assertAccepted(one, join("b", false, Map.of("link0", link0, "link1", link1)));
    }

    @Test
    void linksInOneSubnetAreAccepted() {
        FakeCluster cluster = new FakeCluster();
        FakeNode _ = cluster.addMachine("a", "a", "10.0.0.1", "10.0.0.11");
        FakeNode _ = cluster.addMachine("b", "b", "10.0.0.12", "10.0.0.2");

        assertAccepted(after(cluster, createWith("link1", "10.0.0.11")), add("b"));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.3, 10.0.1.3", "10.0.1.3, 10.0.0.3"})
    void membersThatDisagreeAcceptEitherOrder(String link0, String link1) {
        assertAccepted(after(one, FORCED), join("c", false, Map.of("link0", link0, "link1", link1)));
    }

    @Test
    void aCrossedNodeCanBeReplaced() {
        FakeCluster reinstalled = withMachine(switchedOff(after(one, FORCED, add("c")), "b"), "new-b", "b", 2);

        assertAccepted(reinstalled, join("new-b", true, Map.of()));
    }
}
