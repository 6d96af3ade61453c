package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.status.FenceDeviceState;

/** Tests the commands for several fence devices of one node. */
class HaFenceDevicesTest {
    private static final String SET = "fence-device set node2 --agent fence_ipmilan ";

    private final HaFixture cluster;

    HaFenceDevicesTest(@TempDir Path root) throws IOException {
        cluster = new HaFixture(root);
        cluster.runWebAndDatabase();
        cluster.output(SET + "--name left --with right --params ip=a");
        cluster.output(SET + "--name right --params ip=b");
    }

    @Test
    void aPairIsHiddenFromEarlierReleasesAndNeverSplitsByARemoval() throws IOException {
        assertThat(cluster.read("priv/ha-fence-devices.cfg"))
                .contains("device: node2.left", "\twith left\n")
                .doesNotContain("node:");
        cluster.output("fence-device remove node2 --name left");
        assertThat(cluster.refusal("fence-test node2")).contains("fence-device set node2 --name left");

        cluster.output(SET + "--name right --delete with");
        assertThat(cluster.output("fence-test node2"))
                .isEqualTo("The fence device right of node2 (fence_ipmilan) answers: the power is on.\n");
    }

    @Test
    void twoOutletsStayJoinedWhenTheOneThatNamedBothLeavesThem() throws IOException {
        cluster.output(SET + "--name rear --with left --params ip=c");
        cluster.output(SET + "--name left --delete with");
        assertThat(cluster.read("priv/ha-fence-devices.cfg")).contains("\twith rear\n", "\twith right\n");
    }

    @Test
    void aRemovedOutletIsForgottenOnceNoOtherNamesIt() {
        cluster.output(SET + "--name rear --with left --params ip=c");
        cluster.output("fence-device remove node2 --name left");
        cluster.output(SET + "--name rear --with right");
        assertThat(cluster.refusal("fence-test node2")).contains("--name left");
        cluster.output(SET + "--name right --with rear");
        assertThat(cluster.output("fence-test node2")).hasLineCount(2);
    }

    @Test
    void allDevicesAreListedAndTestedInTheirOrder() {
        cluster.output(SET + "--params ip=bmc");
        assertThat(cluster.output("fence-device list"))
                .containsSubsequence("ip=bmc", "name left", "with right", "name right");
        cluster.output("fence-test node2");
        cluster.output("fence-test node2 --name left");
        assertThat(cluster.askedDevices).map(FenceDevice::name).containsExactly("", "left", "right", "left");
    }

    @Test
    void theStatusNamesADeviceThatDoesNotCount() throws IOException {
        cluster.output("fence-test node2");
        cluster.changeStatus(
                status -> status.fenceDevices.put(cluster.askedDevices.getFirst(), FenceDeviceState.REPORTS_OFF));
        assertThat(cluster.output("status"))
                .contains("'left' of node 'node2' reports its running node as off, so the master does not use it");
        assertThat(cluster.output("fence-device list --json")).containsSubsequence("reports_off", "untested");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence-device set node2 --agent fence_ipmilan --with left | --with needs --name
            fence-device set node2 --name left --with left | itself
            fence-device set node2 --name left --params ip=b | same agent and parameters
            fence-device set node3 --agent fence_ipmilan --params ip=b | same agent and parameters
            fence-device set node3 --agent fence_ipmilan --params ip=b --password other | same agent and parameters
            fence-device set node2 --agent fence_ipmilan --name rear --with left --params ip=b | same agent and parameters
            fence-device remove node2 | has no fence device without a name
            fence-test node2 --name middle | shows the values for --name
            """)
    void mistakesAreRefused(String line, String reason) {
        assertThat(cluster.refusal(line)).contains(reason);
    }
}
