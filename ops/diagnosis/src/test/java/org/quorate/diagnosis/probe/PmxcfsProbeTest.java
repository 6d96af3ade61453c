package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;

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

    @Test
    void aMountShowsItsLocksItsDraftAndWhyItsConfIsInvalid(@TempDir Path mount) throws IOException {
        for (String lock : List.of("storage-a", "ha_manager_lock")) {
            Files.createDirectories(mount.resolve("priv/lock").resolve(lock));
        }
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/pve1"));
        Files.writeString(mount.resolve(".members"), "{\"nodename\": \"pve1\"}");
        Files.writeString(mount.resolve("corosync.conf"), "totem {\n\0");
        Files.writeString(mount.resolve("corosync.conf.new"), "totem {\nconfig_version: 8\n}\n");
        NodePaths paths = new NodePaths(mount, mount, mount.resolve("config.db"), null);

        MountFacts view = Objects.requireNonNull(PmxcfsProbe.inspect(paths, ProbeDeadline.of(Duration.ofMinutes(1)))
                .facts()
                .view());

        assertThat(view.local()).isTrue();
        assertThat(view.locks()).containsOnlyKeys("storage-a");
        assertThat(view.confError()).contains(mount + "/corosync.conf");
        assertThat(Objects.requireNonNull(view.draft()).settings().version()).isEqualTo(8);
    }

    @Test
    void localModeIsReadFromTheArguments() {
        assertThat(List.of("pmxcfs -l", "pmxcfs -fl", "java -p lib -m x --local"))
                .allMatch(line -> PmxcfsProbe.isLocalMode(line.replace(' ', '\0')));
        assertThat(List.of("pmxcfs -f", "java -Xlog:all", "pmxcfs -l --mount /mnt"))
                .noneMatch(line -> PmxcfsProbe.isLocalMode(line.replace(' ', '\0')));
    }

    @Test
    void aSlowMountIsSilentOnlyIfTheMachineHadTimeForIt(@TempDir Path mount) throws IOException {
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/pve1"));
        NodePaths paths = new NodePaths(mount, mount, mount.resolve("config.db"), null);
        Duration minute = Duration.ofMinutes(1);
        ProbeDeadline idle = ProbeDeadline.of(new ProbeClock(System::nanoTime, () -> 1), minute, minute);
        String _ = ProbeSubprocess.output(idle, "mkfifo", mount + "/.members");
        assertThat(PmxcfsProbe.inspect(paths, idle).facts().state()).isEqualTo(PmxcfsFacts.State.SILENT);

        String answerLate = "cd \"$0\"; exec 3>.members; sleep 1.5; echo {} >new; mv new .members";
        Future<String> _ = ProbeDeadline.begin(
                "pmxcfs", () -> ProbeSubprocess.output(idle, "sh", "-c", answerLate, mount.toString()));
        ProbeDeadline loaded = ProbeDeadline.of(new ProbeClock(System::nanoTime, () -> 30), minute, minute);
        assertThat(PmxcfsProbe.inspect(paths, loaded).facts().state()).isEqualTo(PmxcfsFacts.State.WRITABLE);
    }
}
