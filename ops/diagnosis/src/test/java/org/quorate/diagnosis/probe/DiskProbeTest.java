package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.DiskFacts;

class DiskProbeTest {
    @Test
    void aRoutineProbeDoesNotWriteToAHealthyDiskAgain(@TempDir Path directory) throws IOException {
        DiskProbe probe = new DiskProbe(Duration.ZERO);
        ProbeDeadline deadline = ProbeDeadline.of(Duration.ofMinutes(1));
        List<DiskFacts> first = probe.read(List.of(directory), true, deadline);
        long syncMs = first.getFirst().syncMs();
        assumeTrue(syncMs >= 0 && syncMs < 500, "the disk of this machine is healthy");
        // A write test ends by deleting this file.
        Path marker = Files.createFile(directory.resolve(".doctor"));

        assertThat(probe.read(List.of(directory), true, deadline)).hasSize(1);
        assertThat(marker).exists();
        assertThat(probe.read(List.of(directory), false, deadline)).hasSize(1);
        assertThat(marker).doesNotExist();
    }
}
