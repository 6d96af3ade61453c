package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.GuestStartup;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.store.PveStore;

/** A database on n3, an application on n1 that follows it, and a guest without an order on n2. */
final class GuestOrderTest {
    private static final String DATABASE = "vm:103";
    private static final String APPLICATION = "vm:101";
    private static final String OTHER = "ct:102";
    private static final String ON = "cluster: options\n\tguest-order 300\n\n";
    private static final String CHECK = "guest: 103\n\tcheck tcp:192.0.2.1:5432\n";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final List<FakeNode> nodes =
            Stream.of("n1", "n2", "n3").map(cluster::node).toList();

    @AfterEach
    void noGuestHasRunTwice() {
        assertThat(cluster.doubleRuns).isEmpty();
    }

    private void start(String options, String startupOfDatabase, String nodeOfApplication) {
        cluster.add(DATABASE, "n3");
        cluster.add(APPLICATION, nodeOfApplication);
        cluster.add(OTHER, "n2");
        cluster.write(PveStore.guestPath(DATABASE, "n3"), "startup: " + startupOfDatabase + "\n");
        cluster.write(PveStore.guestPath(APPLICATION, nodeOfApplication), "startup: order=2,down=15\n");
        cluster.write(SectionFormat.OPTIONS.path(), options);
        cluster.runUntil(() -> runs(DATABASE) && runs(APPLICATION) && runs(OTHER));
        cluster.run(400);
    }

    private boolean runs(String sid) {
        return !cluster.runningOn(sid).isEmpty();
    }

    private int secondsUntilStartOf(String sid) {
        return cluster.runUntil(() -> runs(sid));
    }

    /** The old results and manager_status go on saying that all guests run. The locks have expired by the boot. */
    private void losePower() {
        nodes.forEach(FakeNode::powerOff);
        cluster.run(200);
        nodes.forEach(FakeNode::boot);
    }

    @Test
    void byDefaultNoGuestWaits() {
        start("", "order=1,up=100", "n1");
        losePower();
        secondsUntilStartOf(DATABASE);
        assertThat(secondsUntilStartOf(APPLICATION) + secondsUntilStartOf(OTHER))
                .isLessThanOrEqualTo(10);
    }

    @Test
    void afterAPowerLossTheOrderAndTheDelayHoldAcrossNodes() {
        start(ON, "order=1,up=100", "n1");
        losePower();
        secondsUntilStartOf(DATABASE);
        assertThat(secondsUntilStartOf(APPLICATION)).isBetween(100, 125);
        assertThat(secondsUntilStartOf(OTHER)).isBetween(0, 25);
        assertThat(cluster.log.reversed().stream().filter(line -> line.contains("starting service")))
                .first()
                .asString()
                .endsWith(OTHER);
    }

    @Test
    void aGuestWithACheckIsUpWhenItPasses() {
        start(ON + CHECK, "1", "n1");
        cluster.node("n3").unhealthy.add(DATABASE);
        losePower();
        secondsUntilStartOf(DATABASE);
        cluster.run(90);
        assertThat(runs(APPLICATION)).isFalse();

        cluster.node("n3").unhealthy.clear();
        assertThat(secondsUntilStartOf(APPLICATION)).isLessThanOrEqualTo(25);
    }

    @Test
    void theDeadlineEndsTheWaitForACheckThatNeverPasses() {
        start(ON + CHECK, "1", "n1");
        cluster.node("n3").unhealthy.add(DATABASE);
        losePower();
        assertThat(secondsUntilStartOf(APPLICATION) + secondsUntilStartOf(OTHER))
                .isBetween(300, 345);
    }

    @Test
    void theOrderHoldsInAFailover() {
        start(ON, "order=1,up=60", "n3");
        cluster.node("n3").powerOff();
        secondsUntilStartOf(DATABASE);
        assertThat(secondsUntilStartOf(APPLICATION)).isBetween(60, 85);
        assertThat(cluster.node("n2").running).contains(OTHER);
    }

    @Test
    void aGuestThatIsStoppedIsNotAwaited() {
        start(ON, "order=1,up=100", "n1");
        cluster.request(DATABASE, RequestedState.STOPPED);
        cluster.run(60);
        losePower();
        assertThat(secondsUntilStartOf(APPLICATION)).isLessThan(45);
    }

    @Test
    void aGuestThatCrashesDoesNotWaitForOneThatFailsOver() {
        start(ON, "1", "n1");
        cluster.node("n3").powerOff();
        cluster.run(20);
        cluster.node("n1").running.clear();
        assertThat(secondsUntilStartOf(APPLICATION)).isLessThan(45);
        assertThat(runs(DATABASE)).isFalse();
    }

    @Test
    void aShutdownOfTheClusterStopsTheGuestsInReverse() {
        start(ON, "1", "n1");
        cluster.log.clear();
        for (FakeNode node : nodes.reversed()) {
            node.joinShutdown(120, 0);
            cluster.run(12);
        }
        cluster.runUntil(() -> !runs(DATABASE));

        assertThat(cluster.log.stream()
                        .filter(line -> line.contains("stopping service"))
                        .map(line -> line.split(" ", 3)[2]))
                .satisfiesExactly(
                        line -> assertThat(line).matches("stopping service " + OTHER + " .timeout=[23]\\d."),
                        line -> assertThat(line).isEqualTo("stopping service " + APPLICATION + " (timeout=15)"),
                        line -> assertThat(line).startsWith("stopping service " + DATABASE));
    }

    @Test
    void theLastGuestGetsItsShareAlthoughTheOthersNeverStop() {
        start(ON, "1", "n1");
        cluster.node("n3").joinShutdown(120, 0);
        assertThat(cluster.runUntil(() -> !runs(DATABASE))).isBetween(60, 80);
        assertThat(cluster.node("n3").lastStopTimeout.orElse(0)).isBetween(20, 35);
    }

    @Test
    void aNodeThatShutsDownAloneWaitsOnlyForItsOwnGuests() {
        start(ON, "1", "n3");
        cluster.node("n3").stop(ExitReason.REBOOT);
        cluster.runUntil(() -> !runs(APPLICATION));
        assertThat(cluster.runUntil(() -> !runs(DATABASE))).isBetween(1, 10);
    }

    @Test
    void theSettingIsReadAsProxmoxWritesIt() {
        assertThat(GuestStartup.parse("memory: 512\nstartup: down=9,order=3,up=30\n\n[snapshot]\nstartup: order=7\n"))
                .isEqualTo(new GuestStartup(3, 30, OptionalInt.of(9)));
        assertThat(GuestStartup.parse("startup: 4,up=x\n")).isEqualTo(new GuestStartup(4, 0, OptionalInt.empty()));
        assertThat(GuestStartup.parse("#startup: 4\nstartup: order=99999999999\n")
                        .hasOrder())
                .isFalse();
    }

    @Test
    void aContainerThatIgnoresTheRequestIsForcedAtTheEndOfItsShare() {
        start(ON, "1", "n1");
        cluster.node("n2").unstoppable.add(OTHER);
        cluster.log.clear();
        cluster.node("n2").joinShutdown(120, 0);
        cluster.run(20);
        assertThat(cluster.log).anyMatch(line -> line.endsWith("stopping service " + OTHER + " (timeout=0)"));
    }
}
