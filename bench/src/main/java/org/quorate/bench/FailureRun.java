package org.quorate.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.interop.Cluster;
import org.quorate.interop.CpgClient;
import org.quorate.interop.Deadline;
import org.quorate.interop.Kind;
import org.quorate.interop.RingSettings;
import org.quorate.interop.Streams;

/** Rings of three nodes of one kind, at default timeouts, while links, packets, processes and machines fail. */
final class FailureRun {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final List<Integer> BOTH_LINKS = List.of(0, 1);
    private static final List<Integer> SIZES = List.of(64, 1400, 61440);
    private static final int CUTS = 5;
    private static final int SILENCE_MS = 1200;

    private final Options options;
    private final Contender contender;
    private final Options.Crypto crypto;
    private final Results results;

    FailureRun(Options options, Contender contender, Options.Crypto crypto, Results results) {
        this.options = options;
        this.contender = contender;
        this.crypto = crypto;
        this.results = results;
    }

    void measure() {
        RingSettings settings = RingSettings.defaults().withCrypto("nss", crypto.cipher, crypto.hash);
        try (Cluster cluster = formed(settings.withLinks(2))) {
            List<CpgClient> clients = cluster.joinGroupByLibcpg("bench", 1, 2, 3);
            measureCuts(cluster, clients, "young link");
            measureStops(cluster, clients);
            measureCuts(cluster, clients, "old link");
            measureLeaving(cluster, "kill -9", () -> cluster.node(3).kill());
        }
        try (Cluster cluster = formed(settings)) {
            measureLosses(cluster, cluster.joinGroupByLibcpg("bench", 1, 2, 3));
            measureLeaving(cluster, "cable pulled", () -> cluster.faults().unplug(3, 0));
        }
        if (contender.kind() == Kind.QUORATE) {
            try (Cluster cluster = formed(settings.with("silence_timeout", Integer.toString(SILENCE_MS)))) {
                measureLeaving(
                        cluster,
                        "so, silence " + SILENCE_MS,
                        () -> cluster.faults().unplug(3, 0));
            }
        }
    }

    private Cluster formed(RingSettings settings) {
        Cluster cluster = Cluster.of(
                "bench",
                settings,
                Collections.nCopies(RingRun.NODES, contender.kind()).toArray(Kind[]::new));
        try {
            cluster.faults().separateDatagrams();
            cluster.form();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /** The link that carries the data is cut while node 1 sends one message after the other, and mended when messages flow again. */
    private void measureCuts(Cluster cluster, List<CpgClient> clients, String when) {
        int ringsBefore = rings(cluster);
        // corosync needs seconds for each, and after the first its link is young again
        int cuts = contender.kind() == Kind.REAL ? 1 : CUTS;
        for (int cut = 0; cut < cuts; cut++) {
            cluster.awaitLinks(LIMIT, BOTH_LINKS);
            AtomicBoolean isCut = new AtomicBoolean();
            CompletableFuture<Long> longest =
                    CompletableFuture.supplyAsync(() -> longestRoundTrip(clients.getFirst(), isCut));
            cluster.faults().silenceLink(0);
            isCut.set(true);
            results.addWorst(crypto, when + " cut: gap, ms", contender, longest.join() / 1e6);
            cluster.faults().heal();
            cluster.awaitRingOfAll(LIMIT);
        }
        cluster.awaitLinks(LIMIT, BOTH_LINKS);
        results.addWorst(crypto, when + " cut: new rings", contender, rings(cluster) - ringsBefore);
    }

    /** In ns, up to a series that was begun after the cut. */
    private static long longestRoundTrip(CpgClient client, AtomicBoolean isCut) {
        long longest = 0;
        boolean isLast = false;
        while (!isLast) {
            isLast = isCut.get();
            longest = Math.max(longest, client.ping(200, 64).max());
        }
        return longest;
    }

    private void measureStops(Cluster cluster, List<CpgClient> clients) {
        int ringsBefore = rings(cluster);
        for (int seconds = 1; seconds <= 3; seconds++) {
            clients.forEach(CpgClient::reset);
            clients.getFirst().flood(seconds * 1000L + 500, 1400);
            cluster.node(2).pause();
            Deadline.seconds(seconds).elapse();
            cluster.node(2).resume();
            drain(clients);
        }
        results.addWorst(crypto, "stop of 1, 2, 3 s: new rings", contender, rings(cluster) - ringsBefore);
    }

    private void measureLosses(Cluster cluster, List<CpgClient> clients) {
        // as in the other rows: compilation is not what is compared
        rate(cluster, clients, SIZES.get(1), 0);
        int ringsBefore = rings(cluster);
        for (int size : SIZES) {
            double lossless = rate(cluster, clients, size, 0);
            results.add(crypto, RingRun.name(size) + " msg/s", contender, lossless);
            for (int percent : new int[] {1, 5}) {
                results.add(
                        crypto,
                        "  at " + percent + " % loss, % of it (" + RingRun.name(size) + ")",
                        contender,
                        100 * rate(cluster, clients, size, percent) / lossless);
            }
        }
        results.addWorst(crypto, "loss: new rings", contender, rings(cluster) - ringsBefore);
    }

    /** Messages a second at node 2 while node 1 sends flat out. What is left then gets a clean network, and all is compared. */
    private double rate(Cluster cluster, List<CpgClient> clients, int size, int percent) {
        clients.forEach(CpgClient::reset);
        cluster.faults().losePercent(percent);
        long started = System.nanoTime();
        clients.getFirst().flood(options.floodMillis(), size);
        Deadline.in(Duration.ofMillis(options.floodMillis())).elapse();
        long count = clients.get(1).account().count();
        double seconds = (System.nanoTime() - started) / 1e9;
        cluster.faults().heal();
        drain(clients);
        return count / seconds;
    }

    private static void drain(List<CpgClient> clients) {
        Deadline.in(LIMIT).await("the flood to end", clients.getFirst()::sentAll);
        Streams.awaitDelivered(clients, clients.getFirst().sentCount(), LIMIT);
        Streams.assertEqual(clients);
    }

    /** Of an idle ring, at any moment of its heartbeats, until the others say that they have quorum without node 3. */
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
        results.add(crypto, row + ": quorum, ms", contender, (double) (quorate - struck));
    }

    private static int rings(Cluster cluster) {
        return cluster.node(1).log().memberships().size();
    }
}
