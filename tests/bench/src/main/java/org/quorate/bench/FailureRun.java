package org.quorate.bench;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.system.Cluster;
import org.quorate.system.CpgClient;
import org.quorate.system.Deadline;
import org.quorate.system.RingSettings;
import org.quorate.system.Streams;

/** Measures rings of three nodes, at default timeouts, while links, packets, processes and machines fail. */
final class FailureRun {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration YOUTH = Duration.ofSeconds(10);
    private static final List<Integer> BOTH_LINKS = List.of(0, 1);
    private static final int SILENCE_MS = 1200;

    private final Trial trial;

    private FailureRun(Trial trial) {
        this.trial = trial;
    }

    static void measure(Trial trial) {
        new FailureRun(trial).measureRows();
    }

    private void measureRows() {
        RingSettings settings = trial.settings();
        if (trial.wants(Row.CUT)) {
            measureCuts(settings.withLinks(2));
        }
        if (trial.wants(Row.STOP, Row.KILL)) {
            try (Cluster cluster = formed(settings.withLinks(2))) {
                cluster.awaitLinks(LIMIT, BOTH_LINKS);
                if (trial.wants(Row.STOP)) {
                    measureStops(cluster);
                }
                if (trial.wants(Row.KILL)) {
                    measureLeaving(cluster, "kill -9", () -> cluster.node(3).kill());
                }
            }
        }
        if (trial.wants(Row.LOSS, Row.CABLE)) {
            try (Cluster cluster = formed(settings)) {
                if (trial.wants(Row.LOSS)) {
                    measureLosses(cluster);
                }
                if (trial.wants(Row.CABLE)) {
                    measureLeaving(
                            cluster, "cable pulled", () -> cluster.faults().unplug(3, 0));
                }
            }
        }
        if (trial.wants(Row.SILENCE) && !trial.contender().hasCorosync()) {
            try (Cluster cluster = formed(settings.with("silence_timeout", Integer.toString(SILENCE_MS)))) {
                measureLeaving(
                        cluster,
                        "cable, silence " + SILENCE_MS,
                        () -> cluster.faults().unplug(3, 0));
            }
        }
    }

    private Cluster formed(RingSettings settings) {
        Cluster cluster = trial.cluster(settings);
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
        int cuts = trial.options().cuts().orElse(trial.contender().hasCorosync() ? 2 : 10);
        int youngLeft = Math.ceilDiv(cuts, 2);
        int youngRings = 0;
        while (youngLeft > 0) {
            try (Cluster cluster = formed(settings)) {
                long linksReady = cluster.node(1).log().lastMillisOf("Configured link number");
                List<CpgClient> clients = join(cluster);
                int ringsBefore = rings(cluster);
                cluster.awaitLinks(LIMIT, BOTH_LINKS);
                do {
                    trial.putWorst("young link cut: age, s", age(linksReady).toMillis() / 1e3);
                    cut(cluster, clients, "young link");
                    youngLeft--;
                } while (youngLeft > 0 && age(linksReady).compareTo(YOUTH) < 0);
                youngRings += rings(cluster) - ringsBefore;
                if (youngLeft == 0) {
                    trial.putWorst("young link cut: new rings", youngRings);
                    cutOld(cluster, clients, cuts / 2, YOUTH.minus(age(linksReady)));
                }
                // The streams may differ after a membership change in which not all nodes took part.
                if (rings(cluster) == ringsBefore) {
                    Streams.awaitDelivered(clients, clients.getFirst().account().count(), LIMIT);
                    Streams.assertEqual(clients);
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
        trial.putWorst("old link cut: new rings", rings(cluster) - ringsBefore);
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
        trial.putWorst(when + " cut: gap, ms", longest.join() / 1e6);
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
            longest = Math.max(longest, client.ping(200, Traffic.PING_BYTES).max());
        }
        return longest;
    }

    private void measureStops(Cluster cluster) {
        Traffic traffic = new Traffic(join(cluster));
        int ringsBefore = rings(cluster);
        for (int seconds = 1; seconds <= 3; seconds++) {
            traffic.startFlood(seconds * 1000L + 500, 1400);
            cluster.node(2).pause();
            Deadline.seconds(seconds).elapse();
            cluster.node(2).resume();
            traffic.drain();
        }
        trial.putWorst("stop of 1, 2, 3 s: new rings", rings(cluster) - ringsBefore);
    }

    private void measureLosses(Cluster cluster) {
        Options options = trial.options();
        Traffic traffic = new Traffic(join(cluster));
        traffic.warmUp(options);
        int ringsBefore = rings(cluster);
        long downsBefore = linkDowns(cluster);
        for (int size : options.sizes()) {
            double lossless = rate(cluster, traffic, size, 0, options.floodMillis());
            trial.put(Traffic.name(size) + " msg/s", lossless);
            for (int percent : options.lossPercents()) {
                trial.put(
                        "  at " + percent + " % loss, % of it (" + Traffic.name(size) + ")",
                        100 * rate(cluster, traffic, size, percent, options.lossMillis()) / lossless);
            }
        }
        trial.putWorst("loss: new rings", rings(cluster) - ringsBefore);
        trial.putWorst("loss: links down", (double) (linkDowns(cluster) - downsBefore));
    }

    /**
     * Returns the messages per second at node 2 while node 1 sends as fast as possible. The remaining messages are then
     * sent without loss, and must arrive.
     */
    private static double rate(Cluster cluster, Traffic traffic, int size, int percent, long millis) {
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
        trial.put(row + ": quorum, ms", (double) (quorate - struck));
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
