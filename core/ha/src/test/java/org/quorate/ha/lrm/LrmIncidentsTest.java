package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceState;

/** An LRM must neither give up a healthy service, nor keep its node from restarting. The unit runs on n3 at the start. */
final class LrmIncidentsTest {
    private static final String UNIT = "systemd:web.service";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final FakeNode node = cluster.node("n3");

    @BeforeEach
    void runUnit() {
        node.running.add(UNIT);
        cluster.add(UNIT, "n3");
        cluster.run(90);
    }

    @AfterEach
    void nothingRanTwiceAndNoNodeWasReset() {
        assertThat(cluster.doubleRuns).as("%s", cluster.log).isEmpty();
        assertThat(node.resets).isZero();
    }

    private void pinTo(String name) {
        cluster.write(
                "ha/rules.cfg", "node-affinity: pin\n\tnodes " + name + "\n\tresources " + UNIT + "\n\tstrict\n\n");
        cluster.run(20);
    }

    private void enterMaintenanceWithThePinnedUnit() {
        pinTo("n3");
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(60);
        assertThat(cluster.runningOn(UNIT)).containsExactly("n3");
    }

    private void assertEndsFor(ExitReason reason) {
        node.stop(reason);
        assertThat(cluster.runUntil(() -> !node.hasDaemons())).isLessThan(60);
        assertThat(node.isArmed()).isFalse();
    }

    @Test
    void aServiceStaysProtectedWhenAQueryOfItsStateFails() {
        node.failingQueries = 1;
        cluster.run(60);
        assertThat(node.failingQueries).isZero();
        assertThat(cluster.stateOf(UNIT)).isEqualTo(ServiceState.STARTED);

        node.powerOff();
        assertThat(cluster.runUntil(() -> !cluster.runningOn(UNIT).isEmpty())).isLessThan(300);
    }

    @Test
    void aServiceWhoseStateStaysUnknownIsReportedAsFailed() {
        node.failingQueries = Integer.MAX_VALUE;
        assertThat(cluster.runUntil(
                        () -> requireNonNull(cluster.status().services.get(UNIT)).isFailing))
                .isBetween(100, 150);
        node.failingQueries = 0;
        cluster.run(30);
        assertThat(requireNonNull(cluster.status().services.get(UNIT)).shownState())
                .isEqualTo(ServiceState.STARTED);
        assertThat(cluster.runningOn(UNIT)).containsExactly("n3");
    }

    @Test
    void aRebootInMaintenanceStopsAServiceThatCannotLeave() {
        enterMaintenanceWithThePinnedUnit();
        assertEndsFor(ExitReason.REBOOT);
        assertThat(cluster.runningOn(UNIT)).isEmpty();

        node.powerOff();
        cluster.run(200);
        node.boot();
        cluster.store().queueCommand("disable-node-maintenance n3");
        assertThat(cluster.runUntil(() -> !cluster.runningOn(UNIT).isEmpty())).isLessThan(300);
    }

    @Test
    void aRestartInMaintenanceStopsManagingAServiceThatCannotLeave() {
        enterMaintenanceWithThePinnedUnit();
        assertEndsFor(ExitReason.RESTART);
        assertThat(cluster.stateOf(UNIT)).isEqualTo(ServiceState.FREEZE);

        node.startDaemons();
        cluster.run(60);
        assertThat(cluster.stateOf(UNIT)).isEqualTo(ServiceState.STARTED);
        assertThat(node.isArmed()).isTrue();
        assertThat(node.starts).isZero();
    }

    @Test
    void aRestartInMaintenanceNeverOffersTheNodeToTheMaster() {
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(60);
        Set<LrmMode> published = EnumSet.noneOf(LrmMode.class);
        cluster.afterWrite =
                () -> published.add(cluster.store().readLrmStatus("n3").effectiveMode());
        assertEndsFor(ExitReason.RESTART);
        node.startDaemons();
        cluster.run(60);
        assertThat(published).containsExactly(LrmMode.MAINTENANCE);

        cluster.store().queueCommand("disable-node-maintenance n3");
        cluster.run(90);
        assertThat(cluster.runningOn(UNIT)).containsExactly("n3");
    }

    @Test
    void theFirstStatusAfterARestartDoesNotBeginAMaintenance() {
        assertEndsFor(ExitReason.RESTART);
        cluster.store().queueCommand("enable-node-maintenance n3");
        cluster.run(15);
        List<LrmMode> published = new ArrayList<>();
        cluster.afterWrite =
                () -> published.add(cluster.store().readLrmStatus("n3").effectiveMode());
        node.startDaemons();
        cluster.run(60);
        assertThat(published).containsSubsequence(LrmMode.ACTIVE, LrmMode.MAINTENANCE);
    }

    @Test
    void aServiceThatFindsNoNodeDoesNotHoldUpARestart() {
        pinTo("n4");
        node.powerOff();
        cluster.run(300);
        node.boot();
        cluster.run(200);
        assertThat(cluster.stateOf(UNIT)).isEqualTo(ServiceState.RECOVERY);

        assertEndsFor(ExitReason.RESTART);
    }

    @Test
    void aDisarmedNodeShutsDownWithoutItsFileSystem() {
        cluster.store().queueCommand("disarm-ha freeze");
        cluster.run(60);
        node.isMounted = false;

        assertEndsFor(ExitReason.REBOOT);
    }

    @Test
    void anIdleLrmStopsAFailedServiceThatIsDisabled() {
        cluster.node("n1").stop(ExitReason.RESTART);
        cluster.node("n2").stop(ExitReason.RESTART);
        assertEndsFor(ExitReason.RESTART);
        cluster.run(60);
        ManagerStatus status = cluster.status().copy();
        requireNonNull(status.services.get(UNIT)).state = ServiceState.ERROR;
        cluster.store().writeManagerStatus(status);
        node.startDaemons();
        cluster.run(60);
        assertThat(cluster.runningOn(UNIT)).containsExactly("n3");

        cluster.request(UNIT, RequestedState.DISABLED);
        assertThat(cluster.runUntil(() -> cluster.runningOn(UNIT).isEmpty())).isLessThan(30);
    }
}
