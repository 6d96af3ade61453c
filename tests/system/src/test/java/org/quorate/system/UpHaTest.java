package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the sample service of {@code quorate up --ha} through failures, as a user who has neither privileges nor FUSE. */
@Tag("soak")
class UpHaTest extends LocalClusterTest {
    private static final String SAMPLE = "systemd:sample.service";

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

        // Nobody confirms anything now, so only the watchdog keeps the sample from running on both sides.
        assertThat(output("partition", "1,3/2"))
                .containsSubsequence(
                        "node2: The watchdog has expired", SAMPLE + " is started on node1", "node2 is down");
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
