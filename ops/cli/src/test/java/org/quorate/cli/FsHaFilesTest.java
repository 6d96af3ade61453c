package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The ways of {@code quorate fs} to bring old files back to a cluster with HA services. */
final class FsHaFilesTest {
    private static final List<String> RUNTIME = List.of(
            "ha/manager_status",
            "ha/manager_status.draft.a",
            "ha/master_term",
            "ha/crm_commands",
            "ha/confirmed_off",
            "ha/shutdown",
            "nodes/a/lrm_status",
            "priv/proving-nodes/a",
            "priv/off-nodes/a",
            "priv/boot-units/a",
            "priv/ha-lease.key");

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    private final Path directory;

    FsHaFilesTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private int fs(String... words) {
        console.clear();
        List<String> line = new ArrayList<>(List.of("fs"));
        line.addAll(List.of(words));
        line.add(
                words[0].equals("restore")
                        ? "--database=" + InProcessPmxcfs.database(directory)
                        : "--socket=" + InProcessPmxcfs.socket(directory));
        return Main.execute(line.toArray(String[]::new));
    }

    private void importFiles(Map<String, String> files) throws IOException {
        Path export = Files.createTempDirectory(directory, "export");
        Files.createDirectories(export.resolve("priv/lock/ha_manager_lock"));
        for (var file : files.entrySet()) {
            Path path = export.resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, file.getValue());
        }
        assertThat(fs("import", export.toString())).as(console.err()).isZero();
    }

    @Test
    void runtimeFilesAndLocksNeverComeBack() throws Exception {
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(directory)) {
            Map<String, String> old = new HashMap<>(Map.of("ha/resources.cfg", "vm: 100\n", "copy", "old"));
            RUNTIME.forEach(path -> old.put(path, "old"));
            importFiles(old);
            assertThat(console.err()).contains(RUNTIME).contains("locks are never restored");

            assertThat(fs("put", "/etc/pve/ha/manager_status", "/dev/null")).isOne();
            assertThat(console.err()).contains("runtime state of the HA manager");
            assertThat(fs("mv", "copy", "ha/confirmed_off")).isOne();
            assertThat(fs("ls", "-R")).isZero();
            assertThat(console.out())
                    .contains("ha/resources.cfg")
                    .doesNotContain(RUNTIME)
                    .doesNotContain("ha_manager_lock");
        }
    }

    @Test
    void anImportNeitherMovesNorForgetsAServiceNorChangesTheVotes() throws Exception {
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(directory)) {
            importFiles(Map.of(
                    "ha/resources.cfg",
                    "vm: 100\n\nvm: 101\n",
                    "nodes/b/qemu-server/100.conf",
                    "new",
                    "nodes/b/qemu-server/101.conf",
                    "new"));
            importFiles(Map.of(
                    "ha/resources.cfg",
                    "vm: 100\n",
                    "nodes/a/qemu-server/100.conf",
                    "old",
                    "nodes/b/qemu-server/101.conf",
                    "old",
                    "corosync.conf",
                    "old",
                    "user.cfg",
                    "old"));
            assertThat(console.err())
                    .contains(
                            "would leave vm:101 unmanaged",
                            "has this guest at nodes/b/qemu-server/100.conf",
                            "skipped corosync.conf");
            assertThat(console.out())
                    .contains("101.conf", "user.cfg")
                    .doesNotContain("100.conf", "resources.cfg", "corosync.conf");
        }
    }

    @Test
    void aRollbackNeedsStoppedServices() throws Exception {
        String backup = directory.resolve("backup.db").toString();
        try (InProcessPmxcfs _ = InProcessPmxcfs.in(directory)) {
            importFiles(Map.of("ha/resources.cfg", "vm: 100\n\tstate stopped\n"));
            assertThat(fs("backup", backup)).isZero();
            importFiles(Map.of("ha/resources.cfg", "vm: 100\n"));
        }
        assertThat(fs("restore", backup)).isOne();
        assertThat(console.err()).contains("vm:100", "start it now", "Nothing was changed.");
        assertThat(fs("restore", "--dry-run", backup)).isZero();
        assertThat(console.err())
                .containsSubsequence(
                        "would be refused",
                        "the watchdog may reset this node",
                        "--state stopped",
                        "disarm-ha",
                        "stop quorate-ha",
                        "only then pve-cluster")
                .doesNotContain("start it now");
        assertThat(fs("restore", "--ha-is-stopped", backup)).isZero();
        assertThat(fs("restore", backup)).as(console.err()).isZero();
    }
}
