package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConvertNegativeRulesScriptTest {
    @Test
    void onlyNegativeNodeRulesGetTheOtherNodes(@TempDir Path mount) throws Exception {
        Files.writeString(mount.resolve(".members"), """
                  "a": { "id": 1, "online": 1},
                  "b": { "id": 2, "online": 1},
                  "bb": { "id": 3, "online": 0}
                """);
        Files.writeString(Files.createDirectory(mount.resolve("ha")).resolve("rules.cfg"), """
                resource-affinity: apart
                    affinity negative

                node-affinity: home
                    nodes a

                node-affinity: off
                    nodes bb,gone
                    affinity negative
                """);
        Files.createSymbolicLink(mount.resolve("quorate"), Path.of("/bin/echo"));
        ProcessBuilder builder = new ProcessBuilder(
                "../../packaging/files/usr/lib/quorate/bin/convert-negative-rules", mount.toString());
        builder.environment().put("PATH", mount + ":/usr/bin:/bin");
        Process script = builder.redirectErrorStream(true).start();

        assertThat(new String(script.getInputStream().readAllBytes(), UTF_8))
                .startsWith("ha-manager rules set node-affinity off --nodes a,b --delete affinity\n")
                .hasLineCount(2);
        assertThat(script.waitFor()).isZero();
    }
}
