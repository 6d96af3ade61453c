package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.simulation.ha.GuaranteesTable.Cell;
import org.quorate.simulation.ha.GuaranteesTable.Cluster;
import org.quorate.simulation.ha.GuaranteesTable.Fault;
import org.quorate.simulation.ha.GuaranteesTable.Writes;
import org.quorate.simulation.ha.TableScenario.Outcome;

/** Each cell of the table in docs/operating/guarantees.md is the worst that happens in the simulation: no run is worse, and one is as bad. */
final class GuaranteesTableTest {
    /** Each combination of role, form and variant in {@link TableScenario} occurs twice. */
    private static final int PLACEMENTS = 24;

    /** A node that returns has restarted its services, or has been reset, within this time. */
    private static final int WATCH_SECONDS = 130;

    static List<Cell> cells() {
        return GuaranteesTable.parse(GuaranteesTable.page());
    }

    /** The runs confine a time only to a range, so a change within that range has to be made here too, with its reason. */
    private static double derivedSeconds(Cluster cluster, Fault fault) {
        if (cluster == Cluster.VIRTUAL_MACHINES) {
            // A lock lasts for 120 s, and the master and the LRM each need a round.
            return 140;
        }
        return switch (fault) {
            // With two_node, a node waits for 120 s before it fences, and 30 s more if its peer has more services.
            case NODE_DIES, PAUSED_VM -> cluster == Cluster.TWO_NODE ? 170 : 100;
            case PARTITION -> cluster == Cluster.TWO_NODE ? 140 : 100;
            // No lease has to expire, so the master and the LRM each need a round at most.
            case POWER_FAILURE, FORCED_QUORUM -> 20;
        };
    }

    /** The worst result of some runs, for each claim on its own. */
    private record Worst(Writes writes, boolean hasRunTwice, double backSeconds) {
        static Worst of(List<Outcome> runs) {
            return new Worst(
                    runs.stream()
                            .map(Outcome::writes)
                            .max(Comparator.naturalOrder())
                            .orElse(Writes.SURVIVE),
                    runs.stream().anyMatch(Outcome::hasRunTwice),
                    runs.stream()
                            .flatMapToDouble(run -> run.backSeconds().stream())
                            .max()
                            .orElse(0));
        }

        boolean shows(Cell cell) {
            return writes == cell.writes()
                    && hasRunTwice == cell.canRunTwice()
                    && backSeconds > 0
                    && cell.backSeconds() <= backSeconds * 1.1 + 15;
        }
    }

    private static Outcome run(Cell cell, int number, int watchSeconds) {
        TableScenario scenario = new TableScenario(cell.cluster(), cell.fault(), number, watchSeconds);
        boolean mayRunTwice = cell.canRunTwice() && !scenario.areOthersOff();
        Outcome outcome;
        try {
            outcome = scenario.run(mayRunTwice);
        } catch (AssertionError failure) {
            throw new AssertionError(scenario + ": " + failure.getMessage(), failure);
        }
        String what = scenario + " gives " + outcome;
        assertThat(outcome.writes())
                .as(what)
                .isLessThanOrEqualTo(scenario.areOthersOff() ? Writes.SURVIVE : cell.writes());
        assertThat(outcome.hasRunTwice() && !mayRunTwice).as(what).isFalse();
        assertThat(outcome.backSeconds().orElse(0)).as(what).isLessThanOrEqualTo(cell.backSeconds());
        assertThat(scenario.needsOperator()).as(what).isEqualTo(cell.needsOperator());
        return outcome;
    }

    private static void assertShown(Cell cell, List<Outcome> runs) {
        Worst worst = Worst.of(runs);
        System.out.println(cell + ": " + worst + " in " + runs.size() + " runs");
        assertThat(worst.shows(cell)).as("%s is as bad as the page says", worst).isTrue();
    }

    @ParameterizedTest
    @MethodSource("cells")
    void aCellHappens(Cell cell) {
        List<Outcome> runs = new ArrayList<>();
        while (runs.size() < PLACEMENTS && !Worst.of(runs).shows(cell)) {
            runs.add(run(cell, runs.size(), 0));
        }

        assertShown(cell, runs);
    }

    @ParameterizedTest
    @MethodSource("cells")
    @Tag("soak")
    void aCellHoldsForEveryPlacement(Cell cell) {
        List<Outcome> runs = new ArrayList<>();
        while (runs.size() < PLACEMENTS) {
            runs.add(run(cell, runs.size(), WATCH_SECONDS));
        }

        assertShown(cell, runs);
    }

    @Test
    void theTableHasEachCellOnceWithItsTime() {
        assertThat(cells())
                .hasSize(Cluster.values().length * Fault.values().length)
                .allSatisfy(cell -> assertThat(cell.backSeconds())
                        .as(cell.toString())
                        .isEqualTo(derivedSeconds(cell.cluster(), cell.fault())))
                .allMatch(cell -> !cell.canRunTwice() || cell.fault() == Fault.FORCED_QUORUM)
                .extracting(Cell::toString)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "A node dies, A disk dies",
        "VMs without a fence device, Containers",
        "Writes survive, Most writes survive",
        "back in 100 s, back soon"
    })
    void wordsThatNoScenarioChecksAreRefused(String known, String unknown) {
        String page = GuaranteesTable.page().replace(known, unknown);

        assertThatIllegalArgumentException().isThrownBy(() -> GuaranteesTable.parse(page));
    }

    // ---- the cases below the table

    /** Runs a case once with the master as the given node, and once with another one. */
    private static void withEachRole(Cluster cluster, BiConsumer<ObservedCluster, HaMachine> test) {
        for (int number = 0; number < 2; number++) {
            TableScenario scenario = new TableScenario(cluster, Fault.NODE_DIES, number, 0);
            ObservedCluster.with(scenario.setup(), observed -> {
                test.accept(observed, scenario.calmDown(observed));
                return observed;
            });
        }
    }

    private static boolean runsAnyService(ObservedCluster observed) {
        return observed.ha().services().stream().anyMatch(each -> each.nodeId().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"THREE_OR_MORE, 120", "QDEVICE, 150", "VIRTUAL_MACHINES, 140"})
    @Tag("soak")
    void oneNodeStaysOffAfterAPowerFailure(Cluster cluster, int seconds) {
        withEachRole(cluster, (observed, missing) -> {
            observed.cutAllPower();
            observed.runFor(10_000);
            long sinceNanos = observed.nowNanos();
            observed.ha().machines().stream()
                    .filter(each -> each != missing)
                    .forEach(each -> observed.take("start " + each.nodeId()));
            if (cluster == Cluster.VIRTUAL_MACHINES) {
                observed.runFor(110_000);
                observed.take("confirm-off " + missing.nodeId());
            }
            double back = observed.awaitServices(sinceNanos);
            System.out.println(cluster + ", one node stays off: " + back + " s");
            assertThat(back).isBetween(100.0, (double) seconds);
            assertThat(observed.repair(WATCH_SECONDS)).isNotEqualTo(Writes.LOST);
        });
    }

    @Test
    @Tag("soak")
    void aNodeThatBootsAloneWaitsIfItsPeerHasGoneOnWithoutIt() {
        withEachRole(Cluster.QDEVICE, (observed, first) -> {
            observed.take("kill " + first.nodeId());
            observed.awaitServices(observed.nowNanos());
            observed.writeUntilTheFault(true);
            observed.cutAllPower();
            observed.take("start " + first.nodeId());

            assertThat(observed.happens(() -> runsAnyService(observed))).isFalse();
            assertThat(first.awaitsNewerFiles()).isTrue();
            assertThat(observed.repair(WATCH_SECONDS)).isNotEqualTo(Writes.LOST);
        });
    }

    @Test
    @Tag("soak")
    void theSurvivorNeedsQnetd() {
        withEachRole(Cluster.QDEVICE, (observed, dead) -> {
            observed.take("qnetd 1 lost");
            observed.take("kill " + dead.nodeId());
            observed.runFor(55_000);
            assertThat(runsAnyService(observed)).isTrue();
            observed.runFor(10_000);
            assertThat(observed.happens(() -> runsAnyService(observed))).isFalse();

            observed.take("qnetd 1 started");
            assertThat(observed.awaitServices(observed.nowNanos())).isBetween(100.0, 150.0);
            assertThat(observed.repair(WATCH_SECONDS)).isEqualTo(Writes.SURVIVE);
        });
    }

    @Test
    @Tag("soak")
    void twoNodeWaitsForTheOperatorIfNoFenceDeviceAnswers() {
        withEachRole(Cluster.TWO_NODE, (observed, dead) -> {
            ModelService guest = observed.ha().service("vm:" + (100 + dead.nodeId()));
            observed.take("fence-device " + dead.nodeId() + " fails");
            observed.take("kill " + dead.nodeId());
            assertThat(observed.happens(() -> guest.nodeId().isPresent())).isFalse();

            observed.take("confirm-off " + dead.nodeId());
            assertThat(observed.awaitServices(observed.nowNanos())).isLessThan(20);
        });
    }

    @ParameterizedTest
    @CsvSource({"THREE_OR_MORE, true", "VIRTUAL_MACHINES, false"})
    @Tag("soak")
    void inAnEvenSplitOnlyLeasesKeepServicesRunning(Cluster cluster, boolean keepRunning) {
        TableScenario scenario = new TableScenario(cluster, Fault.PARTITION, 0, 0);
        ObservedCluster.with(scenario.setup().replace("nodes 3", "nodes 4"), observed -> {
            scenario.calmDown(observed);
            TableScenario.split(observed, observed.ha().machines().subList(0, 2));
            observed.runFor(400_000);

            assertThat(observed.ha().machines()).noneMatch(HaMachine::hasQuorum);
            assertThat(runsAnyService(observed)).isEqualTo(keepRunning);
            assertThat(observed.ha().services()).allMatch(each -> (each.interruptions() == 0) == keepRunning);
            assertThat(observed.repair(300)).isEqualTo(Writes.SURVIVE);
            assertThat(observed.ha().services()).allMatch(each -> each.nodeId().isPresent());
            return observed;
        });
    }

    @ParameterizedTest
    @CsvSource({
        "THREE_OR_MORE, 45, SURVIVE",
        "QDEVICE, 45, SURVIVE",
        "TWO_NODE, 45, LOST",
        "VIRTUAL_MACHINES, 30, SURVIVE"
    })
    @Tag("soak")
    void aShortOutageInterruptsNoService(Cluster cluster, int seconds, Writes writes) {
        withEachRole(cluster, (observed, cutOff) -> {
            TableScenario.split(observed, List.of(cutOff));
            observed.runFor(seconds * 1_000L);

            assertThat(observed.repair(WATCH_SECONDS)).isEqualTo(writes);
            assertThat(observed.ha().services()).allMatch(each -> each.interruptions() == 0);
        });
    }
}
