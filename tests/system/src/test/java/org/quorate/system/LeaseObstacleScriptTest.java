package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keeps a node from going back to the HA manager of Proxmox VE, on a made-up /etc/pve. */
@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class LeaseObstacleScriptTest {
    private static final String MEMBERS = """
            {
            "cluster": { "name": "test", "version": 3, "nodes": 2, "quorate": 1 },
            "nodelist": {
              "here": { "id": 1, "online": 1, "ip": "192.0.2.1"},
              "absent": { "id": 2, "online": 0}
              }
            }
            """;
    private static final String LEASED = "{\"quorate\":{\"guard\":\"leased\",\"lease\":{}}}";

    @TempDir
    Path pve;

    private void write(String path, String content) throws IOException {
        Files.createDirectories(pve.resolve(path).resolveSibling(""));
        Files.writeString(pve.resolve(path), content);
    }

    private ExternalCommand script() {
        return ExternalCommand.of(JavaCommand.SOURCES + "/packaging/proxmox/lease-obstacle", pve.toString());
    }

    @Test
    void theLeaseOfAnAbsentNodeCountsUntilTheNodeIsRemoved() throws IOException {
        write(".members", MEMBERS);
        write("nodes/removed/lrm_status", LEASED);
        assertThat(script().output()).isEmpty();
        write("nodes/absent/lrm_status", LEASED);
        assertThat(script().output()).contains("node absent may still have a lease");
    }

    @Test
    void othersCanTakeALeaseWhileThisNodeAnnouncesItsGuard() throws IOException {
        write(".members", MEMBERS);
        write("local/lrm_status", LEASED.replace("leased", "armed"));
        assertThat(script().output()).isEmpty();
        write("ha/resources.cfg", "vm: 100\n");
        assertThat(script().output()).contains("has not told the others");
    }

    @Test
    void filesThatAreMissingOrMayBeOldProveNothing() throws IOException {
        assertThat(script().run().succeeded()).isFalse();
        write(".members", MEMBERS.replace("\"quorate\": 1", "\"quorate\": 0"));
        assertThat(script().output()).contains("no quorum");
    }
}
