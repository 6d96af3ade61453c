package org.quorate.pmxcfs.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonInstanceTest {
    @TempDir
    private Path proc;

    private long instance(String boot, int pid, int startTicks, int cpuTicks) throws IOException {
        Files.writeString(
                Files.createDirectories(proc.resolve("sys/kernel/random")).resolve("boot_id"), boot + "\n");
        Files.writeString(
                Files.createDirectories(proc.resolve(Integer.toString(pid))).resolve("stat"),
                "%d (a) b) S 1 7 7 0 -1 4194560 90 0 3 0 %d 5 0 0 20 0 9 0 %d 1000 20\n"
                        .formatted(pid, cpuTicks, startTicks));
        return DaemonInstance.of(proc, pid);
    }

    @Test
    void theNumbersThatCommitLogsHoldStayValid() throws IOException {
        assertThat(DaemonInstance.of(proc, 7)).as("without /proc").isEqualTo(0xa1d9df0f66d27183L);
        assertThat(instance("a", 7, 100, 1)).isEqualTo(0x812db9717e057817L);
    }

    @Test
    void onlyTheSameProcessOfTheSameBootHasTheSameNumber() throws IOException {
        assertThat(instance("a", 7, 100, 1))
                .isEqualTo(instance("a", 7, 100, 2))
                .isNotIn(instance("b", 7, 100, 1), instance("a", 8, 100, 1), instance("a", 7, 101, 1));
    }

    @Test
    void anInvisibleDaemonIsIdentifiedByTheBoot() throws IOException {
        instance("a", 7, 100, 1);
        long first = DaemonInstance.of(proc, 0);
        assertThat(DaemonInstance.of(proc, 0)).isEqualTo(first);

        instance("b", 7, 100, 1);
        assertThat(DaemonInstance.of(proc, 0)).isNotEqualTo(first);
    }
}
