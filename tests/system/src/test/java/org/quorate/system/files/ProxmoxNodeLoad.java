package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.StatusClient;

/**
 * Does what Proxmox's daemons do periodically on one node. Once the node accepts writes, the LRM renews its lock and
 * replaces its status every 5 s. Every 10 s, pvestatd broadcasts its figures (spec 70 §3.6), and on node 1 the master has a round. No call
 * may fail, and each status must still be there when the next one replaces it.
 */
final class ProxmoxNodeLoad {
    private static final Duration LRM_PERIOD = Duration.ofSeconds(5);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final int GUESTS = 10;
    private static final int SERVICES = 2;
    private static final int SET_STATUS = 4;
    private static final int GET_STATUS = 5;
    private static final String BROADCASTS_KEY = "kv/broadcasts";

    private interface Work {
        void run() throws IOException;
    }

    private final int id;
    private final int nodes;
    private final PmxcfsNode node;
    private final List<Future<?>> daemons = new ArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger lrmRounds = new AtomicInteger();
    private final AtomicInteger broadcasts = new AtomicInteger();
    private final AtomicLong longestRoundNanos = new AtomicLong();

    /** @param nodes the size of the cluster */
    ProxmoxNodeLoad(RecordedMount mount, int nodes) {
        this.id = mount.node();
        this.nodes = nodes;
        this.node = mount.process();
        repeat(LRM_PERIOD, this::runLrm);
        repeat(PERIOD, this::broadcast);
        if (id == 1) {
            repeat(PERIOD, this::runMaster);
        }
    }

    private void repeat(Duration period, Work work) {
        FutureTask<?> daemon = new FutureTask<>(() -> {
            // The daemons of different machines are not in step.
            long next = System.nanoTime() + period.toNanos() * id / nodes;
            while (!end.await(next - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                next = System.nanoTime() + period.toNanos();
                work.run();
            }
            return null;
        });
        daemons.add(daemon);
        Thread.ofPlatform().daemon().start(daemon);
    }

    private void runLrm() throws IOException {
        if (lrmRounds.get() == 0) {
            if (!node.isWritable()) {
                return;
            }
            Files.createDirectories(node.path("nodes/" + node.name()));
            Files.createDirectories(node.path(ProxmoxHaWrites.agentLock(node)));
            if (id == 1) {
                Files.createDirectories(node.path("ha"));
                Files.createDirectories(node.path(ProxmoxHaWrites.MANAGER_LOCK));
            }
        }
        long began = System.nanoTime();
        String path = ProxmoxHaWrites.lrmStatus(node);
        assertKept(path);
        acknowledged.put(path, ProxmoxHaWrites.lrmRound(node, SERVICES));
        longestRoundNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
        lrmRounds.incrementAndGet();
    }

    private void runMaster() throws IOException {
        if (lrmRounds.get() > 0) {
            assertKept(ProxmoxHaWrites.MANAGER_STATUS);
            acknowledged.put(
                    ProxmoxHaWrites.MANAGER_STATUS, ProxmoxHaWrites.masterRound(node, nodes, nodes * SERVICES));
        }
    }

    private void assertKept(String path) throws IOException {
        if (acknowledged.containsKey(path)) {
            assertThat(Files.readString(node.path(path))).as(path).isEqualTo(acknowledged.get(path));
        }
    }

    private void broadcast() {
        long now = Instant.now().getEpochSecond();
        List<byte[]> requests = new ArrayList<>();
        requests.add(figures("pve-node-9.0/" + node.name(), "86400::" + now, 19));
        for (int guest = 0; guest < GUESTS; guest++) {
            requests.add(figures("pve-vm-9.0/" + (100 * id + guest), "86400:guest:running:0:" + now, 17));
        }
        for (String storage : List.of("local", "shared")) {
            requests.add(figures("pve-storage-9.0/" + node.name() + "/" + storage, Long.toString(now), 2));
        }
        requests.add(StatusClient.request(
                SET_STATUS, StatusClient.name(BROADCASTS_KEY), Integer.toString(broadcasts.incrementAndGet())));
        assertThat(node.statusClient().ask(requests.toArray(byte[][]::new)))
                .extracting(StatusClient.Response::error)
                .containsOnly(0);
    }

    private static byte[] figures(String key, String firstFields, int numbers) {
        return StatusClient.request(
                SET_STATUS, StatusClient.name("rrd/" + key), firstFields, ":1073741824".repeat(numbers), "\0");
    }

    /** Returns the number of the LRM's completed rounds. Fails if a daemon has failed. */
    int rounds() {
        assertNoFailure();
        return lrmRounds.get();
    }

    /** Returns the time of the LRM's longest round since the last call. */
    Duration takeLongestRound() {
        return Duration.ofNanos(longestRoundNanos.getAndSet(0));
    }

    /** Lets no new round begin. */
    void stop() {
        end.countDown();
    }

    /** Returns whether all daemons have ended. Fails if one has failed. */
    boolean hasEnded() {
        boolean hasEnded = daemons.stream().allMatch(Future::isDone);
        assertNoFailure();
        return hasEnded;
    }

    private void assertNoFailure() {
        for (Future<?> daemon : daemons) {
            if (daemon.state() == Future.State.FAILED) {
                throw new AssertionError(
                        "a call to the " + node + " has failed: " + daemon.exceptionNow(), daemon.exceptionNow());
            }
        }
    }

    /** Returns the last acknowledged content of each status file, by its path. */
    Map<String, String> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Returns whether a node has received the last broadcast. The loads of both nodes must have ended. */
    boolean hasBroadcastReached(PmxcfsNode other) {
        return other.statusClient()
                .askOne(GET_STATUS, StatusClient.name(BROADCASTS_KEY), StatusClient.name(node.name()))
                .text()
                .equals(Integer.toString(broadcasts.get()));
    }
}
