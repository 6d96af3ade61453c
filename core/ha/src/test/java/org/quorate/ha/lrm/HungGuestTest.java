package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaException;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.spi.GuestActivity;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** A VM on n2 that fails its check from the beginning. */
final class HungGuestTest {
    private static final String VM = "vm:100";

    private final FakeCluster cluster = FakeCluster.safe(3);
    private final FakeNode host = cluster.node("n2");

    @AfterEach
    void theGuestRunsOnceAndNeverGotTheErrorState() {
        assertThat(cluster.doubleRuns).isEmpty();
        assertThat(cluster.runningOn(VM)).hasSize(1);
        assertThat(cluster.stateOf(VM)).isEqualTo(ServiceState.STARTED);
    }

    private void start(String options) {
        cluster.add(VM, "n2");
        cluster.write(SectionFormat.OPTIONS.path(), "guest: 100\n" + options);
        host.unhealthy.add(VM);
        cluster.runUntil(() -> host.starts == 1);
    }

    private int restartsAfter(int seconds) {
        cluster.run(seconds);
        return host.starts - 1;
    }

    private String report(String node) {
        return cluster.store().readLrmStatus(node).guest(VM).check();
    }

    @Test
    void aGuestWithoutACheckIsLeftAlone() {
        start("");
        assertThat(restartsAfter(1000)).isZero();
    }

    @Test
    void aGuestThatProxmoxsToolsAddDoesNotInheritTheCheckOfOneThatTheyRemoved() {
        start(
                "\tcheck tcp:192.0.2.1:22\n\tcheck-interval 5\n\tcheck-timeout 4\n\tcheck-failures 2\n\tready-timeout 90\n\ton-isolation reset\n");
        cluster.write(SectionFormat.RESOURCES.path(), "");
        cluster.run(30);
        cluster.write(SectionFormat.RESOURCES.path(), "vm: 100\n");
        assertThat(restartsAfter(1000)).isZero();
        assertThat(cluster.store().read(SectionFormat.OPTIONS).text())
                .contains("on-isolation reset")
                .doesNotContain("check", "ready");
    }

    @Test
    void aGuestIsStoppedHardAfterItsBootTimeAndTwoStillMinutes() {
        start("\tcheck agent\n\tready-timeout 300\n");
        assertThat(restartsAfter(250)).isZero();
        assertThat(report("n2"))
                .isEqualTo("it is not restarted, because it may still be booting; its check fails: no answer");
        assertThat(restartsAfter(165)).isZero();
        assertThat(report("n2")).startsWith("it is restarted unless it does I/O within 120 s");
        assertThat(restartsAfter(100)).isOne();
        assertThat(host.lastStopTimeout).hasValue(0);
        assertThat(restartsAfter(300)).isOne();
        host.unhealthy.clear();
        assertThat(restartsAfter(1000)).isOne();
        assertThat(report("n2")).isEmpty();
    }

    @Test
    void aGuestThatDoesIoIsNotRestarted() {
        AtomicLong io = new AtomicLong();
        host.activity = () -> new GuestActivity("", io.get());
        start("\tcheck agent\n");
        for (int i = 0; i < 10; i++) {
            io.incrementAndGet();
            assertThat(restartsAfter(110)).isZero();
        }
        host.activity = () -> new GuestActivity("", io.incrementAndGet());
        assertThat(restartsAfter(60)).isZero();
        assertThat(report("n2")).contains("because it still does I/O");
    }

    @Test
    void aGuestGetsTheWholeTimeAgainAfterABrake() {
        host.activity = () -> new GuestActivity("its storage is unreachable", 7);
        start("\tcheck agent\n");
        assertThat(restartsAfter(1000)).isZero();
        assertThat(report("n2")).contains("because its storage is unreachable");
        host.activity = () -> {
            throw new HaException("no access");
        };
        assertThat(restartsAfter(500)).isZero();
        assertThat(report("n2")).contains("because it cannot be examined");
        host.activity = () -> new GuestActivity("", 7);
        assertThat(restartsAfter(120)).isZero();
        assertThat(restartsAfter(80)).isOne();
    }

    @Test
    void aBackupThatBeginsJustBeforeTheRestartPreventsIt() {
        AtomicLong looks = new AtomicLong();
        // Five looks, 30 s apart, span the two minutes. The sixth is that of the job.
        host.activity =
                () -> looks.incrementAndGet() <= 5 ? new GuestActivity("", 7) : GuestActivity.braked("a backup");
        start("\tcheck agent\n");
        assertThat(restartsAfter(1000)).isZero();
    }

    @Test
    void theLimitOfThreeRestartsInAnHourOutlastsTheLrmAndAMove() {
        start("\tcheck agent\n");
        assertThat(restartsAfter(1000)).isEqualTo(3);
        host.stop(ExitReason.RESTART);
        cluster.runUntil(() -> !host.hasDaemons());
        host.startDaemons();
        assertThat(restartsAfter(600)).isEqualTo(3);

        FakeNode next = cluster.node("n3");
        next.unhealthy.add(VM);
        cluster.write(PveStore.COMMANDS, "migrate " + VM + " n3\n");
        cluster.run(1900);
        assertThat(next.starts).isZero();
        assertThat(report("n3")).contains("three times in the past hour");
        cluster.runUntil(() -> next.starts == 1);
    }

    @Test
    void aGuestThatSurvivesTheHardStopStaysProtected() {
        start("\tcheck agent\n");
        host.unstoppable.add(VM);
        assertThat(restartsAfter(2000)).isZero();
        assertThat(cluster.store().readLrmStatus("n2").guest(VM).hangs()).hasSize(3);
    }
}
