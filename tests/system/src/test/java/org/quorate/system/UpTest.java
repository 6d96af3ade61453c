package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code quorate up} where {@link GettingStartedTest} does not: without HA, without privileges, and with
 * missing processes.
 */
class UpTest extends LocalClusterTest {
    private ExternalCommand.Outcome write(int node, String content) {
        return as("sh", "-c", "LC_ALL=C; echo " + content + " >" + file(node));
    }

    private ExternalCommand.Outcome read(int node) {
        return as("cat", file(node).toString());
    }

    private Path file(int node) {
        return cluster.resolve("node" + node + "/pve/f");
    }

    private static void await(
            String what, Supplier<ExternalCommand.Outcome> command, Predicate<ExternalCommand.Outcome> end) {
        List<ExternalCommand.Outcome> last = new ArrayList<>();
        Deadline.seconds(LIMIT_SECONDS)
                .await(
                        what,
                        () -> {
                            last.add(command.get());
                            return end.test(last.getLast());
                        },
                        () -> last.getLast().toString());
    }

    @Test
    void aLoopbackInterfaceThatIsDownIsNamed() {
        assertThat(in("ip", "address", "flush", "dev", "lo").succeeded()).isTrue();
        assertThat(in("ip", "link", "set", "lo", "down").succeeded()).isTrue();
        assertThat(quorate("up", "--no-follow").stderr()).contains("127.0.0.1 is not an address of this machine");
    }

    @Test
    @Tag("soak")
    void filesAreSharedWithQuorumByAUserWithoutPrivileges() {
        assumeTrue(
                ExternalCommand.of("sh", "-c", "command -v fusermount3").run().succeeded(), "fusermount3 is needed");
        assumeTrue(
                ExternalCommand.of("grep", "-q", "^NoNewPrivs:.*0", "/proc/self/status")
                        .run()
                        .succeeded(),
                "NoNewPrivs is set here, but fusermount3 must be setuid root");
        becomeNobody();
        // Only root may be allowed to open /dev/fuse, so the namespace gets a device that everyone may open.
        Path device = work.resolve("device");
        assumeTrue(
                in(
                                "sh",
                                "-c",
                                "mknod -m 666 " + device + " c 10 229 && chmod 666 " + device + " && mount --bind "
                                        + device + " /dev/fuse")
                        .succeeded(),
                "no other /dev/fuse can be made here");
        filesAreSharedWithQuorum();
    }

    @Test
    void startAndUpStartOnlyWhatIsNotRunningAndDownRemovesEverything() throws IOException {
        succeed("up", "--no-follow", "--nodes", "1");
        Path daemonPid = cluster.resolve("node1/corosync.pid");
        Path filesPid = cluster.resolve("node1/fs/pid");
        String files = Files.readString(filesPid);

        for (String[] command : List.of(new String[] {"start", "1"}, new String[] {"up", "--no-follow"})) {
            kill(daemonPid);
            succeed(command);
            assertThat(filesPid).hasContent(files);
            await("a write after " + command[0], () -> write(1, command[0]), ExternalCommand.Outcome::succeeded);
        }
        assertThat(quorate("start", "1").exit()).isEqualTo(101);

        String daemon = Files.readString(daemonPid);
        kill(filesPid);
        succeed("start", "1");
        assertThat(daemonPid).hasContent(daemon);
        await("the new mount", () -> read(1), outcome -> outcome.stdout().equals("up\n"));
        // The mount answers a moment before the pid file is written.
        await(
                "the new pid file",
                () -> in("cat", filesPid.toString()),
                outcome -> outcome.stdout().endsWith("\n") && !outcome.stdout().equals(files));

        // Two commands that start a node at the same time can leave a file system without its pid file.
        Files.delete(filesPid);
        succeed("down");
        assertThat(cluster).doesNotExist();
        assertThat(in("cat", "/proc/mounts").stdout()).doesNotContain(cluster.toString());
        assertThat(processes()).isEmpty();
    }

    private static void kill(Path pidFile) throws IOException {
        ProcessHandle process = ProcessHandle.of(
                        Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
    }

    private void filesAreSharedWithQuorum() {
        ExternalCommand.Outcome up = quorate("up", "--no-follow");
        assertThat(up.exit()).as("%s", up).isZero();
        assertThat(up.stdout())
                .contains("Shared files (quorate pmxcfs):")
                .contains("  $ cat " + cluster.resolve("node3/pve/hello.txt") + "\n  written on node1 at ")
                .contains("  $ quorate kill 2 --dir " + cluster + "; quorate kill 3 --dir " + cluster + "\n")
                .contains("  $ echo x >" + cluster.resolve("node1/pve/try.txt") + "    # is refused\n")
                .contains("  $ quorate start 2 --dir " + cluster + "; quorate start 3 --dir " + cluster + "    #");
        assertThat(write(1, "before").succeeded()).isTrue();
        // A write returns as soon as its own node has it.
        await(
                "it to be read on node 3",
                () -> read(3),
                outcome -> outcome.stdout().equals("before\n"));

        succeed("kill", "2");
        assertThat(Stream.of(1, 3)
                        .flatMap(id -> new NodeLog(cluster.resolve("node" + id + "/corosync.log"))
                                .linesWith("node 2 has exited, as its machine reports")))
                .isNotEmpty();
        ExternalCommand.Outcome kill = quorate("kill", "3");
        assertThat(kill.stdout()).startsWith("node3 killed\n").endsWith("node1 is NOT QUORATE: activity blocked\n");
        // Until then a write could succeed, and change what is read below.
        await(
                "pmxcfs to notice the loss of quorum",
                () -> as("cat", cluster.resolve("node1/pve/.members").toString()),
                outcome -> outcome.stdout().contains("\"quorate\": 0"));
        await(
                "nothing to be written without quorum",
                () -> write(1, "without"),
                outcome -> outcome.stderr().contains("Permission denied"));
        assertThat(read(1).stdout()).isEqualTo("before\n");

        await(
                "the doctor to say what to do",
                () -> quorate("doctor"),
                outcome -> outcome.exit() == 2
                        && outcome.stdout()
                                .startsWith("FAILURE  corosync is not running on node2 (node 2) [QR-SVC-001]")
                        && outcome.stdout().contains(" quorate start 3 --dir " + cluster + '\n'));
        await(
                "the history to show the loss of quorum",
                () -> quorate("history"),
                outcome -> outcome.stdout().contains("node1 lost quorum"));

        succeed("start", "2");
        succeed("start", "3");
        await("something to be written again", () -> write(1, "after"), ExternalCommand.Outcome::succeeded);
        await(
                "it to be read on node 3",
                () -> read(3),
                outcome -> outcome.stdout().equals("after\n"));

        succeed("down");
        assertThat(cluster).doesNotExist();
        assertThat(in("cat", "/proc/mounts").stdout()).doesNotContain(cluster.toString());
        assertThat(processes()).isEmpty();
    }
}
