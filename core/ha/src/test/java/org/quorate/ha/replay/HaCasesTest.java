package org.quorate.ha.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.status.ManagerStatusJson;

class HaCasesTest {
    static final Path VECTORS = Path.of("src/test/resources/vectors");

    /** The regression cases of pve-ha-manager 5.2.8 have another license, so they are not part of the project. */
    private static final Path PROXMOX_CASES = Path.of("../../../shared/vectors/proxmox-9.3/ha-cases");

    @TestFactory
    Stream<DynamicTest> eachRecordedCaseGivesItsLogAndItsEndState() throws IOException {
        List<Path> cases = HaCases.casesIn(VECTORS);
        assertThat(cases).hasSize(45);
        return replays(cases);
    }

    @TestFactory
    Stream<DynamicTest> eachOfProxmoxsOwnCasesGivesItsLog() throws IOException {
        return replays(proxmoxCases());
    }

    @Test
    void proxmoxsOwnCasesEndUnderTheSafePolicyWithoutADoubleRunOrAnUnfinishedDisarming() throws IOException {
        for (Path folder : proxmoxCases()) {
            Hardware hardware = new Hardware(folder);
            new Simulator(hardware, HaPolicy.SAFE).run(Hardware.json(folder, "cmdlist"));
            assertThat(hardware.log).as("%s", folder).endsWith("exit simulation - done\n");
            assertThat(hardware.doubleRuns).as("%s", folder).isEmpty();
            assertThat(hardware.managerStatus).as("%s", folder).doesNotContain("disarming");
        }
    }

    @Test
    void aStatusThatProxmoxHasWrittenIsWrittenBackUnchanged() {
        String text = Hardware.text(PROXMOX_CASES.resolve(".."), "manager_status.json");
        assumeTrue(!text.isEmpty(), "the recording is not beside the project");
        assertThat(Hardware.parse(ManagerStatusJson.format(ManagerStatusJson.parse(text)), "the copy"))
                .isEqualTo(Hardware.parse(text, "the recording"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"freeze", "ignore"})
    void aDisarmingEndsAMoveOfIdleLrmsAndLeavesAnUnknownStateAlone(String mode, @TempDir Path folder)
            throws IOException {
        Files.copy(VECTORS.resolve("ha-powerloss/hardware_status"), folder.resolve("hardware_status"));
        Files.writeString(folder.resolve("service_config"), """
                {"vm:1": {"node": "node1", "state": "started"}, "vm:2": {"node": "node2", "state": "started"},
                 "vm:3": {"node": "node2", "state": "started"}}""");
        Files.writeString(folder.resolve("manager_status"), """
                {"node_status": {"node1": "online", "node2": "online", "node3": "online"}, "service_status": {
                 "vm:1": {"node": "node1", "state": "paused", "uid": "a"}, "vm:2": {"node": "node2", "state": "started", "uid": "b"},
                 "vm:3": {"node": "node2", "state": "migrate", "target": "node3", "uid": "c"}}}""");
        Hardware hardware = new Hardware(folder);
        new Simulator(hardware, HaPolicy.PROXMOX).run(Hardware.parse("""
                        [["power node1 on", "power node2 on", "power node3 on", "crm node1 disarm-ha %s"]]""".formatted(mode), "cmdlist"));
        assertThat(hardware.log)
                .contains("service vm:3 - end migrate", "HA stack fully disarmed")
                .doesNotContain("\nerr", "starting service", "ha_agent_node1_lock");
        assertThat(hardware.managerStatus).contains("paused");
    }

    private static List<Path> proxmoxCases() throws IOException {
        assumeTrue(Files.isDirectory(PROXMOX_CASES), "Proxmox's regression cases are not beside the project");
        List<Path> cases = HaCases.casesIn(PROXMOX_CASES);
        assertThat(cases).isNotEmpty();
        return cases;
    }

    private static Stream<DynamicTest> replays(List<Path> cases) {
        return cases.stream()
                .map(each -> DynamicTest.dynamicTest(
                        String.valueOf(each.getFileName()),
                        () -> assertThat(HaCases.differences(each)).isEmpty()));
    }

    @Test
    void theCommandReportsDifferencesAndSkipsWhatIsNoCase(@TempDir Path folder) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        Files.createDirectory(folder.resolve("notes"));
        Files.writeString(folder.resolve("README"), "no case");
        assertThat(HaCases.replayAll(folder, out)).isEqualTo(65);

        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (String file : List.of("cmdlist", "hardware_status", "service_config", "log.expect")) {
            Files.copy(VECTORS.resolve("ha-powerloss").resolve(file), copy.resolve(file));
        }
        assertThat(HaCases.replayAll(folder, out)).isZero();

        Files.writeString(
                copy.resolve("log.expect"),
                Files.readString(copy.resolve("log.expect")).replace("=> master", "=> slave"));
        Files.writeString(copy.resolve("final_cluster_locks.json"), "{}");
        assertThat(HaCases.replayAll(folder, out)).isEqualTo(1);
        assertThat(output.toString(UTF_8))
                .contains("DIFFERS  copy", "=> slave", "final_cluster_locks.json differs", "0 of 1 cases passed.");
    }
}
