package org.quorate.ha.lrm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.status.ServiceState;

/** Runs a group whose start order is the reverse of its alphabetical order. */
class ServiceGroupTest {
    private static final String DISK = "systemd:z-disk.service";
    private static final String DATABASE = "ocf:database";
    private static final String ADDRESS = "ip:192.0.2.10";
    private static final List<String> GROUP = List.of(DISK, DATABASE, ADDRESS);

    private static final Pattern ACTION = Pattern.compile("([0-9]+) (n[0-9]) (starting|stopping) service (\\S+)");

    private final FakeCluster cluster = FakeCluster.safe(3);

    @AfterEach
    void nothingRanTwiceAndNoNodeWasReset() {
        assertThat(cluster.doubleRuns).as("%s", cluster.log).isEmpty();
        assertThat(Stream.of("n1", "n2", "n3").map(name -> cluster.node(name).resets))
                .containsOnly(0);
    }

    private void configure(String databaseOptions) {
        cluster.write(
                SectionFormat.UNITS.path(),
                "systemd: z-disk.service\n\n"
                        + "ocf: database\n\tagent heartbeat:pgsql\n\tafter " + DISK + "\n" + databaseOptions + "\n"
                        + "ip: 192.0.2.10\n\tafter " + DATABASE + "\n\n");
    }

    /** Returns the node on which the group has started. */
    private FakeNode start(String databaseOptions) {
        configure(databaseOptions);
        cluster.runUntil(() -> !cluster.runningOn(ADDRESS).isEmpty());
        cluster.run(30);
        cluster.log.clear();
        return home();
    }

    private FakeNode home() {
        FakeNode node = cluster.node(cluster.runningOn(ADDRESS).getFirst());
        assertThat(node.running).containsAll(GROUP);
        return node;
    }

    private FakeNode awaitMoveFrom(FakeNode former) {
        cluster.runUntil(() ->
                !former.running.contains(ADDRESS) && !cluster.runningOn(ADDRESS).isEmpty());
        cluster.run(60);
        return home();
    }

    private static String otherThan(FakeNode node) {
        return node.localNode().equals("n3") ? "n2" : "n3";
    }

    private List<String> actions(FakeNode node) {
        return matches()
                .filter(line -> line.group(2).equals(node.localNode()))
                .map(line -> line.group(3) + " " + line.group(4))
                .toList();
    }

    private Stream<Matcher> matches() {
        return cluster.log.stream().map(ACTION::matcher).filter(Matcher::matches);
    }

    private static List<String> each(String action, List<String> sids) {
        return sids.stream().map(sid -> action + " " + sid).toList();
    }

    @Test
    void aGroupStartsInOrderOnOneNode() {
        configure("");
        cluster.run(120);
        assertThat(actions(home())).isEqualTo(each("starting", GROUP));
    }

    @Test
    void aGroupFailsOverTogetherWithHigherTokens() {
        FakeNode first = start("");
        first.powerOff();
        FakeNode second = awaitMoveFrom(first);
        assertThat(actions(second)).isEqualTo(each("starting", GROUP));
        assertThat(matches()).hasSize(GROUP.size());
        GROUP.forEach(sid ->
                assertThat(second.tokens.get(sid)).isGreaterThan(first.tokens.getOrDefault(sid, Long.MAX_VALUE)));
        assertThat(first.tokens.values()).allMatch(token -> token > 0);
    }

    @Test
    void theRelocationOfAnyMemberMovesTheGroup() {
        FakeNode from = start("");
        for (String member : GROUP) {
            String target = otherThan(from);
            cluster.store().queueCommand("relocate " + member + " " + target);
            FakeNode to = awaitMoveFrom(from);
            assertThat(to.localNode()).isEqualTo(target);
            assertThat(actions(from)).isEqualTo(each("stopping", GROUP.reversed()));
            assertThat(actions(to)).isEqualTo(each("starting", GROUP));
            assertThat(to.tokens.get(DISK)).isGreaterThan(from.tokens.getOrDefault(DISK, Long.MAX_VALUE));
            cluster.log.clear();
            from = to;
        }
    }

    @Test
    void dependentsStopFirstAndWaitForTheirPrerequisite() {
        FakeNode node = start("");
        cluster.request(DISK, RequestedState.STOPPED);
        cluster.run(120);
        assertThat(actions(node)).isEqualTo(each("stopping", GROUP.reversed()));
        assertThat(cluster.stateOf(ADDRESS)).isEqualTo(ServiceState.STARTED);

        cluster.log.clear();
        cluster.request(DISK, RequestedState.STARTED);
        cluster.run(60);
        assertThat(actions(node)).isEqualTo(each("starting", GROUP));
    }

    @Test
    void aShutdownStopsTheGroupInReverse() {
        FakeNode node = start("");
        node.stop(ExitReason.SHUTDOWN);
        cluster.runUntil(() -> !node.hasDaemons());
        assertThat(actions(node)).isEqualTo(each("stopping", GROUP.reversed()));
    }

    @Test
    void dependentsRestartWithAPrerequisiteThatHasDied() {
        FakeNode node = start("");
        node.running.remove(DISK);
        cluster.run(60);
        assertThat(actions(node))
                .containsExactly(
                        "stopping " + ADDRESS,
                        "stopping " + DATABASE,
                        "starting " + DISK,
                        "starting " + DATABASE,
                        "starting " + ADDRESS);
    }

    @Test
    void aFailedCheckRestartsTheServiceOnlyAfterEnoughFailuresInARow() {
        FakeNode node = start("\tcheck-failures 3\n");
        long token = node.tokens.getOrDefault(DATABASE, 0L);
        node.unhealthy.add(DATABASE);
        cluster.runUntil(() -> failedChecks() == 2);
        node.unhealthy.clear();
        cluster.run(30);
        node.unhealthy.add(DATABASE);
        cluster.runUntil(() -> !actions(node).isEmpty());
        assertThat(failedChecks()).isEqualTo(5);

        node.unhealthy.clear();
        cluster.run(60);
        assertThat(actions(node))
                .containsExactly(
                        "stopping " + ADDRESS, "stopping " + DATABASE, "starting " + DATABASE, "starting " + ADDRESS);
        assertThat(node.tokens).containsEntry(DATABASE, token);
    }

    @Test
    void aServiceDoesNotStartOnAPrerequisiteThatFailsItsCheck() {
        FakeNode node = start("\tcheck-failures 100\n");
        node.unhealthy.add(DATABASE);
        node.running.remove(ADDRESS);
        cluster.run(60);
        assertThat(actions(node)).isEmpty();

        node.unhealthy.clear();
        cluster.run(30);
        assertThat(actions(node)).containsExactly("starting " + ADDRESS);
    }

    private long failedChecks() {
        return cluster.log.stream()
                .filter(line -> line.contains("has failed its health check"))
                .count();
    }

    @Test
    void aServiceThatStaysUnhealthyIsRestartedAndThenMovesWithItsGroup() {
        FakeNode first = start("\tmax_restart 3\n");
        first.unhealthy.add(DATABASE);
        cluster.runUntil(() -> !first.running.contains(DISK));
        List<Integer> stops = matches()
                .filter(line ->
                        line.group(3).equals("stopping") && line.group(4).equals(DATABASE))
                .map(line -> Integer.parseInt(line.group(1)))
                .toList();
        assertThat(stops).hasSize(4);
        assertThat(stops.get(3) - stops.get(0)).isBetween(30, 50);

        assertThat(actions(awaitMoveFrom(first))).isEqualTo(each("starting", GROUP));
        assertThat(first.running).isEmpty();
    }

    @Test
    void anAddressWhoseLinkFailsTakesItsGroupAlong() {
        FakeNode first = start("");
        first.unhealthy.add(ADDRESS);
        cluster.runUntil(() -> !first.running.contains(DISK));
        assertThat(actions(awaitMoveFrom(first))).isEqualTo(each("starting", GROUP));
    }

    @Test
    void aServiceThatNeverBecomesReadyIsReportedAndItsDependentNeverStarts() {
        Stream.of("n1", "n2", "n3").forEach(name -> cluster.node(name).unhealthy.add(DATABASE));
        configure("\tcheck tcp:5432\n\tready-timeout 3\n");
        cluster.run(300);
        assertThat(cluster.log)
                .anyMatch(line -> line.contains("has not become ready within 3 s - no answer"))
                .anyMatch(line -> line.contains("cannot move now"));
        assertThat(cluster.log).noneMatch(line -> line.contains("starting service " + ADDRESS));
    }

    @Test
    void servicesThatWaitForEachOtherNeverStart() {
        cluster.write(
                SectionFormat.UNITS.path(),
                "systemd: a.service\n\tafter systemd:b.service\n\nsystemd: b.service\n\tafter systemd:a.service\n\n");
        cluster.run(90);
        assertThat(cluster.stateOf("systemd:a.service")).isEqualTo(ServiceState.STARTED);
        assertThat(matches()).isEmpty();
    }
}
