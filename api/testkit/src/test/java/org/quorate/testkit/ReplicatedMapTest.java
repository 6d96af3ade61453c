package org.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.replicated.ReplicatedMap;

class ReplicatedMapTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static Map<String, String> texts(ReplicatedMap map) {
        Map<String, String> texts = new TreeMap<>();
        map.copy().forEach((key, value) -> texts.put(key, new String(value, UTF_8)));
        return texts;
    }

    @Test
    void allHaveTheSameAndTheMinorityChangesNothing() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            List<String> heard = new ArrayList<>();
            ReplicatedMap first = ReplicatedMap.join(nodes.connect(1), "settings");
            first.put("colour", bytes("blue"), PATIENCE);
            ReplicatedMap second = ReplicatedMap.join(nodes.connect(2), "settings");
            ReplicatedMap third = ReplicatedMap.join(
                    nodes.connect(3),
                    "settings",
                    (key, value) -> heard.add(key + "=" + (value == null ? "" : new String(value, UTF_8))));
            assertThat(texts(third)).containsExactly(Map.entry("colour", "blue"));

            nodes.partition(List.of(1), List.of(2, 3));
            assertThatThrownBy(() -> first.put("colour", bytes("red"), PATIENCE))
                    .isInstanceOf(ClusterTimeoutException.class)
                    .hasMessage("map 'settings': timed out before all members confirmed the operation; "
                            + "this partition has no quorum");
            second.put("shape", bytes("round"), PATIENCE);
            assertThat(third.remove("colour", PATIENCE)).isTrue();
            assertThat(third.remove("colour", PATIENCE)).isFalse();
            assertThat(texts(first)).containsExactly(Map.entry("colour", "blue"));

            nodes.heal();
            first.refresh(MINUTE);
            assertThat(texts(first))
                    .containsExactly(Map.entry("shape", "round"))
                    .isEqualTo(texts(second));
            nodes.run(Duration.ofMillis(100));
            assertThat(heard).containsExactly("colour=blue", "shape=round", "colour=");
        }
    }

    /** Node 1 is partitioned at each successive moment of a change, starting before any other node has received it. */
    @Test
    void aMemberThatIsCutOffShowsNoChangeThatIsLost() {
        int lost = 0;
        for (int micros = 0; micros < 12_000; micros += 1_500) {
            lost += isKeptIfCutOffAfter(Duration.ofNanos(1000L * micros)) ? 0 : 1;
        }
        assertThat(lost).isBetween(1, 7);
    }

    private static boolean isKeptIfCutOffAfter(Duration time) {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            nodes.network(0, Duration.ofMillis(2), Duration.ZERO);
            List<ReplicatedMap> others = Stream.of(2, 3)
                    .map(id -> ReplicatedMap.join(nodes.connect(id), "settings"))
                    .toList();
            List<String> shown = new ArrayList<>();
            ReplicatedMap first = ReplicatedMap.join(nodes.connect(1), "settings", (key, value) -> shown.add(key));
            first.put("size", bytes("big"), PATIENCE);
            nodes.start("cut", () -> {
                nodes.run(time);
                nodes.partition(List.of(1), List.of(2, 3));
            });
            try {
                first.put("colour", bytes("red"), PATIENCE);
                shown.add("colour");
                nodes.run(PATIENCE);
            } catch (ClusterTimeoutException e) {
                assertThat(e).hasMessageContaining("no quorum");
            }
            ReplicatedMap late = ReplicatedMap.join(nodes.connect(1, ConnectOptions.DEFAULT.withPid(7)), "settings");
            assertThat(texts(late)).containsKey("size").isEqualTo(texts(first));
            shown.addAll(texts(first).keySet());
            others.getFirst().put("shape", bytes("round"), PATIENCE);
            assertThat(texts(others.getFirst()).keySet()).containsAll(shown);

            nodes.heal();
            first.refresh(MINUTE);
            others.getLast().refresh(MINUTE);
            assertThat(texts(first)).containsEntry("shape", "round").isEqualTo(texts(others.getLast()));
            return texts(first).containsKey("colour");
        }
    }

    @Test
    void everyMemberShowsAChangeThatHasReturned() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            nodes.network(0, Duration.ofMillis(1), Duration.ofMillis(2));
            List<ReplicatedMap> maps = nodes.nodeIds().stream()
                    .map(id -> ReplicatedMap.join(nodes.connect(id), "settings"))
                    .toList();
            for (int turn = 0; turn < 30; turn++) {
                String value = Integer.toString(turn);
                maps.get(turn % 3).put("turn", bytes(value), PATIENCE);
                assertThat(maps).allSatisfy(map -> assertThat(texts(map)).containsEntry("turn", value));
            }
        }
    }

    /** A change that timed out may still be in flight, and a later request is ordered after it. */
    @Test
    void aChangeThatWasGivenUpIsDecidedWhenTheNextOneIs() {
        try (TestCluster nodes = TestCluster.ofNodes(3, 1)) {
            nodes.awaitRing();
            ReplicatedMap map = ReplicatedMap.join(nodes.connect(1), "settings");
            ReplicatedMap other = ReplicatedMap.join(nodes.connect(2), "settings");
            assertThatThrownBy(() -> map.put("colour", bytes("red"), Duration.ZERO))
                    .isInstanceOf(ClusterTimeoutException.class);
            assertThat(texts(map)).isEmpty();
            map.refresh(PATIENCE);
            assertThat(texts(map)).containsExactly(Map.entry("colour", "red")).isEqualTo(texts(other));
        }
    }

    /**
     * Every change that returned is present at the end, and a counter that all members increment concurrently has
     * neither lost nor duplicated an increment.
     */
    @ParameterizedTest
    @MethodSource("org.quorate.testkit.RandomNodeFaults#seeds")
    void nothingIsLostOrDoneTwiceWhateverHappensToTheNodes(long seed) {
        try (TestCluster nodes = TestCluster.ofNodes(5, seed)) {
            nodes.awaitRing();
            Map<String, String> kept = new TreeMap<>();
            int[] counted = new int[2];
            List<ReplicatedMap> maps = nodes.nodeIds().stream()
                    .map(id -> ReplicatedMap.join(nodes.connect(id), "all"))
                    .toList();
            boolean[] isOver = new boolean[1];
            for (int id : nodes.nodeIds()) {
                ReplicatedMap map = maps.get(id - 1);
                nodes.start("writer " + id, () -> {
                    for (int i = 0; !isOver[0]; i++) {
                        String key = id + "." + i % 7;
                        String value = Integer.toString(i);
                        try {
                            map.put(key, bytes(value), PATIENCE);
                            kept.put(key, value);
                        } catch (ClusterTimeoutException e) {
                            kept.remove(key); // The read may return the old value or the new one.
                        }
                        count(map, counted);
                        nodes.run(Duration.ofMillis(20));
                    }
                });
            }
            RandomNodeFaults.happen(nodes, seed, Duration.ofMinutes(2));
            isOver[0] = true;
            for (int id : nodes.nodeIds()) {
                nodes.awaitEnd("writer " + id, MINUTE);
            }
            for (ReplicatedMap map : maps) {
                map.refresh(MINUTE);
                assertThat(texts(map)).isEqualTo(texts(maps.getFirst())).containsAllEntriesOf(kept);
            }
            int count = Integer.parseInt(texts(maps.getFirst()).get("count"));
            assertThat(count).isBetween(counted[0], counted[0] + counted[1]);
            assertThat(counted[0]).isGreaterThan(100);
        }
    }

    /**
     * Increments the counter. {@code counted} records how often that succeeded and how often the outcome is unknown.
     */
    private static void count(ReplicatedMap map, int[] counted) {
        try {
            boolean done = false;
            while (!done) {
                Optional<byte[]> now = map.get("count");
                done = now.isEmpty()
                        ? map.putIfAbsent("count", bytes("1"), PATIENCE)
                        : map.replace(
                                "count",
                                now.get(),
                                bytes(Integer.toString(Integer.parseInt(new String(now.get(), UTF_8)) + 1)),
                                PATIENCE);
            }
            counted[0]++;
        } catch (ClusterTimeoutException e) {
            counted[1]++;
        }
    }
}
