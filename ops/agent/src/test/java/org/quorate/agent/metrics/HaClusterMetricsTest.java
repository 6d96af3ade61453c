package org.quorate.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the metrics with recordings of the real exporter on a real corosync. */
class HaClusterMetricsTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/ha_cluster_exporter");

    private record Situation(String name, Consumer<ExampleNodeFacts> trouble, List<String> firing) {
        Map<String, String> theirs() throws IOException {
            return ExampleNodeFacts.samples(Files.readString(RECORDINGS.resolve(name + ".prom")));
        }

        Map<String, String> ours() {
            ExampleNodeFacts node = new ExampleNodeFacts();
            node.hasDevice = false;
            trouble.accept(node);
            return node.samples();
        }
    }

    private static final List<Situation> SITUATIONS = List.of(
            new Situation("well", _ -> {}, List.of()),
            new Situation("link-down", node -> node.linksDown = Set.of(1), List.of()),
            new Situation("node-lost", node -> node.members = List.of(1L, 2L), List.of("VotesMissing", "FewMembers")),
            new Situation(
                    "no-quorum",
                    node -> node.members = List.of(1L),
                    List.of("VotesMissing", "FewMembers", "QuorumLost")),
            new Situation("stopped", node -> node.runs = false, List.of("CollectorFails")));

    @Test
    void theSamplesAreTheExportersOwn() throws IOException {
        for (Situation situation : SITUATIONS) {
            Map<String, String> theirs = situation.theirs();
            Map<String, String> ours = situation.ours();
            ours.keySet().removeIf(series -> series.startsWith("quorate_"));
            String duration = "ha_cluster_scrape_duration_seconds{collector=\"corosync\"}";
            assertThat(Stream.of(theirs.remove(duration), ours.remove(duration)))
                    .doesNotContainNull();
            assertThat(ours).as(situation.name).isEqualTo(theirs);
        }
    }

    @Test
    void theQuorumDeviceIsAMemberWithTheId0() {
        assertThat(new ExampleNodeFacts().samples())
                .containsEntry("ha_cluster_corosync_member_votes{local=\"false\",node=\"Qdevice\",node_id=\"0\"}", "2");
    }

    @Test
    void theUsualAlertsFireOnOursAsOnTheirs(@TempDir Path directory) throws IOException, InterruptedException {
        AlertRuleCases trials = new AlertRuleCases(RECORDINGS.resolve("usual-alerts.yml"));
        for (Situation situation : SITUATIONS) {
            String[] firing = situation.firing.toArray(String[]::new);
            trials.add(situation.name + ", theirs", situation.theirs(), firing);
            trials.add(situation.name + ", ours", situation.ours(), firing);
        }
        trials.run(directory);
    }
}
