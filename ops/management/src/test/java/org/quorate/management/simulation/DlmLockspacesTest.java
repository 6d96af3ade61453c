package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.simulation.OperationScenarios.after;
import static org.quorate.management.simulation.OperationScenarios.firstMachine;
import static org.quorate.management.simulation.OperationScenarios.on;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.management.change.ClusterLeave;

class DlmLockspacesTest {
    private static final Path LOCKSPACE = Path.of("/sys/kernel/dlm/shared");

    @Test
    void aNodeLeavesOnlyAfterItsLastLockspace() {
        var leave = on("a", (host, log) -> new ClusterLeave(host).run(true, log));
        FakeCluster cluster = after(
                firstMachine(),
                OperationScenarios.create(),
                on("a", (host, _) -> host.files().createDirectories(LOCKSPACE)));

        assertThat(leave.run(cluster)).isFalse();
        assertThat(cluster.transcript).anyMatch(line -> line.contains("active lockspaces (shared)"));
        assertThat(leave.run(after(cluster, on("a", (host, _) -> host.files().delete(LOCKSPACE)))))
                .isTrue();
    }
}
