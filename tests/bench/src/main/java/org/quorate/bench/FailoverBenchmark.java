package org.quorate.bench;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.system.Cluster;
import org.quorate.system.CpgClient;
import org.quorate.system.Deadline;
import org.quorate.system.DeliveryAssertions;
import org.quorate.system.RingSettings;

/** Measures rings of three nodes, at default timeouts, while links, packets, processes and machines fail. */
final class FailoverBenchmark {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration YOUTH = Duration.ofSeconds(10);
    private static final List<Integer> BOTH_LINKS = List.of(0, 1);
    private static final int SILENCE_MS = 1200;

    private final BenchRound benchRound;

    private FailoverBenchmark(BenchRound benchRound) {
        this.benchRound = benchRound;
    }

    static void measure(BenchRound benchRound) {
        new FailoverBenchmark(benchRound).measureRows();
    }

    private void measureRows() {
        RingSettings settings = benchRound.settings();
        if (benchRound.wants(BenchMeasurement.CUT)) {
            measureCuts(settings.withLinks(2));
        }
        if (benchRound.wants(BenchMeasurement.STOP, BenchMeasurement.KILL)) {
            try (Cluster cluster = formed(settings.withLinks(2))) {
                cluster.awaitLinks(LIMIT, BOTH_LINKS);
                if (benchRound.wants(BenchMeasurement.STOP)) {
                    measureStops(cluster);
                }
                if (benchRound.wants(BenchMeasurement.KILL)) {
                    measureLeaving(cluster, "kill -9", () -> cluster.node(3).kill());
                }
            }
        }
        if (benchRound.wants(BenchMeasurement.LOSS, BenchMeasurement.CABLE)) {
            try (Cluster cluster = formed(settings)) {
                if (benchRound.wants(BenchMeasurement.LOSS)) {
                    measureLosses(cluster);
                }
                if (benchRound.wants(BenchMeasurement.CABLE)) {
                    measureLeaving(
                            cluster, "cable pulled", () -> cluster.faults().unplug(3, 0));
                }
            }
        }
        if (benchRound.wants(BenchMeasurement.SILENCE)
                && !benchRound.contender().hasCorosync()) {
            try (Cluster cluster = formed(settings.with("silence_timeout", Integer.toString(SILENCE_MS)))) {
                measureLeaving(
                        cluster,
                        "cable, silence " + SILENCE_MS,
                        () -> cluster.faults().unplug(3, 0));
            }
        }
    }

    private Cluster formed(RingSettings settings) {
        Cluster cluster = benchRound.cluster(settings);
        try {
            cluster.faults().separateDatagrams();
            cluster.form();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private static List<CpgClient> join(Cluster cluster) {
        return cluster.joinGroupByLibcpg("bench", 1, 2, 3);
    }

    /**
     * Measures link cuts. It starts as many rings as the cuts of new links need, and cuts old links in the last of
     * them.
     */
    private void measureCuts(RingSettings settings) {
        // corosync needs several seconds for each cut.
        int cuts = benchRound.options().cuts().orElse(benchRound.contender().hasCorosync() ? 2 : 10);
        int youngLeft = Math.ceilDiv(cuts, 2);
        int youngRings = 0;
        while (youngLeft > 0) {
            try (Cluster cluster = formed(settings)) {
                long linksReady = cluster.node(1).log().lastMillisOf("Configured link number");
                List<CpgClient> clients = join(cluster);
                int ringsBefore = rings(cluster);
                cluster.awaitLinks(LIMIT, BOTH_LINKS);
                do {
                    benchRound.putWorst(
                            "young link cut: age, s", age(linksReady).toMillis() / 1e3);
                    cut(cluster, clients, "young link");
                    youngLeft--;
                } while (youngLeft > 0 && age(linksReady).compareTo(YOUTH) < 0);
                youngRings += rings(cluster) - ringsBefore;
                if (youngLeft == 0) {
                    benchRound.putWorst("young link cut: new rings", youngRings);
                    cutOld(cluster, clients, cuts / 2, YOUTH.minus(age(linksReady)));
                }
                // The streams may differ after a membership change in which not all nodes took part.
                if (rings(cluster) == ringsBefore) {
                    DeliveryAssertions.awaitDelivered(
                            clients, clients.getFirst().account().count(), LIMIT);
                    DeliveryAssertions.assertEqual(clients);
                }
            }
        }
    }

    private static Duration age(long sinceMillis) {
        return Duration.ofMillis(System.currentTimeMillis() - sinceMillis);
    }

    private void cutOld(Cluster cluster, List<CpgClient> clients, int cuts, Duration restOfYouth) {
        if (cuts == 0) {
            return;
        }
        Deadline.in(restOfYouth).elapse();
        int ringsBefore = rings(cluster);
        for (int i = 0; i < cuts; i++) {
            cut(cluster, clients, "old link");
        }
        benchRound.putWorst("old link cut: new rings", rings(cluster) - ringsBefore);
    }

    /**
     * Cuts the link that carries the data while node 1 sends one message at a time, and restores it when messages flow
     * again.
     */
    private void cut(Cluster cluster, List<CpgClient> clients, String when) {
        AtomicBoolean isCut = new AtomicBoolean();
        CompletableFuture<Long> longest =
                CompletableFuture.supplyAsync(() -> longestRoundTrip(clients.getFirst(), isCut));
        cluster.faults().silenceLink(0);
        isCut.set(true);
        benchRound.putWorst(when + " cut: gap, ms", longest.join() / 1e6);
        cluster.faults().heal();
        cluster.awaitRingOfAll(LIMIT);
        cluster.awaitLinks(LIMIT, BOTH_LINKS);
    }

    /** Returns the longest round trip in ns, up to the end of a series that began after the cut. */
    private static long longestRoundTrip(CpgClient client, AtomicBoolean isCut) {
        long longest = 0;
        boolean isLast = false;
        while (!isLast) {
            isLast = isCut.get();
            longest = Math.max(
                    longest, client.ping(200, BenchTrafficGenerator.PING_BYTES).max());
        }
        return longest;
    }

    private void measureStops(Cluster cluster) {
        BenchTrafficGenerator traffic = new BenchTrafficGenerator(join(cluster));
        int ringsBefore = rings(cluster);
        for (int seconds = 1; seconds <= 3; seconds++) {
            traffic.startFlood(seconds * 1000L + 500, 1400);
            cluster.node(2).pause();
            Deadline.seconds(seconds).elapse();
            cluster.node(2).resume();
            traffic.drain();
        }
        benchRound.putWorst("stop of 1, 2, 3 s: new rings", rings(cluster) - ringsBefore);
    }

    private void measureLosses(Cluster cluster) {
        BenchOptions options = benchRound.options();
        BenchTrafficGenerator traffic = new BenchTrafficGenerator(join(cluster));
        traffic.warmUp(options);
        int ringsBefore = rings(cluster);
        long downsBefore = linkDowns(cluster);
        for (int size : options.sizes()) {
            double lossless = rate(cluster, traffic, size, 0, options.floodMillis());
            benchRound.put(BenchTrafficGenerator.name(size) + " msg/s", lossless);
            for (int percent : options.lossPercents()) {
                benchRound.put(
                        "  at " + percent + " % loss, % of it (" + BenchTrafficGenerator.name(size) + ")",
                        100 * rate(cluster, traffic, size, percent, options.lossMillis()) / lossless);
            }
        }
        benchRound.putWorst("loss: new rings", rings(cluster) - ringsBefore);
        benchRound.putWorst("loss: links down", (double) (linkDowns(cluster) - downsBefore));
    }

    /**
     * Returns the messages per second at node 2 while node 1 sends as fast as possible. The remaining messages are then
     * sent without loss, and must arrive.
     */
    private static double rate(Cluster cluster, BenchTrafficGenerator traffic, int size, int percent, long millis) {
        cluster.faults().losePercent(percent);
        long started = traffic.startFlood(millis, size);
        Deadline.in(Duration.ofMillis(millis)).elapse();
        long count = traffic.delivered();
        double seconds = (System.nanoTime() - started) / 1e9;
        cluster.faults().heal();
        traffic.drain();
        return count / seconds;
    }

    /**
     * Measures the time from a fault of node 3 until the others log quorum without it. The ring is idle, and the fault
     * comes at a random point of the heartbeat interval.
     */
    private void measureLeaving(Cluster cluster, String row, Runnable fault) {
        Deadline.in(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1000, 2000)))
                .elapse();
        long struck = System.currentTimeMillis();
        fault.run();
        cluster.awaitRing(LIMIT, 1, 2);
        long quorate = 0;
        for (int id = 1; id <= 2; id++) {
            quorate = Math.max(quorate, cluster.node(id).log().lastMillisOf("Members[2]: 1 2"));
        }
        benchRound.put(row + ": quorum, ms", (double) (quorate - struck));
    }

    private static int rings(Cluster cluster) {
        return cluster.node(1).log().memberships().size();
    }

    private static long linkDowns(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.log().linesWith("link: 0 is down"))
                .count();
    }
}
