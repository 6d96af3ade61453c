package org.quorate.cli.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cli.ha.HaFixture.WEB;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HaSecondCopyTest {
    private static final String REPORT = "{\"timestamp\": %d, \"quorate\": {\"strays\": [\"%s\"]}}";

    @Test
    void theStatusWarnsWhileAnLrmReportsASecondCopy(@TempDir Path mount) throws IOException {
        HaFixture cluster = new HaFixture(mount);
        cluster.runWebAndDatabase();
        cluster.write("nodes/node2/lrm_status", REPORT.formatted(HaFixture.NOW, WEB));
        String warning = "A second copy of " + WEB + " runs on node2, although the service belongs to node1.";
        assertThat(cluster.run("status").out()).contains("warning " + warning);
        assertThat(cluster.run("status --json").out()).contains(warning);

        cluster.write("nodes/node2/lrm_status", REPORT.formatted(1, WEB));
        assertThat(cluster.run("status").out()).doesNotContain("second copy");
    }
}
