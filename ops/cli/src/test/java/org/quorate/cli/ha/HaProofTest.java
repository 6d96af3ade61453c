package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.DB;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.HaHost;

/** Tests the commands that would start a service on wrong data, or without proof that its node is off. */
class HaProofTest {
    private final HaFixture cluster;

    HaProofTest(@TempDir Path mount) throws IOException {
        cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
    }

    @ParameterizedTest
    @ValueSource(strings = {"relocate " + WEB + " node2", "crm-command node-maintenance enable node1"})
    void aMoveThatWouldLeaveTheDataBehindIsRefused(String line) throws IOException {
        cluster.write(
                PveStore.OBJECTIONS,
                "local %1$s node1 node2 0 it lacks /data\nlocal %1$s node1 node3 0 it lacks /data\n".formatted(WEB));
        assertThat(cluster.refusal(line)).contains("because it lacks /data");
        assertThat(cluster.read(PveStore.COMMANDS)).isEmpty();
    }

    @Test
    void theStatusSaysWhyAServiceWaitsAndHowToStartIt() throws IOException {
        assertThat(cluster.refusal("accept-stale " + DB)).contains("does not wait for its data");
        cluster.setMembers(true, false);
        cluster.changeEntry(DB, entry -> {
            entry.state = ServiceState.RECOVERY;
            entry.hold = "on node1, it lacks /data";
        });
        for (String line : new String[] {"status", "explain " + DB}) {
            HaFixture.Result result = cluster.run(line);
            assertThat(result.out() + result.err())
                    .containsIgnoringWhitespaces("it lacks /data", "'ha-manager accept-stale " + DB + "'");
        }
        cluster.output("accept-stale " + DB);
        assertThat(cluster.read(PveStore.COMMANDS)).isEqualTo("accept-stale " + DB + "\n");
    }

    @Test
    void virtualMachinesNeedFenceDevicesOrTheOperatorsWord() {
        cluster.guard = new HaHost.Guard() {
            @Override
            public boolean isInVirtualMachine() {
                return true;
            }
        };
        cluster.output("fence-device set node2 --agent fence_ipmilan");
        assertThat(cluster.refusal("add vm:100")).contains(": node1, node3. Give each", "--lease-in-vms 1");
        cluster.output("options --lease-in-vms 1");
        cluster.output("add vm:100");
        cluster.output("options --lease-in-vms 0");
        cluster.output("fence-device set node1 --agent fence_ipmilan");
        cluster.output("fence-device set node3 --agent fence_ipmilan");
        cluster.output("add vm:101");
    }

    @Test
    void aNodeWhoseGuardAnswersIsNotOff() throws IOException {
        cluster.loseNode3(FenceWait.LEASE_UNPROVEN);
        cluster.guard = new HaHost.Guard() {
            @Override
            public boolean hears(int nodeId) {
                return nodeId == 3;
            }
        };
        assertThat(cluster.refusal("confirm-off node3 --yes")).contains("the guard of node 'node3' answers");
        cluster.guard = HaHost.Guard.NONE;
        cluster.output("confirm-off node3 --yes");
    }

    @Test
    void aServiceThatDoesNotRunMayMoveOnTheOperatorsWord() throws IOException {
        cluster.write(PveStore.OBJECTIONS, "local " + WEB + " node1 node2 0 it lacks /data\n");
        assertThat(cluster.refusal("accept-stale " + WEB)).contains("does not wait");
        cluster.changeEntry(WEB, entry -> entry.running = false);
        assertThat(cluster.refusal("relocate " + WEB + " node2")).contains("accept-stale");
        cluster.output("accept-stale " + WEB);
        cluster.output("relocate " + WEB + " node2");
    }
}
