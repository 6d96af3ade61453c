package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.host.FenceAgentSuitability.objectionToMetadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceAgentSuitabilityTest {
    private static final String POWER = """
            <parameter name="ip" required="1"/>
            <actions><action name="on" automatic="0"/><action name="off" /><action name="status" /></actions>
            """;

    @Test
    void anAgentMustSwitchThePowerAndReportIt() {
        assertThat(objectionToMetadata(POWER)).isEmpty();
        assertThat(objectionToMetadata("unknown action")).isEmpty();
        assertThat(objectionToMetadata(POWER.replace("automatic", "on_target='1' automatic"))
                        .orElseThrow())
                .contains("unfencing");
        assertThat(objectionToMetadata(POWER.replace("status", "monitor"))).contains("it lacks the action 'status'");
    }

    @Test
    void anAgentIsKnownByItsNameOrAskedForItsMetadata(@TempDir Path directory) throws IOException {
        assertThat(FenceAgent.objectionTo(directory.resolve("fence_crosslink")).orElseThrow())
                .contains("ping");

        Path agent = directory.resolve("fence_san");
        Files.writeString(
                agent, "#!/bin/sh\n[ \"$(cat)\" = action=metadata ] && echo '" + POWER.replace('0', '1') + "'\n");
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
        assertThat(FenceAgent.objectionTo(agent).orElseThrow())
                .startsWith("fence_san cannot prove")
                .contains("unfencing");
    }
}
