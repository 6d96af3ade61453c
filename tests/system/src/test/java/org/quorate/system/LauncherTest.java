package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the processes that the launcher starts, which operators and their scripts look up by name. */
class LauncherTest extends InteropTest {
    private static final int LIMIT_SECONDS = 60;

    @TempDir
    Path directory;

    private Path launcher = Path.of("");

    @BeforeEach
    void makeTree() throws IOException {
        requireMount();
        assumeTrue(FakeBuildTree.canBeMade(), "these classes were compiled without their module descriptors");
        launcher = FakeBuildTree.makeToRun(Files.createDirectory(directory.resolve("tree")));
        Files.createDirectory(directory.resolve("pve"));
    }

    /** JUnit would warn about each symbolic link that points out of its temporary directory. */
    @AfterEach
    void removeLinksToJava() {
        ExternalCommand.of("rm", "-rf", directory.resolve("tree/dist/run").toString())
                .output();
    }

    /**
     * Starts a private pmxcfs in the background, as an operator would, from a working directory that has been deleted.
     */
    private ExternalCommand.Outcome start(String... more) {
        String script = """
                cd "$(mktemp -d)" && rmdir "$PWD"
                launcher=$1 place=$2; shift 2
                exec "$launcher" pmxcfs -l --mount "$place/pve" --state-dir "$place/state" --run-dir "$place/run" \\
                    --pid-file "$place/pid" --no-rrd --node-name pve1 --node-ip 192.0.2.1 "$@"
                """;
        List<String> words = List.of("bash", "-c", script, "start", launcher.toString(), directory.toString());
        return new ExternalCommand(
                        Stream.concat(words.stream(), Stream.of(more)).toList())
                .run(LIMIT_SECONDS);
    }

    @Test
    void theFileSystemGoesByItsNameAndIsMountedWhenTheStartReturns() throws Exception {
        ExternalCommand.Outcome started = start();
        assertThat(started.exit()).as(started.stdout() + started.stderr()).isZero();
        ProcessHandle process = ProcessHandle.of(Long.parseLong(
                        Files.readString(directory.resolve("pid")).strip()))
                .orElseThrow();
        try {
            assertThat(directory.resolve("pve/.version")).exists();
            assertThat(Path.of("/proc", Long.toString(process.pid()), "comm")).hasContent("pmxcfs");
            assertThat(ExternalCommand.of("pidof", "pmxcfs").output().strip().split(" "))
                    .contains(Long.toString(process.pid()));
        } finally {
            process.destroy();
            process.onExit().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(directory.resolve("pve/.version")).doesNotExist();
    }

    /** The letter f in the value of {@code -soff} is not the option {@code -f}. */
    @Test
    void qnetdGoesIntoTheBackgroundUnderItsNameAndReportsAFailedStart() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("corosync-qnetd"), launcher);
        Path pidFile = directory.resolve("qnetd.pid");
        ExternalCommand start = ExternalCommand.of(
                "unshare",
                "--net",
                link.toString(),
                "-4soff",
                "-S",
                "lock_file=" + pidFile + ",local_socket_file=" + directory.resolve("qnetd.sock"));
        ExternalCommand.Outcome started = start.run(LIMIT_SECONDS);
        assertThat(started.exit()).as(started.stdout() + started.stderr()).isZero();
        ProcessHandle process = ProcessHandle.of(
                        Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow();
        try {
            assertThat(started.stdout()).isEmpty();
            assertThat(Path.of("/proc", Long.toString(process.pid()), "comm")).hasContent("corosync-qnetd");
            ExternalCommand.Outcome second = start.run(LIMIT_SECONDS);
            assertThat(second.exit()).isEqualTo(1);
            assertThat(second.stderr()).contains("Another instance is running");
        } finally {
            process.destroy();
            process.onExit().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void aStartThatFailsHasItsStatusAndItsReason() throws IOException {
        ExternalCommand.Outcome wrong = start("--nonsense");
        assertThat(wrong.exit()).isEqualTo(1);
        assertThat(wrong.stderr()).contains("Unknown option --nonsense");
        Files.writeString(directory.resolve("state"), "no directory");
        ExternalCommand.Outcome refused = start();
        assertThat(refused.exit()).isEqualTo(255);
        assertThat(refused.stderr()).contains(directory.resolve("state").toString());
    }
}
