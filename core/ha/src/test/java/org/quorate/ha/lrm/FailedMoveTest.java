package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** Services that cannot leave n2. The master is n1. */
final class FailedMoveTest {
    private static final String CT = "ct:201";
    private static final String VM = "vm:104";
    private static final String DRAIN = "enable-node-maintenance n2";

    private FakeCluster cluster = FakeCluster.safe(3);

    @AfterEach
    void nothingRanTwiceAndNoNodeWasReset() {
        assertThat(cluster.doubleRuns).as("%s", cluster.log).isEmpty();
        assertThat(source().resets).isZero();
    }

    private FakeNode source() {
        return cluster.node("n2");
    }

    private void start(String... sids) {
        List.of(sids).forEach(sid -> cluster.add(sid, "n2"));
        source().unmovable.add(sids[0]);
        cluster.run(60);
        assertThat(source().running).containsExactlyInAnyOrder(sids);
    }

    private void command(String line) {
        cluster.write(PveStore.COMMANDS, line + "\n");
    }

    private FailedMove failedMove(String sid) {
        return requireNonNull(requireNonNull(cluster.status().services.get(sid)).failedMove);
    }

    /** Returns for how many of the next seconds the service runs nowhere. */
    private int downtime(String sid, int seconds) {
        int down = 0;
        for (int i = 0; i < seconds; i++) {
            cluster.run(1);
            down += cluster.runningOn(sid).isEmpty() ? 1 : 0;
        }
        return down;
    }

    @ParameterizedTest
    @ValueSource(strings = {"maintenance", "rule", "balancer"})
    void aContainerThatCannotMoveRunsAgainAndIsRarelyStopped(String cause) {
        start(CT, "ct:202");
        source().unmovable.add("ct:202");
        switch (cause) {
            case "maintenance" -> command(DRAIN);
            case "rule" -> cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes n3\n\tresources " + CT + "\n");
            default -> {
                Load node = new Load(0, 8, 0, 16e9);
                Load guest = new Load(0, 4, 0, 4e9);
                cluster.figures = new LoadFigures(
                        Map.of("n1", node, "n2", node, "n3", node), Map.of(CT, guest, "ct:202", guest), Map.of());
                cluster.write(DatacenterConfig.PATH, "crs: ha=static,ha-auto-rebalance=1\n");
            }
        }
        assertThat(downtime(CT, 500)).isBetween(1, 25);
        assertThat(failedMove(CT).cause()).isEqualTo("a local resource is in use");
        assertThat(downtime(CT, 3000)).isBetween(1, 25);
        assertThat(failedMove(CT).count()).isEqualTo(2);
    }

    /** This is what {@code quorate rolling} relies on after a failed drain. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneCommandReunitesAGroupWithTheContainerThatItHasLeftBehind(boolean isProxmox) {
        cluster = isProxmox ? new FakeCluster(Collections.nCopies(3, HaPolicy.PROXMOX)) : cluster;
        cluster.write(
                "ha/rules.cfg", "resource-affinity: app\n\taffinity positive\n\tresources ct:201,vm:104,vm:105\n");
        start(CT, VM, "vm:105");
        command(DRAIN);
        cluster.run(60);
        command("disable-node-maintenance n2");
        cluster.runUntil(() -> cluster.status().isOnline("n2"));
        ServiceEntry away = requireNonNull(cluster.status().services.get(VM));
        assertThat(away.state).isEqualTo(ServiceState.STARTED);
        assertThat(away.node).isNotEqualTo("n2");
        assertThat(away.maintenanceNode).isEqualTo("n2");
        command("migrate " + VM + " n2");
        cluster.run(90);
        assertThat(downtime(CT, 1000)).isZero();
        assertThat(source().running).containsExactlyInAnyOrder(CT, VM, "vm:105");
    }

    @Test
    void aVmIsTriedAgainSoonAndMovesWhenTheCauseIsGone() {
        start(VM);
        command(DRAIN);
        assertThat(downtime(VM, 240)).isZero();
        assertThat(source().moves).isEqualTo(4);
        source().unmovable.clear();
        cluster.runUntil(() -> source().running.isEmpty());
        cluster.run(30);
        assertThat(requireNonNull(cluster.status().services.get(VM)).failedMove).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {CT, VM})
    void aGuestLeavesSoonAfterItsBackup(String sid) {
        start(sid);
        source().unstoppable.add(sid);
        command(DRAIN);
        assertThat(downtime(sid, 1300)).isZero();
        source().unstoppable.clear();
        source().unmovable.clear();
        cluster.run(130);
        assertThat(cluster.runningOn(sid)).hasSize(1).doesNotContain("n2");
    }

    @Test
    void aShutdownWaitsForAContainerThatIsLockedForAWhile() {
        start(CT);
        source().unmovable.clear();
        source().unstoppable.add(CT);
        cluster.write(DatacenterConfig.PATH, "ha: shutdown_policy=migrate\n");
        source().stop(ExitReason.SHUTDOWN);
        assertThat(downtime(CT, 200)).isZero();
        assertThat(failedMove(CT).cause()).contains("locked");
        source().unstoppable.clear();
        assertThat(downtime(CT, 100)).isBetween(1, 25);
        assertThat(source().hasDaemons()).isFalse();
    }

    @Test
    void aCommandWaitsUntilTheContainerHasStartedAgain() {
        start(CT);
        command("relocate " + CT + " n3");
        cluster.runUntil(() -> source().moves == 1);
        source().isLrmStalled = true;
        cluster.runUntil(() -> cluster.stateOf(CT) == ServiceState.STARTED);
        command("relocate " + CT + " n3");
        cluster.run(20);
        source().isLrmStalled = false;
        cluster.runUntil(() -> source().moves == 2);
        assertThat(source().starts).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cleanup " + CT, "relocate " + CT + " n3", DRAIN})
    void theOperatorEndsTheBackoff(String line) {
        start(CT);
        cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes n3\n\tresources " + CT + "\n");
        cluster.run(60);
        source().unmovable.clear();
        cluster.run(60);
        assertThat(cluster.runningOn(CT)).containsExactly("n2");
        command(line);
        cluster.run(60);
        assertThat(cluster.runningOn(CT)).containsExactly("n3");
    }

    @Test
    void theBackoffOutlastsTheMasterButNotTheTarget() {
        start(CT);
        cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes n3:2,n1:1\n\tresources " + CT + "\n");
        cluster.run(60);
        cluster.node("n1").stop(ExitReason.RESTART);
        cluster.runUntil(() ->
                !"n1".equals(cluster.status().masterNode) && !cluster.node("n1").hasDaemons());
        cluster.node("n1").startDaemons();
        cluster.run(60);
        assertThat(source().moves).isOne();
        source().unmovable.clear();
        command("enable-node-maintenance n3");
        cluster.run(90);
        assertThat(cluster.runningOn(CT)).containsExactly("n1");
    }

    @Test
    void aPositivePartnerReturnsToTheContainer() {
        start(CT, VM);
        cluster.write(
                "ha/rules.cfg", "resource-affinity: pair\n\taffinity positive\n\tresources " + CT + "," + VM + "\n");
        command("migrate " + VM + " n3");
        assertThat(downtime(CT, 1500)).isBetween(1, 25);
        assertThat(source().running).containsExactlyInAnyOrder(CT, VM);
    }

    @Test
    void aUnitReturnsToAPrerequisiteThatCannotLeave() {
        String web = "systemd:web.service";
        String db = "systemd:db.service";
        cluster.write(SectionFormat.UNITS.path(), "systemd: db.service\n\nsystemd: web.service\n\tafter " + db + "\n");
        cluster.run(60);
        cluster.node("n1").unstoppable.add(db);
        command("enable-node-maintenance n1");
        assertThat(downtime(web, 400)).isBetween(1, 100);
        assertThat(failedMove(db).count()).isEqualTo(4);
        assertThat(cluster.node("n1").running).containsExactlyInAnyOrder(db, web);
        cluster.node("n1").unstoppable.clear();
        cluster.runUntil(() ->
                cluster.node("n1").running.isEmpty() && !cluster.runningOn(web).isEmpty());
    }

    @Test
    void aShutdownLeavesAStuckContainerToTheFailover() {
        start(CT, VM);
        cluster.write(DatacenterConfig.PATH, "ha: shutdown_policy=migrate\n");
        source().stop(ExitReason.SHUTDOWN);
        assertThat(downtime(CT, 400)).isLessThan(150);
        assertThat(source().hasDaemons()).isFalse();
        assertThat(cluster.runningOn(CT)).hasSize(1);
        assertThat(cluster.runningOn(VM)).hasSize(1);
    }

    @Test
    void aStuckVmBlocksAShutdownInWhichAContainerNeverGetsTheErrorState() {
        start(VM, CT);
        source().unmovable.add(CT);
        source().unstartable.add(CT);
        cluster.write(DatacenterConfig.PATH, "ha: shutdown_policy=migrate\n");
        source().stop(ExitReason.SHUTDOWN);
        assertThat(downtime(VM, 400)).isZero();
        assertThat(cluster.stateOf(CT)).isEqualTo(ServiceState.STARTED);
        cluster.request(VM, RequestedState.STOPPED);
        cluster.runUntil(() -> !cluster.runningOn(CT).isEmpty());
    }

    @Test
    void anLrmThatGivesNoCauseStartsTheContainerAgainToo() {
        cluster = new FakeCluster(List.of(HaPolicy.SAFE, HaPolicy.PROXMOX, HaPolicy.SAFE));
        start(CT);
        command(DRAIN);
        assertThat(downtime(CT, 500)).isBetween(1, 25);
    }

    @Test
    void aStaleLockIsPublishedWhileItLasts() {
        start(VM);
        source().staleLocks.put(VM, "backup");
        cluster.run(30);
        assertThat(cluster.store().readLrmStatus("n2").guest(VM).staleLock()).isEqualTo("backup");
        source().staleLocks.clear();
        cluster.run(30);
        assertThat(cluster.store().readLrmStatus("n2").guests()).isEmpty();
    }

    @Test
    void failedMovesNeverMakeTheStatusTooLarge() {
        ManagerStatus status = new ManagerStatus();
        for (int id = 100; id < 3000; id++) {
            ServiceEntry entry = new ServiceEntry(ServiceState.STARTED, "n2", "uid");
            entry.failedMove = new FailedMove("n3", 1, 1, "x".repeat(600));
            status.services.put("vm:" + id, entry);
        }
        assertThat(ManagerStatusJson.format(status).length()).isLessThan(Resources.MAX_STATUS_BYTES);
    }
}
