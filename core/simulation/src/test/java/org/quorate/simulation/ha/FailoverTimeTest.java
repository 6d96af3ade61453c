package org.quorate.simulation.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.lease.FailoverTime;

/** The failover time that the commands state is the real one, and the timeouts that they advise meet the setting. */
final class FailoverTimeTest {
    private static final int SETTING = 20;
    private static final int FAULT_SECONDS = 55;
    private static final int MASTER = 1;
    private static final int OTHER = 2;

    /** A time that is stated may be this much too long. */
    private static final double SLACK_SECONDS = 10;

    private static FailoverTime withDefaultTimeouts(int nodes) {
        long token = 3000 + 650L * (nodes - 2);
        return new FailoverTime(SETTING, nodes, token, token * 6 / 5, 0, 0);
    }

    private static String script(int nodes, Map<String, Long> totem, int lost, long seconds) {
        StringBuilder script = new StringBuilder("nodes " + nodes + "\nha leases\nservice vm:100 on " + lost + '\n');
        totem.forEach((key, value) -> script.append("totem " + key + ": " + value + '\n'));
        script.append("at 0s failover-time " + SETTING + '\n');
        // The other managers start late, so that node 1 becomes the master.
        for (int node = OTHER; node <= nodes; node++) {
            script.append("at 1s ha " + node + " killed\nat 12s ha " + node + " started\n");
        }
        return script + "at %ds kill %d\nduration %ds\n".formatted(FAULT_SECONDS, lost, FAULT_SECONDS + seconds);
    }

    private static void assertFailoverTakes(long seconds, int nodes, Map<String, Long> totem, int lost) {
        HaSimulation ha = HaScripts.runTimed(script(nodes, totem, lost, seconds));
        ModelService service = ha.service("vm:100");
        double taken = (double) service.history().getLast().fromNanos() / HaSimulation.SECOND - FAULT_SECONDS;
        System.out.printf("%d nodes, totem %s, node %d lost: %.1f s of %d s%n", nodes, totem, lost, taken, seconds);

        assertThat(service.history().getLast().nodeId()).isNotIn(0, lost);
        assertThat(taken).isBetween(seconds - SLACK_SECONDS, (double) seconds);
        assertThat(ha.resets()).isZero();
    }

    private static void assertStatedTimeAndCure(int nodes, int lost) {
        FailoverTime time = withDefaultTimeouts(nodes);
        assertFailoverTakes(time.seconds(), nodes, Map.of(), lost);
        assertFailoverTakes(SETTING, nodes, time.recommendedTimeouts(), lost);
    }

    @ParameterizedTest
    @ValueSource(ints = {MASTER, OTHER})
    void threeNodes(int lost) {
        assertStatedTimeAndCure(3, lost);
    }

    @ParameterizedTest
    @CsvSource({"16, 1", "16, 2", "32, 1"})
    @Tag("soak")
    void upTo32Nodes(int nodes, int lost) {
        assertStatedTimeAndCure(nodes, lost);
    }

    @Test
    @Tag("soak")
    void theStatedTimeOf64Nodes() {
        assertFailoverTakes(withDefaultTimeouts(64).seconds(), 64, Map.of(), MASTER);
    }

    @Test
    @Tag("soak")
    void theCureOf64Nodes() {
        assertFailoverTakes(SETTING, 64, withDefaultTimeouts(64).recommendedTimeouts(), MASTER);
    }

    @Test
    void aLostMasterIsReplacedAsSoonAsASlowRingHasEvictedIt() {
        FailoverTime time = new FailoverTime(SETTING, 3, 43_300, 51_960, 0, 0);
        assertFailoverTakes(time.seconds(), 3, Map.of("token", time.tokenMillis(), "token_coefficient", 0L), MASTER);
    }

    @Test
    void aMasterThatOnlyWaitsForASlowRingIsNotReplaced() {
        assertThat(HaScripts.notes(script(3, Map.of("token", 22_000L, "seqno_unchanged_const", 30L), OTHER, 60)))
                .anyMatch(note -> note.contains("recover service 'vm:100'"))
                .noneMatch(note -> note.contains("replacing the master"));
    }

    @Test
    void aSilenceTimeoutShortensTheTime() {
        FailoverTime time = new FailoverTime(SETTING, 3, 22_650, 27_180, 10_000, 0);
        assertThat(time.isMet()).isTrue();
        assertFailoverTakes(time.seconds(), 3, Map.of("token", 22_000L, "silence_timeout", 10_000L), MASTER);
    }
}
