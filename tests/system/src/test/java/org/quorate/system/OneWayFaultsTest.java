package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One of three nodes is cut off in one direction or in both, at default timeouts. A libquorum client on each node
 * records the time of each notification. The <em>overlap</em> is the time from the majority's new quorum to the
 * victim's loss of quorum; it is negative if the victim was first.
 */
class OneWayFaultsTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final RingSettings TIMEOUTS = RingSettings.defaults().withCrypto("nss", "aes256", "sha256");
    private static final RingSettings LEASES = TIMEOUTS.with("silence_timeout", "2000");

    /**
     * The time for which an idle ring of three holds its token. The token timeouts of two nodes can expire this far
     * apart, with corosync too.
     */
    private static final long HOLD_MS = 685;

    /**
     * The delay that a busy machine may add between a daemon's decision and its client's record of it. The faults that
     * this test looks for last 5 s or more.
     */
    private static final long SCHEDULING_MS = 500;

    enum Fault {
        DROP,
        REJECT,
        /** The victim's datagrams are lost in the network. */
        CANNOT_SEND,
        /** The victim's own firewall drops them, so its kernel reports errors. */
        SEND_FAILS,
        CANNOT_RECEIVE
    }

    private record Notice(long millis, boolean isQuorate, int members) {}

    /**
     * The result of one cut.
     *
     * @param wasVictimQuorate whether the victim still claimed quorum when it was queried after the majority had its
     *     new quorum
     */
    private record Outcome(long failoverMs, long overlapMs, boolean wasVictimQuorate) {}

    @Test
    void aMuteOrDeafNodeGivesUpQuorumBeforeItIsEvicted() {
        try (Ring ring = new Ring("one-way-lease", LEASES, QUORATE, QUORATE, QUORATE)) {
            assertThat(ring.cutOff(3, Fault.CANNOT_SEND, Duration.ZERO).wasVictimQuorate())
                    .isFalse();
            assertThat(ring.cutOff(1, Fault.CANNOT_RECEIVE, Duration.ZERO).wasVictimQuorate())
                    .isFalse();
            assertThat(ring.cluster.node(3).log().linesWith("The quorum lease has expired"))
                    .isNotEmpty();
        }
    }

    /** corosync neither grants nor holds leases, so no node in a ring with corosync is evicted early. */
    @Test
    @Tag("soak")
    void aRingWithCorosyncGoesByTheTimeouts() {
        try (Ring ring = new Ring("one-way-mixed", LEASES, QUORATE, QUORATE, REAL)) {
            // If the links are less than about 10 s old, a corosync node 3 can keep its quorum for one more token
            // timeout, even in a pure corosync ring.
            Deadline.seconds(15).elapse();
            for (int victim : List.of(3, 1)) {
                Outcome outcome = ring.cutOff(victim, Fault.CANNOT_SEND, Duration.ZERO);
                note("beside corosync, node " + victim + " cannot send: " + outcome);
                assertThat(outcome.overlapMs()).isLessThan(HOLD_MS + SCHEDULING_MS);
            }
            assertThat(ring.cluster.node(2).log().linesWith("totem.silence_timeout"))
                    .isEmpty();
        }
    }

    /**
     * {@code -Dinterop.cuts=N} sets the number of cuts for each fault and each kind of cluster. One cut takes about 20
     * s.
     */
    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void twoSidesAreQuorateTogetherNoLongerThanWithCorosync(Fault fault) {
        // The three clusters run at the same time, so that the host treats them alike.
        CompletableFuture<Long> corosync =
                BackgroundTasks.get(() -> longestOverlapMs("corosync", TIMEOUTS, REAL, fault));
        CompletableFuture<Long> timeouts =
                BackgroundTasks.get(() -> longestOverlapMs("timeouts", TIMEOUTS, QUORATE, fault));
        CompletableFuture<Long> leases = BackgroundTasks.get(() -> longestOverlapMs("leases", LEASES, QUORATE, fault));
        CompletableFuture.allOf(corosync, timeouts, leases).join();

        // Whether a cut costs the hold time depends on where the token is, so a few cuts of corosync may not show it.
        assertThat(timeouts.join()).isLessThan(Math.max(corosync.join(), HOLD_MS) + SCHEDULING_MS);
        assertThat(leases.join()).isLessThanOrEqualTo(Math.max(corosync.join(), 0));
    }

    /**
     * The links of a node that has just returned have a longer timeout. With a short token timeout, they stay up long
     * enough for the node to agree to the others' joins twice.
     */
    @Test
    @Tag("soak")
    void onYoungLinksAMuteNodeWaitsForOneCommitTokenAtMost() {
        int tokenMs = 1000;
        RingSettings settings = TIMEOUTS.with("token", Integer.toString(tokenMs))
                .with("token_coefficient", "0")
                .with("fast_recovery", "no");
        CompletableFuture<List<Long>> corosync = BackgroundTasks.get(() -> overlapsOnYoungLinksMs(settings, REAL));
        CompletableFuture<List<Long>> quorate = BackgroundTasks.get(() -> overlapsOnYoungLinksMs(settings, QUORATE));
        note("on young links: overlap %s ms with corosync, %s ms with Quorate"
                .formatted(corosync.join(), quorate.join()));

        // The hold time is 180 ms here.
        assertThat(quorate.join()).allMatch(overlapMs -> overlapMs < tokenMs + 180 + SCHEDULING_MS);
    }

    /** Each cut follows the return of node 1 from the previous one at once. Only the representative creates commit tokens. */
    private static List<Long> overlapsOnYoungLinksMs(RingSettings settings, NodeImplementation implementation) {
        try (Ring ring =
                new Ring("young-links-" + implementation, settings, implementation, implementation, implementation)) {
            List<Long> overlaps = new ArrayList<>();
            for (int cut = 0; cut < 8; cut++) {
                overlaps.add(ring.cutOffAfter(Duration.ZERO, 1, Fault.CANNOT_SEND, Duration.ZERO)
                        .overlapMs());
            }
            return overlaps;
        }
    }

    private static long longestOverlapMs(
            String name, RingSettings settings, NodeImplementation implementation, Fault fault) {
        List<Outcome> outcomes = new ArrayList<>();
        try (Ring ring =
                new Ring("one-way-" + name + "-" + fault, settings, implementation, implementation, implementation)) {
            for (int cut = 0; cut < Integer.getInteger("interop.cuts", 3); cut++) {
                // The victim's timeouts expire during this time, and might still disturb the majority.
                outcomes.add(ring.cutOff(3 - cut % 3, fault, Duration.ofSeconds(7)));
            }
        }
        note("%s, %s: overlap %s ms, new quorum after %s ms"
                .formatted(
                        fault,
                        name,
                        outcomes.stream().map(Outcome::overlapMs).toList(),
                        outcomes.stream().map(Outcome::failoverMs).toList()));
        return outcomes.stream().mapToLong(Outcome::overlapMs).max().orElseThrow();
    }

    /** A ring of three nodes with one client each. */
    private static final class Ring implements AutoCloseable {
        final Cluster cluster;
        private final List<HistoryClient> clients = new ArrayList<>();

        /** The notifications of each node's client, starting with node 1. */
        private final List<List<Notice>> notices = new ArrayList<>();

        Ring(String name, RingSettings settings, NodeImplementation... kinds) {
            cluster = Cluster.of(name, settings, kinds);
            try {
                cluster.form();
                cluster.nodes().forEach(this::watch);
            } catch (RuntimeException | Error e) {
                close();
                throw e;
            }
        }

        private void watch(ClusterNode node) {
            List<Notice> own = new CopyOnWriteArrayList<>();
            notices.add(own);
            clients.add(node.openHistory(line -> {
                // An example of such a line is "quorum yes 1.21 members 1 2 3".
                String[] words = line.split(" ", -1);
                if (words[0].equals("quorum")) {
                    own.add(new Notice(millis(), words[1].equals("yes"), words.length - 4));
                }
            }));
            // The client begins to track quorum with its first phase.
            clients.getLast().sendCommand("phase 0");
        }

        /**
         * Cuts the victim off. Fails if a node of the majority reports a loss of quorum, up to {@code watched} after
         * both sides have settled.
         */
        Outcome cutOff(int victim, Fault fault, Duration watched) {
            // The random delay lets the cut hit any point of the token's rotation and of the heartbeat interval.
            return cutOffAfter(
                    Duration.ofMillis(1500 + ThreadLocalRandom.current().nextInt(1000)), victim, fault, watched);
        }

        /** Does the same as {@link #cutOff}, when all nodes have had quorum for {@code delay}. */
        Outcome cutOffAfter(Duration delay, int victim, Fault fault, Duration watched) {
            Deadline.in(LIMIT)
                    .await(
                            "quorum of all on all nodes",
                            () -> notices.stream()
                                    .allMatch(own -> !own.isEmpty()
                                            && own.getLast().isQuorate()
                                            && own.getLast().members() == 3),
                            cluster::describe);
            Deadline.in(delay).elapse();
            List<Integer> majority =
                    IntStream.of(1, 2, 3).filter(id -> id != victim).boxed().toList();
            notices.forEach(List::clear);
            inject(fault, victim, majority);
            long cutMillis = millis();
            Deadline.in(LIMIT)
                    .await(
                            "a new quorum",
                            () -> majority.stream()
                                    .anyMatch(id -> !newQuorums(id).isEmpty()),
                            cluster::describe);
            boolean wasVictimQuorate = cluster.node(victim).isQuorate();
            Deadline.in(LIMIT)
                    .await(
                            "a verdict on each side",
                            () -> !losses(victim).isEmpty()
                                    && majority.stream()
                                            .noneMatch(id -> newQuorums(id).isEmpty()),
                            cluster::describe);
            Deadline.in(watched).elapse();

            majority.forEach(id -> assertThat(losses(id))
                    .as("losses of quorum on the healthy node %d, %s of node %d", id, fault, victim)
                    .isEmpty());
            assertThat(notices.get(victim - 1).getLast().isQuorate()).isFalse();
            long quorumMillis = majority.stream()
                    .mapToLong(id -> newQuorums(id).getFirst().millis())
                    .min()
                    .orElseThrow();
            Outcome outcome = new Outcome(
                    quorumMillis - cutMillis, losses(victim).getFirst().millis() - quorumMillis, wasVictimQuorate);
            if (fault == Fault.SEND_FAILS) {
                nft(victim, "delete table inet mute");
            }
            cluster.healAndAwaitRingOfAll(LIMIT);
            return outcome;
        }

        private List<Notice> losses(int id) {
            return notices.get(id - 1).stream()
                    .filter(notice -> !notice.isQuorate())
                    .toList();
        }

        private List<Notice> newQuorums(int id) {
            return notices.get(id - 1).stream()
                    .filter(notice -> notice.isQuorate() && notice.members() == 2)
                    .toList();
        }

        /** Injects a fault as one rule on one node where possible, so that all paths fail at the same moment. */
        private void inject(Fault fault, int victim, List<Integer> majority) {
            switch (fault) {
                case DROP -> cluster.faults().partition(List.of(List.of(victim), majority));
                case REJECT -> cluster.faults().refuseLink(victim, 0);
                case CANNOT_SEND ->
                    majority.forEach(id -> cluster.node(id)
                            .namespace()
                            .filterInput(List.of("ip saddr " + TestNetworkNamespace.address(victim, 0) + " drop")));
                case SEND_FAILS ->
                    nft(
                            victim,
                            "add table inet mute; add chain inet mute output { type filter hook output priority 0; };"
                                    + " add rule inet mute output oifname eth0 meta l4proto udp drop");
                case CANNOT_RECEIVE ->
                    cluster.node(victim).namespace().filterInput(List.of("iifname \"eth0\" meta l4proto udp drop"));
            }
        }

        private void nft(int id, String commands) {
            cluster.node(id).namespace().command("nft", commands).output();
        }

        private static long millis() {
            return System.nanoTime() / 1_000_000;
        }

        @Override
        public void close() {
            clients.forEach(HistoryClient::close);
            cluster.close();
        }
    }
}
