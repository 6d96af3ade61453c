package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the sample service of {@code quorate up --ha} through failures. */
@Tag("soak")
class UpHaTest extends LocalClusterTest {
    private static final String SAMPLE = "systemd:sample.service";

    /** The user has neither privileges nor FUSE. */
    @Test
    void theSampleMovesAfterEachFailureAndNeverRunsTwice() throws IOException {
        becomeNobody();
        Path closed = Files.createTempFile(work, "fuse", "");
        assertThat(in("mount", "--bind", closed.toString(), "/dev/fuse").succeeded())
                .isTrue();

        assertThat(output("up", "--ha", "--no-follow"))
                .contains("Shared files are not mounted", "4 times as fast", SAMPLE + " is started on node1");
        awaitInstances(1, "node1");

        assertThat(output("kill", "1")).containsSubsequence("node1 is confirmed off", SAMPLE + " is started on node2");
        awaitInstances(2, "node2");
        succeed("start", "1");
        Deadline.seconds(LIMIT_SECONDS)
                .await("node1 to return", () -> haManager("status").contains("lrm node1 (idle"));

        // Nobody confirms anything now, so only the lease keeps the sample from running on both sides.
        assertThat(output("partition", "1,3/2"))
                .containsSubsequence("node2: ", "contained", SAMPLE + " is started on node1")
                .doesNotContain("watchdog has expired");
        awaitInstances(3, "node1");
        succeed("heal");

        haManager("relocate", SAMPLE, "node3");
        awaitInstances(4, "node3");
        assertThat(haManager("explain", SAMPLE)).contains("node3");
        assertThat(instances()).doesNotHaveDuplicates();

        succeed("down");
        assertThat(cluster).doesNotExist();
        Deadline.seconds(LIMIT_SECONDS)
                .await("all processes to end", () -> processes().isEmpty());
    }

    /**
     * The healthy node is the master and runs the sample. If the sick node had either role, its own watchdog would
     * rightly reset it, and the healthy node would lose quorum.
     */
    @Test
    void aHangingDiskDoesNotResetTheHealthyNodeWhileTheThirdIsOff() throws IOException {
        assertThat(output("up", "--ha", "--no-follow")).contains("4 times as fast", SAMPLE + " is started on node1");
        String healthy = Pattern.compile("master node([123])")
                .matcher(haManager("status"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String sick = healthy.equals("2") ? "3" : "2";
        String off = healthy.equals("1") ? "3" : "1";
        if (off.equals("1")) {
            haManager("relocate", SAMPLE, "node" + healthy);
            awaitInstances(2, "node" + healthy);
        }
        try (LoopDisk disk = LoopDisk.create()) {
            moveState(sick, disk);
            succeed("kill", off);
            List<String> before = instances();

            // These are two minutes on the clock of HA.
            Duration stall = Duration.ofSeconds(30);
            disk.hang(stall);
            Deadline.in(stall.plusSeconds(10)).elapse();

            assertThat(cluster.resolve("ha-events.log")).content().doesNotContain("The watchdog has expired");
            Path log = cluster.resolve("sample.log");
            long size = Files.size(log);
            Deadline.seconds(5).await("the sample to write", () -> log.toFile().length() > size);
            assertThat(instances()).isEqualTo(before);
        }
    }

    /** Restarts a node with its state directories on the disk. */
    private void moveState(String node, LoopDisk disk) {
        succeed("stop", node);
        ExternalCommand.Outcome moved = in(
                "sh",
                "-ec",
                """
                mount "$1" "$2"
                for name in state fs; do
                    cp -a "$3/$name" "$2"
                    mount --bind "$2/$name" "$3/$name"
                done
                """,
                "-",
                disk.device().toString(),
                disk.root().toString(),
                cluster.resolve("node" + node).toString());
        assertThat(moved.succeeded()).as("%s", moved).isTrue();
        succeed("start", node);
        Deadline.seconds(LIMIT_SECONDS)
                .await("the node to return", () -> haManager("status").contains("lrm node" + node + " (idle"));
    }

    private String output(String... words) {
        ExternalCommand.Outcome outcome = quorate(words);
        assertThat(outcome.exit()).as("%s", outcome).isZero();
        return outcome.stdout();
    }

    private String haManager(String... command) {
        List<String> words = new ArrayList<>(List.of("ha-manager", "--dir", cluster.toString()));
        words.addAll(List.of(command));
        ExternalCommand.Outcome outcome = machines(words.toArray(String[]::new));
        assertThat(outcome.exit()).as("%s", outcome).isZero();
        return outcome.stdout();
    }

    private void awaitInstances(int count, String lastNode) {
        Deadline.seconds(LIMIT_SECONDS)
                .await(
                        "instance " + count + " of the sample to write on " + lastNode,
                        () -> instances().size() == count
                                && instances().getLast().contains(" on " + lastNode + " "),
                        () -> instances().toString());
    }

    /** Returns the writers of the sample's log in their order. Two that run at the same time take turns, and so appear repeatedly. */
    private List<String> instances() {
        List<String> writers = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(cluster.resolve("sample.log"))) {
                String writer = line.substring(line.indexOf(' ') + 1);
                if (writers.isEmpty() || !writers.getLast().equals(writer)) {
                    writers.add(writer);
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return writers;
    }
}
