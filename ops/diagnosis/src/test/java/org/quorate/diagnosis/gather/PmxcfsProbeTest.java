package org.quorate.diagnosis.gather;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PmxcfsProbeTest {

    @Test
    void countsKeptTreesAndNoOtherFiles(@TempDir Path state) throws IOException {
        String kept = "config.db.conflict-1-20261226T073100Z-common-2";
        for (String name : List.of("config.db", kept, kept + "-wal", "." + kept + ".7.new", "config.db.restoring")) {
            Files.createFile(state.resolve(name));
        }

        assertThat(PmxcfsProbe.keptTrees(new NodePaths(state, state, state.resolve("config.db"), null)))
                .isEqualTo(1);
    }

    @Test
    void aNewlineDoesNotSplitTheNameOfADirectory(@TempDir Path mount) throws IOException {
        for (String name : List.of("pve1", "old\npve2")) {
            Files.createDirectories(mount.resolve("nodes").resolve(name));
        }
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/pve1"));
        Files.writeString(mount.resolve(".members"), "{}");
        NodePaths paths = new NodePaths(mount, mount, mount.resolve("config.db"), null);

        assertThat(PmxcfsProbe.inspect(paths, ProbeDeadline.of(Duration.ofMinutes(1)))
                        .facts()
                        .guests())
                .containsOnlyKeys("pve1", "old\npve2");
    }
}
