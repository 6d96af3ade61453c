package org.quorate.ha.crm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;

/** Tests what the master makes of the preflight's objections. A unit and its address run on n1, and n2 is the first choice. */
final class ObjectionsTest {
    private static final String UNIT = "systemd:web.service";
    private static final String ADDRESS = "ip:192.0.2.10";
    private static final String LOCAL_DATA =
            "local %1$s n1 n2 0 on n2, it lacks /data\nlocal %1$s n1 n3 0 on n3, it lacks /data\n".formatted(UNIT);

    private final FakeCluster cluster = FakeCluster.safe(3);

    @BeforeEach
    void start() {
        cluster.write(SectionFormat.UNITS.path(), "ip: 192.0.2.10\n\nsystemd: web.service\n\tafter " + ADDRESS + '\n');
        assertRunsOn("n1");
    }

    private void assertRunsOn(String node) {
        cluster.run(300);
        assertThat(cluster.runningOn(UNIT)).as("%s", cluster.log).containsExactly(node);
        assertThat(cluster.status().services.values()).allMatch(entry -> entry.node.equals(node));
        assertThat(cluster.doubleRuns).isEmpty();
    }

    private void object(String nodes) {
        cluster.write(PveStore.OBJECTIONS, UNIT + ' ' + nodes + "\n\nvm:999 n9\n");
    }

    @ParameterizedTest
    @CsvSource({"n9, n2", "n2, n3", "n2 n3, n2", "n1 n2 n3, n2"})
    void aRecoveryPrefersANodeWithoutAnObjectionAndIsNeverBlocked(String objected, String expected) {
        object(objected);
        cluster.node("n1").powerOff();
        assertRunsOn(expected);
    }

    @Test
    void aNewMasterAvoidsANodeWhoseLrmFellSilentBeforeItsTime() {
        assertThat(cluster.status().masterNode).isEqualTo("n1");
        cluster.node("n2").isLrmStalled = true;
        cluster.node("n1").powerOff();
        assertRunsOn("n3");
    }

    @Test
    void aStrictRuleStillGetsItsOnlyNode() {
        cluster.write("ha/rules.cfg", "node-affinity: two\n\tnodes n1,n2\n\tstrict 1\n\tresources " + UNIT + "\n");
        object("n2");
        cluster.node("n1").powerOff();
        assertRunsOn("n2");
    }

    @Test
    void anOperatorsMoveIsObeyedAndNotUndone() {
        object("n2");
        cluster.store().queueCommand("relocate " + UNIT + " n2");
        assertRunsOn("n2");
    }

    @Test
    void aFailbackWaitsForTheRepair() {
        object("n2");
        cluster.write("ha/rules.cfg", "node-affinity: home\n\tnodes n2\n\tresources " + UNIT + "\n");
        assertRunsOn("n1");
        object("");
        assertRunsOn("n2");
    }

    @Test
    void aMaintenanceAvoidsTheNodeAndItsEndBringsTheServiceBack() {
        // As with Proxmox, the rule of a group outranks the way back.
        cluster.write(SectionFormat.UNITS.path(), "systemd: web.service\n");
        cluster.run(30);
        object("n1 n2");
        cluster.store().queueCommand("enable-node-maintenance n1");
        assertRunsOn("n3");
        cluster.store().queueCommand("disable-node-maintenance n1");
        assertRunsOn("n1");
    }

    @Test
    void aGroupWaitsForTheDataOfItsMemberUntilTheOperatorGivesItUp() {
        cluster.write(PveStore.OBJECTIONS, LOCAL_DATA);
        cluster.node("n1").powerOff();
        cluster.run(600);
        assertThat(cluster.status().services.values())
                .allMatch(entry ->
                        entry.state == ServiceState.RECOVERY && entry.hold.startsWith("on n2, it lacks /data"));
        assertThat(cluster.events)
                .filteredOn(event -> event.kind() == HaEvent.Kind.SERVICE_FAILED
                        && event.sid().equals(UNIT))
                .singleElement()
                .matches(event -> event.text().contains("'ha-manager accept-stale " + UNIT + "'"));
        cluster.store().queueCommand("accept-stale " + UNIT);
        assertRunsOn("n2");
    }

    @Test
    void aServiceThatWaitsStartsAgainWhereItsDataIs() {
        cluster.write(PveStore.OBJECTIONS, LOCAL_DATA);
        cluster.store().queueCommand("accept-stale " + UNIT);
        cluster.run(30);
        cluster.node("n1").powerOff();
        cluster.run(600);
        assertThat(cluster.runningOn(UNIT)).isEmpty();
        cluster.node("n1").boot();
        assertRunsOn("n1");
        assertThat(cluster.status().services.values()).allMatch(entry -> entry.hold.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"relocate " + UNIT + " n2", "enable-node-maintenance n1"})
    void noMoveLeavesTheDataBehind(String command) {
        cluster.write(PveStore.OBJECTIONS, LOCAL_DATA);
        cluster.store().queueCommand(command);
        assertRunsOn("n1");
    }

    @Test
    void aShutdownThatWouldMigrateStopsSuchAServiceAndEnds() {
        cluster.write(PveStore.OBJECTIONS, LOCAL_DATA);
        cluster.write("datacenter.cfg", "ha: shutdown_policy=migrate\n");
        cluster.run(30);
        cluster.node("n1").stop(ExitReason.REBOOT);
        cluster.runUntil(() -> !cluster.node("n1").hasDaemons());
        assertThat(cluster.runningOn(UNIT)).isEmpty();
        assertThat(cluster.node("n1").resets).isZero();
    }

    @Test
    void theFileOfTheFirstVersionOpensUnchanged() {
        String text = "systemd:web.service n2 n3\nvm:100 n2\n";
        assertThat(Objections.parse(text).nodesByService().get(UNIT)).containsExactly("n2", "n3");
        assertThat(Objections.parse(text).format()).isEqualTo(text);
        assertThat(Objections.parse(text + LOCAL_DATA).format()).isEqualTo(text + LOCAL_DATA);
    }
}
