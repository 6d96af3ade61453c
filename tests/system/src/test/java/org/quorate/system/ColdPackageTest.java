package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 2 has its program, its configuration and its state on a disk that is not in the page cache, and that hangs. */
@Tag("soak")
@Tag("machines")
class ColdPackageTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** This is longer than the token and consensus timeouts together. */
    private static final Duration EVICTION_TIME = Duration.ofSeconds(10);

    /** Node 2's daemon. */
    private record ColdDaemon(Process process) implements AutoCloseable {
        static ColdDaemon start(ClusterNode node, LoopDisk disk, String program) throws IOException {
            Path config = disk.root().resolve("corosync.conf");
            Files.writeString(config, Files.readString(node.config()).replace("sched_rr: no", "sched_rr: yes"));
            String script =
                    "mount -t tmpfs shm /dev/shm && mount -t tmpfs run /run && exec " + program + " -f -c " + config;
            return new ColdDaemon(new ProcessBuilder(ExternalCommand.asService(
                            node.namespace().inside(List.of("unshare", "-m", "sh", "-c", script))))
                    .redirectErrorStream(true)
                    .redirectOutput(node.directory().resolve("stdout").toFile())
                    .start());
        }

        /** Runs one of Debian's tools, which come from the host's disk. */
        ExternalCommand.Outcome tool(String line) {
            return ExternalCommand.of("nsenter", "-t", Long.toString(process.pid()), "-m", "-n", "sh", "-c", line)
                    .run();
        }

        RealTimeThreads threads() {
            return RealTimeThreads.of(Path.of("/proc/" + process.pid()));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    @BeforeAll
    static void requireDevices() {
        requireLoopDisk();
    }

    private static Cluster cluster(String name) {
        return Cluster.of(
                name,
                RingSettings.defaults(),
                NodeImplementation.REAL,
                NodeImplementation.REAL,
                NodeImplementation.QUORATE);
    }

    private static void form(Cluster cluster) {
        cluster.node(1).start();
        cluster.node(3).start();
        Deadline.in(LIMIT)
                .await(
                        "the ring",
                        () -> cluster.node(1)
                                .log()
                                .lastMembership()
                                .filter(ring -> ring.members().size() == 3)
                                .isPresent(),
                        cluster::describe);
        cluster.node(1).awaitTakesClients();
        Deadline.in(LIMIT).await("quorum", cluster.node(1)::isQuorate);
    }

    private static void assertFirstStatusCallIsHarmless(Cluster cluster, ColdDaemon daemon) {
        List<LoggedMembership> before = cluster.node(1).log().memberships();
        cluster.node(2).disk().dropCaches();
        cluster.node(2).disk().hang(Duration.ofMinutes(3));
        assertThat(daemon.tool("timeout 5 corosync-cfgtool -s").stdout()).contains("connected");
        Deadline.in(EVICTION_TIME).elapse();
        assertThat(cluster.node(1).log().memberships()).isEqualTo(before);
    }

    @Test
    void corosyncStaysInTheRing() throws IOException {
        try (Cluster cluster = cluster("cold-corosync")) {
            LoopDisk disk = cluster.node(2).attachDisk();
            ExternalCommand.of("cp", "/usr/sbin/corosync", disk.root().toString())
                    .output();
            try (ColdDaemon daemon = ColdDaemon.start(cluster.node(2), disk, disk.root() + "/corosync")) {
                form(cluster);
                assertFirstStatusCallIsHarmless(cluster, daemon);
            }
        }
    }

    @Test
    void quorateStaysInTheRingAlsoThroughMembershipChangesAndAReload() throws IOException {
        try (Cluster cluster = cluster("cold-quorate")) {
            ClusterNode sick = cluster.node(2);
            LoopDisk disk = sick.attachDisk();
            ExternalCommand.of(
                            "dpkg-deb",
                            "-x",
                            MachinePool.debianPackage().toString(),
                            disk.root().toString())
                    .output();
            // Only the package's own directory is on the disk, so that the tools can start while that hangs.
            Path empty = sick.directory().resolve("root");
            Files.createDirectories(empty.resolve("usr/lib/quorate"));
            String program = JavaCommand.SOURCES + "/packaging/mounted " + empty + " sh -c 'mount --bind " + disk.root()
                    + "$0 $0 && exec $0/quorate daemon \"$@\"' /usr/lib/quorate";
            try (ColdDaemon daemon = ColdDaemon.start(sick, disk, program)) {
                form(cluster);
                RealTimeThreads before = daemon.threads();
                note("resident: " + Math.round(new ProcessUsage(daemon.process.pid()).residentMebibytes()) + " MiB");
                assertFirstStatusCallIsHarmless(cluster, daemon);
                for (String tool : List.of("cfgtool -n", "quorumtool -s", "cmapctl", "cmapctl -m stats", "cpgtool")) {
                    assertThat(daemon.tool("timeout 5 corosync-" + tool).exit())
                            .as(tool)
                            .isZero();
                }

                assertThat(cluster.node(1).run("corosync-cfgtool", "-R").exit()).isZero();
                cluster.node(3).shutDown();
                awaitMembers(cluster, 2);
                cluster.node(3).start();
                awaitMembers(cluster, 3);
                cluster.node(3).kill();
                awaitMembers(cluster, 2);

                disk.heal();
                Path log = sick.directory().resolve("corosync.log");
                Deadline.in(LIMIT)
                        .await(
                                "the reload and the report of the stall",
                                () -> Stream.of("delayed reload has ended", "hangs or is very slow", "responds again")
                                        .allMatch(ExternalCommand.of("cat", log.toString())
                                                .output()::contains));

                // Node 3 has no tmpfs for its pid file, so it returns with its reservation, as after a power loss.
                disk.hang(Duration.ofMinutes(3));
                cluster.node(3).start();
                awaitMembers(cluster, 3);
                daemon.threads().assertNoReadsSince(before);
            }
        }
    }

    /** Waits for the ring of node 1, which must keep its quorum meanwhile. */
    private static void awaitMembers(Cluster cluster, int count) {
        Deadline.in(LIMIT)
                .await(
                        count + " members",
                        () -> {
                            String status = cluster.node(1)
                                    .run("corosync-quorumtool", "-s")
                                    .stdout()
                                    .replace(" ", "");
                            assertThat(status).doesNotContain("Quorate:No");
                            return status.contains("Nodes:" + count);
                        },
                        cluster::describe);
    }
}
