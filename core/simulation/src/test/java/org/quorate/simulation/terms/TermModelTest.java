package org.quorate.simulation.terms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches the model of terms and the stale-files rule. docs/internals/verification.md#the-model-of-terms has its limits. */
class TermModelTest {
    private static void assertHolds(Cluster cluster, int faults) {
        ModelSearch.Result result = new ModelSearch(cluster, Set.of()).run(faults);
        assertThat(result.violation()).isNull();
        System.out.printf("%s, %d faults: %d states%n", cluster, faults, result.states());
    }

    @ParameterizedTest
    @CsvSource({"THREE_NODES, 3", "TWO_NODES_WITH_QDEVICE, 3", "TWO_NODES_WITH_WITNESS, 3", "TWO_NODE, 3"})
    void withoutTheDocumentedCausesNothingIsLostAndNobodyWaitsNeedlessly(Cluster cluster, int faults) {
        assertHolds(cluster, faults);
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({
        "THREE_NODES, 4",
        "THREE_NODES_WITH_ONE_MEMBER, 3",
        "TWO_NODES_WITH_QDEVICE, 5",
        "TWO_NODES_WITH_WITNESS, 4",
        "TWO_NODE, 6",
        "FOUR_NODES_WITH_QDEVICE, 3"
    })
    void thatAlsoHoldsWithMoreFaults(Cluster cluster, int faults) {
        assertHolds(cluster, faults);
    }

    /** The searches above cover the same clusters and bounds, so the loss is that of the included cause. */
    @Tag("soak")
    @ParameterizedTest
    @EnumSource
    void eachDocumentedCauseLosesAChange(LossCause cause) {
        Cluster cluster = switch (cause) {
            case TWO_NODE -> Cluster.TWO_NODE;
            case UNWITNESSED_TERM -> Cluster.TWO_NODES_WITH_WITNESS;
            case UNRECORDED_DEPARTURE, UNRECORDED_VOTER -> Cluster.THREE_NODES;
            case OVERRIDE, LOWERED_VOTES, MIXED_GROUP, MOVED_VOTE, FORGOTTEN_JOIN, UNSYNCED_CHANGE ->
                Cluster.TWO_NODES_WITH_QDEVICE;
        };
        assertLoses(cluster, cause);
    }

    /**
     * A writes alone, and the vote moves to B, which has seen no break. If qnetd loses its disk then, B sees the same as if A had never
     * written. In that case it must go on, as it does with corosync's qnetd.
     */
    @Tag("soak")
    @Test
    void aMovedVoteLosesAChangeIfTheWitnessHasLostItsRecord() {
        assertLoses(Cluster.TWO_NODES_WITH_WITNESS, LossCause.MOVED_VOTE);
    }

    private static void assertLoses(Cluster cluster, LossCause cause) {
        ModelSearch.Result result = new ModelSearch(cluster, Set.of(cause)).run(4);
        assertThat(result.violation()).startsWith("The change is lost");
        System.out.printf("%s in %s, %d faults: %s%n", cause, cluster, result.faults(), result.violation());
    }
}
