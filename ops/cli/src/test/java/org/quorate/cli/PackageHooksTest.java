package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the decisions of the packages' scripts on a made-up /etc/pve. */
class PackageHooksTest {
    private static final String MEMBERS = """
            {
            "cluster": { "name": "test", "version": 3, "nodes": 3, "quorate": 1 },
            "nodelist": {
              "here": { "id": 1, "online": 1, "ip": "192.0.2.1"},
              "absent": { "id": 2, "online": 0},
              "absent2": { "id": 3, "online": 0}
              }
            }
            """;
    private static final String LEASED = "{\"quorate\":{\"guard\":\"leased\",\"lease\":{}}}";

    @RegisterExtension
    final CapturedConsole console = new CapturedConsole();

    private final Path pve;

    PackageHooksTest(@TempDir Path pve) throws IOException {
        this.pve = pve;
        Files.createSymbolicLink(pve.resolve("local"), Files.createDirectories(pve.resolve("nodes/here")));
        write(".members", MEMBERS);
    }

    private void write(String path, String content) throws IOException {
        Files.createDirectories(pve.resolve(path).resolveSibling(""));
        Files.writeString(pve.resolve(path), content);
    }

    private String leaseObstacle(int status) {
        console.clear();
        assertThat(Main.execute("package-hook", "lease-obstacle", pve.toString()))
                .isEqualTo(status);
        return console.out();
    }

    @Test
    void theLeaseOfAnAbsentNodeCountsUntilTheNodeIsRemoved() throws IOException {
        write("nodes/removed/lrm_status", LEASED);
        assertThat(leaseObstacle(0)).isEmpty();

        for (String status :
                List.of(LEASED, LEASED.replace("leased", "leased_without_reset"), LEASED.substring(0, 30))) {
            write("nodes/absent/lrm_status", status);
            assertThat(leaseObstacle(0)).contains("node absent may still have a lease");
        }
    }

    @Test
    void othersCanTakeALeaseWhileThisNodeAnnouncesItsGuard() throws IOException {
        write("nodes/here/lrm_status", LEASED.replace("leased", "armed"));
        assertThat(leaseObstacle(0)).isEmpty();

        for (String resources : List.of("vm: 100\n", "ct: 100\n\tstate damaged\n")) {
            write("ha/resources.cfg", resources);
            assertThat(leaseObstacle(0)).contains("has not told the others");
        }
    }

    @Test
    void filesThatAreMissingOrMayBeOldProveNothing() throws IOException {
        write(".members", MEMBERS.replace("\"quorate\": 1", "\"quorate\": 0"));
        assertThat(leaseObstacle(0)).contains("no quorum");

        Files.delete(pve.resolve("local"));
        assertThat(leaseObstacle(1)).isEmpty();
    }

    @Test
    void anUnknownHookIsAUsageError() {
        assertThat(Main.execute("package-hook", "lease-obstacle")).isEqualTo(64);
        assertThat(console.err()).contains("lease-obstacle DIRECTORY");
    }
}
