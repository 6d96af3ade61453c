package org.quorate.simulation.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioSyntaxException;
import org.quorate.simulation.timeline.SimulationTimeline.Outage;

/** The periods in which no node could write. */
class OutagesTest {
    private static final long SECOND = 1_000_000_000L;

    private final SimulationTimeline timeline = new SimulationTimeline(Map.of());

    /** Runs the script on an idle ring, and returns the outages that last beyond the cold start. */
    private List<Outage> outagesOf(String script) throws ScenarioSyntaxException {
        Scenario scenario = ScenarioParser.parse("traffic none\nduration 60s\n" + script);
        long fingerprint = new ScenarioRun(scenario, scenario.setup().plan()::build, timeline).run();
        timeline.end();
        assertThat(fingerprint).as("observing changes nothing").isEqualTo(new ScenarioRun(scenario).run());
        return timeline.outages().stream()
                .filter(outage -> outage.toNanos() > 15 * SECOND)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes 1",
                "nodes 9",
                "files 2",
                "files 1\nat 20s files 3 stopped",
                "at 1s drift 1 by -200000ppm",
                "at 10s latency 150ms",
                "links 2\nat 20s cut on link 1"
            })
    void aHeldOrSlowTokenIsNoOutage(String script) throws ScenarioSyntaxException {
        assertThat(outagesOf(script)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes 16\nat 20s kill 3", "at 20s kill 1", "at 20s partition 1,2 | 3", "at 20s ifdown 3"})
    void aBrokenRingStallsUntilTheNextHasFormed(String script) throws ScenarioSyntaxException {
        List<Outage> outages = outagesOf(script);

        assertThat(outages).hasSize(1);
        assertThat(outages.getFirst().fromNanos()).isEqualTo(20 * SECOND);
        assertThat(outages.getFirst().toNanos())
                .isCloseTo(timeline.states(2).getLast().fromNanos(), within(SECOND / 20));
    }

    @Test
    void aPauseCountsAlthoughTheRingSurvivesIt() throws ScenarioSyntaxException {
        assertThat(outagesOf("at 20s pause 2\nat 21s resume 2\nat 50s check unchanged since 15s"))
                .containsExactly(new Outage(20 * SECOND, 21 * SECOND));
    }

    @Test
    void aLostTokenCountsUntilAnotherLinkCarriesIt() throws ScenarioSyntaxException {
        assertThat(outagesOf(
                        "links 2\ntotem fast_recovery: no\nat 20s cut on link 0\nat 50s check unchanged since 15s"))
                .isNotEmpty()
                .allMatch(outage -> outage.fromNanos() >= 20 * SECOND && outage.toNanos() < 25 * SECOND);
    }

    @Test
    void aQuorateNodeThatWaitsForNewerFilesEndsNoOutage() throws ScenarioSyntaxException {
        List<Outage> outages = outagesOf("""
                nodes 2
                quorum device.model: net
                quorum device.votes: 1
                quorum device.net.host: first
                quorum device.net.algorithm: ffsplit
                files 1
                at 0s qnetd 1 disk unused
                at 20s kill 1
                at 20s kill 2
                at 25s start 1
                """);

        assertThat(timeline.quorumOutages().getLast().toNanos()).isLessThan(55 * SECOND);
        assertThat(outages).containsExactly(new Outage(20 * SECOND, 60 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed", "paused"})
    void aRingWithoutWorkingFileSystemsEndsNoOutage(String fault) throws ScenarioSyntaxException {
        assertThat(outagesOf("files 1\nat 20s files 1 %1$s\nat 20s files 2 %1$s\nat 20s files 3 %1$s".formatted(fault)))
                .containsExactly(new Outage(20 * SECOND, 60 * SECOND));
    }

    @Test
    void oneFileSystemOfThreeIsNoMajority() throws ScenarioSyntaxException {
        assertThat(outagesOf("files 1 majority\nat 20s files 1 killed\nat 20s files 2 killed"))
                .singleElement()
                .matches(outage -> outage.nanos() > 39 * SECOND);
    }

    @Test
    void aRingWithoutQuorumEndsNoOutage() throws ScenarioSyntaxException {
        assertThat(outagesOf("at 20s cut")).containsExactly(new Outage(20 * SECOND, 60 * SECOND));
    }
}
