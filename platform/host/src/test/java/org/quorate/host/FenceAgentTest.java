package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceAgentTest {
    /** Answers as fence_virsh does: a shell expands the plug, and every state but "running" is off. */
    private static final String AGENT = """
            #!/bin/sh
            cd "$(dirname "$0")"
            cat >input
            virsh() { case $3 in --reason) cat state ;; *) sed 's/ (.*//' state ;; esac; }
            power=OFF
            eval "virsh domstate $(sed -n 's/^plug=//p' input)" | grep -qx running && power=ON
            case $(sed -n 's/^action=//p' input)-$power in
            status-ON) echo 'Status: ON' ;;
            status-OFF) echo 'Status: OFF'; exit 2 ;;
            off-ON) echo 'shut off (destroyed)' >state; echo 'Success: Powered OFF' ;;
            off-OFF) echo 'Success: Already OFF' ;;
            esac
            """;

    @TempDir
    Path directory;

    private FenceAgent agent(String name, String state) throws IOException {
        Path program = Files.writeString(directory.resolve(name), AGENT);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("state"), state + "\n");
        return new FenceAgent(program, Map.of("plug", "node2", "network_fencing", "1"));
    }

    @Test
    void anAgentThatTakesASuspendedVmForOffMustCutThePowerItself() throws IOException {
        FenceAgent suspended = agent("fence_vmware_rest", "suspended");
        assertThatIOException().isThrownBy(suspended::isOn).withMessageContaining("suspended one");
        assertThatIOException().isThrownBy(suspended::switchOff).withMessageContaining("confirm-off");

        FenceAgent running = agent("fence_vmware_rest", "running");
        assertThat(running.isOn()).isTrue();
        assertThatNoException().isThrownBy(running::switchOff);
    }

    @Test
    void onlyAnAgentThatIsKnownToBeRightMayFindTheMachineOff() throws IOException {
        for (String name : List.of("fence_pve", "fence_aws", "fence_of_the_site")) {
            assertThatIOException().as(name).isThrownBy(agent(name, "stopped")::isOn);
            assertThatIOException().as(name).isThrownBy(agent(name, "stopped")::switchOff);
        }
        assertThat(agent("fence_ipmilan", "stopped").isOn()).isFalse();
        assertThatNoException().isThrownBy(agent("fence_ipmilan", "stopped")::switchOff);
    }

    @Test
    void aScriptThatPrintsNothingHasCutThePowerIfTheMachineWasOn() throws IOException {
        FenceAgent script = agent("fence_of_the_site", "running");
        Files.writeString(directory.resolve("fence_of_the_site"), AGENT.replace("echo 'Success", ": 'Success"));
        assertThatNoException().isThrownBy(script::switchOff);
        assertThatIOException().isThrownBy(script::switchOff);
    }

    @Test
    void libvirtIsAskedWhyADomainIsOff() throws IOException {
        for (String state : List.of(
                "pmsuspended (unknown)",
                "in shutdown (user)",
                "shut off (saved)",
                "shut off (migrated)",
                "shut off (failed)",
                "shut off (unknown)")) {
            FenceAgent agent = agent("fence_virsh", state);
            assertThatIOException().as(state).isThrownBy(agent::isOn);
            assertThatIOException().as(state).isThrownBy(agent::switchOff);
        }
        FenceAgent off = agent("fence_virsh", "shut off (shutdown)");
        assertThat(off.isOn()).isFalse();
        assertThatNoException().isThrownBy(off::switchOff);
    }

    @Test
    void aShellThatRefusesThePipelineProvesNothing() throws IOException {
        FenceAgent agent = agent("fence_virsh", "shut off (saved)");
        Files.writeString(directory.resolve("fence_virsh"), AGENT.replace("eval ", "! grep -q '|' input && eval "));
        assertThatIOException().isThrownBy(agent::isOn);
        assertThatIOException().isThrownBy(agent::switchOff);
    }

    @Test
    void azureIsAskedForThePowerAndGetsTheTimeForIt() throws IOException {
        FenceAgent azure = agent("fence_azure_arm", "running");
        azure.switchOff();
        assertThat(directory.resolve("input")).content().contains("plug=").doesNotContain("network");
        assertThat(azure.offTimeout()).isEqualTo(Duration.ofSeconds(210));
        assertThat(new FenceAgent(directory, Map.of("power_timeout", "300")).offTimeout())
                .isEqualTo(Duration.ofMinutes(6));
        assertThat(new FenceAgent(directory, Map.of("power_timeout", "x")).offTimeout())
                .isEqualTo(Duration.ofMinutes(2));
    }

    @Test
    void anAgentThatOnlyCutsTheNetworkIsRefused() throws IOException {
        assertThat(FenceAgent.objectionTo(directory.resolve("fence_aws_vpc_net"))
                        .orElseThrow())
                .contains("a network");
    }
}
