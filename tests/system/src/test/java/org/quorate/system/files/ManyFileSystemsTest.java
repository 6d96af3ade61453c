package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.ClusterNode;
import org.quorate.system.Deadline;
import org.quorate.system.InteropTest;
import org.quorate.system.MembershipAssertions;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.RingSettings;

/**
 * A large cluster with default timeouts starts all at once, loses a node and gets it back, under Proxmox's periodic writes.
 * {@code -Dinterop.nodes} sets the size, from 3. A node takes about 200 MiB. All namespaces share the kernel's table of neighbors, so more than 32
 * nodes need a higher {@code net.ipv4.neigh.default.gc_thresh3}.
 */
@Tag("soak")
class ManyFileSystemsTest extends InteropTest {
    private static final int NODES = Integer.getInteger("interop.nodes", 32);
    private static final int VICTIM = NODES;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** This many rounds of an LRM last longer than the period of the other daemons. */
    private static final int ROUNDS = 3;

    private final FilesCluster cluster = new FilesCluster(
            "many-file-systems",
            RingSettings.defaults().withCrypto("nss", "aes256", "sha256"),
            Collections.nCopies(NODES, QUORATE));
    private final List<Integer> survivors = cluster.ids().subList(0, NODES - 1);
    private final List<ProxmoxNodeLoad> loads = new ArrayList<>();

    @BeforeAll
    static void requireFuse() {
        requireMount();
    }

    @AfterEach
    void end() {
        loads.forEach(ProxmoxNodeLoad::stop);
        cluster.close();
    }

    @Test
    void onlyTheLostNodeIsEvictedAndNoWriteFailsOrIsLost() throws Exception {
        // Each node would create the RRD files of all guests, together 15 GB on one disk.
        cluster.mounts().forEach(mount -> mount.process().disableRrd());
        phase("cold start", () -> {
            cluster.ring().startAll();
            RecordedMount.startAll(cluster.mounts());
            cluster.mounts().forEach(mount -> loads.add(new ProxmoxNodeLoad(mount, NODES)));
            awaitWritesOf(cluster.ids());
        });
        phase("steady load", () -> awaitRounds(ROUNDS));
        assertDepartures(List.of());

        ProxmoxNodeLoad lost = loads.removeLast();
        finish(List.of(lost));
        phase("loss of a node", () -> {
            cluster.crash(VICTIM);
            cluster.ring().faults().unplug(VICTIM, 0);
            awaitWritesOf(survivors);
        });
        awaitFiles(lost, survivors);

        phase("rejoin", () -> {
            cluster.ring().faults().plug(VICTIM, 0);
            cluster.boot(VICTIM);
            loads.add(new ProxmoxNodeLoad(cluster.mount(VICTIM), NODES));
            awaitWritesOf(cluster.ids());
        });
        phase("steady load", () -> awaitRounds(ROUNDS));

        finish(loads);
        for (ProxmoxNodeLoad load : loads) {
            awaitFiles(load, cluster.ids());
            await(
                    "the last broadcasts to arrive",
                    () -> load.hasBroadcastReached(files(1)) && load.hasBroadcastReached(files(VICTIM)));
        }
        assertDepartures(List.of(VICTIM));
        MembershipAssertions.assertAlike(cluster.ring());
        assertThat(cluster.differencesOfDatabases()).isEmpty();
    }

    private void phase(String name, Runnable work) {
        long began = System.nanoTime();
        double cpuBefore = loads.isEmpty() ? 0 : cpuSecondsOfSurvivors();
        work.run();
        double seconds = (System.nanoTime() - began) / 1e9;
        Duration longest = Collections.max(
                loads.stream().map(ProxmoxNodeLoad::takeLongestRound).toList());
        note("%d nodes, %s: %.0f s, %.1f %% of a core a node, longest round of an LRM %d ms"
                .formatted(
                        NODES,
                        name,
                        seconds,
                        (cpuSecondsOfSurvivors() - cpuBefore) / survivors.size() / seconds * 100,
                        longest.toMillis()));
    }

    private double cpuSecondsOfSurvivors() {
        return survivors.stream()
                .mapToDouble(id ->
                        cluster.ring().node(id).cpuSeconds() + files(id).usage().cpuSeconds())
                .sum();
    }

    private void awaitWritesOf(List<Integer> members) {
        await(
                "one cluster of " + members,
                () -> cluster.areQuorateTogether(members) && cluster.ring().areOneRing(members));
        awaitRounds(1);
    }

    private void awaitRounds(int count) {
        List<Integer> before = loads.stream().map(ProxmoxNodeLoad::rounds).toList();
        for (int i = 0; i < loads.size(); i++) {
            ProxmoxNodeLoad load = loads.get(i);
            int goal = before.get(i) + count;
            await("round " + goal + " of the LRM on node " + (i + 1), () -> load.rounds() >= goal);
        }
    }

    private void finish(List<ProxmoxNodeLoad> some) {
        some.forEach(ProxmoxNodeLoad::stop);
        await("all calls to return", () -> some.stream().allMatch(ProxmoxNodeLoad::hasEnded));
    }

    private void awaitFiles(ProxmoxNodeLoad writer, List<Integer> readers) {
        writer.acknowledged()
                .forEach((path, content) -> readers.forEach(id -> await(
                        "node " + id + " to have the last " + path,
                        () -> holds(files(id).path(path), content))));
    }

    /** Asserts that each survivor has seen exactly these departures, from the ring and from both groups of the file system. */
    private void assertDepartures(List<Integer> expected) {
        for (ClusterNode node : cluster.ring().nodes()) {
            assertThat(node.log().linesWith("Evicting"))
                    .as("evictions by %s", node)
                    .isEmpty();
        }
        for (int id : survivors) {
            assertThat(departuresFromRing(id))
                    .as("left the ring of node %d", id)
                    .isEqualTo(expected);
            for (String group : List.of("dcdb", "status")) {
                assertThat(departuresFromGroup(id, group))
                        .as("left the group %s of node %d", group, id)
                        .isEqualTo(expected);
            }
        }
    }

    private List<Integer> departuresFromRing(int id) {
        return cluster.ring()
                .node(id)
                .log()
                .linesWith("A new membership")
                .filter(line -> line.contains(" left: "))
                .flatMap(line -> Stream.of(line.replaceFirst(".* left: ", "").split(" ")))
                .map(Integer::valueOf)
                .toList();
    }

    private List<Integer> departuresFromGroup(int id, String group) {
        String prefix = "[" + group + "] notice: members: ";
        List<Integer> departures = new ArrayList<>();
        List<Integer> previous = List.of();
        for (String line :
                files(id).log().lines().filter(each -> each.startsWith(prefix)).toList()) {
            List<Integer> members = Stream.of(line.substring(prefix.length()).split(", "))
                    .map(member -> Integer.valueOf(member.substring(0, member.indexOf('/'))))
                    .toList();
            previous.stream().filter(member -> !members.contains(member)).forEach(departures::add);
            previous = members;
        }
        return departures;
    }

    private PmxcfsNode files(int id) {
        return cluster.mount(id).process();
    }

    /** Polls slowly, because a condition on all nodes takes CPU time that they need. */
    private void await(String what, BooleanSupplier condition) {
        Deadline.slowlyPolled(LIMIT).await(what, condition, () -> "see the logs in " + cluster.directory());
    }
}
