package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Any mix of corosync's and Quorate's QDevices, qnetd servers and daemons gives the same votes as a cluster without
 * Quorate. TLS and client certificates are required throughout.
 */
class QdeviceInteropTest extends InteropTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @BeforeAll
    static void theOriginalsAreInstalled() {
        requireProgram("corosync-qdevice");
        requireProgram("corosync-qnetd");
    }

    @Test
    void theCertificateToolsSayAndMakeTheSame() {
        assertThat(QdeviceCertificateFixture.by(QUORATE).transcript())
                .isEqualTo(QdeviceCertificateFixture.by(REAL).transcript());
    }

    /** Each qnetd has QDevices of both implementations, so this covers all four pairings. */
    @ParameterizedTest
    @CsvSource({"ffsplit, QUORATE, rqqr, qqrr", "ffsplit, REAL, qr, rq"})
    void mixed(String algorithm, NodeImplementation server, String engines, String devices) throws IOException {
        try (QdeviceScenario qdeviceScenario = new QdeviceScenario(algorithm, server, engines, devices, "")) {
            qdeviceScenario.play();
        }
    }

    /** The first four cases are the reference, because they contain nothing of Quorate. */
    @ParameterizedTest
    @Tag("soak")
    @CsvSource({
        "ffsplit, REAL, rr, rr",
        "ffsplit, REAL, rrrr, rrrr",
        "lms, REAL, rrrr, rrrr",
        "2nodelms, REAL, rr, rr",
        "ffsplit, QUORATE, qr, qq",
        "ffsplit, QUORATE, qr, rr",
        "ffsplit, REAL, rqqr, qqqq",
        "lms, QUORATE, rqqr, qrqr",
        "lms, REAL, rqqr, qrqr",
        "2nodelms, QUORATE, qr, rq",
        "2nodelms, REAL, qr, qq"
    })
    void every(String algorithm, NodeImplementation server, String engines, String devices) throws IOException {
        mixed(algorithm, server, engines, devices);
    }

    @Test
    @Tag("soak")
    void aSecondServerTakesOverAndHeuristicsDecide(@TempDir Path work) throws IOException {
        int machine = QnetdTestProcess.MACHINE + 1;
        Files.createFile(work.resolve("2"));
        try (QdeviceScenario qdeviceScenario = new QdeviceScenario(
                "ffsplit",
                QUORATE,
                "qr",
                "qq",
                "net {\nsecond_host: " + TestNetworkNamespace.address(machine, 0)
                        + "\n}\nheuristics {\nmode: on\nexec_well: /usr/bin/test -e " + work + "/NODE\n}\n")) {
            qdeviceScenario.cluster.startQnetd(
                    REAL, machine, "-s req -S nss_db_dir=" + qdeviceScenario.certificates.server());
            qdeviceScenario.awaitVotes("formed", 3, 3);
            qdeviceScenario.server.end();
            Deadline.in(LIMIT)
                    .await(
                            "both to depend on the second",
                            () -> qdeviceScenario.devices.stream()
                                    .allMatch(device -> device.status(REAL).matches("(?s).*split:\tNo.*split:\tYes.*")),
                            qdeviceScenario::logs);
            qdeviceScenario.cluster.faults().partition(List.of(List.of(1), List.of(2)));
            qdeviceScenario.awaitVotes("split", 1, 2);
        }
    }

    private static final class QdeviceScenario implements AutoCloseable {
        final Cluster cluster;
        final QdeviceCertificateFixture certificates;
        final List<QdeviceTestProcess> devices = new ArrayList<>();
        QnetdTestProcess server;
        private final String algorithm;
        private final NodeImplementation serverKind;
        private final int nodes;
        private final int votes;

        /** The daemons and the QDevices are given as one letter per node: q for Quorate's, r for corosync's. */
        QdeviceScenario(
                String algorithm, NodeImplementation serverKind, String engines, String deviceKinds, String more)
                throws IOException {
            this.algorithm = algorithm;
            this.serverKind = serverKind;
            nodes = engines.length();
            votes = algorithm.equals("lms") ? nodes - 1 : 1;
            certificates = QdeviceCertificateFixture.by(serverKind == REAL ? QUORATE : REAL);
            cluster = Cluster.of(
                    "pairing",
                    RingSettings.quick().withQuorumDevice(2500),
                    engines.chars().mapToObj(QdeviceScenario::kind).toArray(NodeImplementation[]::new));
            for (ClusterNode node : cluster.nodes()) {
                Files.writeString(
                        node.config(),
                        Files.readString(node.config())
                                .replace("tls: off", "tls: required")
                                .replace("ffsplit", algorithm)
                                .replace(
                                        "votes: 1\n",
                                        "votes: " + votes + '\n' + more.replace("NODE", Integer.toString(node.id()))));
            }
            ExternalCommand.of("ln", "-sfn", "nssdb", certificates.node() + "2").output();
            server = startServer();
            cluster.form();
            for (int id = 1; id <= nodes; id++) {
                devices.add(cluster.startQdevice(
                        kind(deviceKinds.charAt(id - 1)), id, "-S net_nss_db_dir=" + certificates.node()));
                // The first of Quorate's QDevices converts the NSS database, which all of them share here.
                Deadline.in(LIMIT).await("a vote", devices.getLast()::votes, this::logs);
            }
        }

        private static NodeImplementation kind(int letter) {
            return letter == 'q' ? QUORATE : REAL;
        }

        private QnetdTestProcess startServer() {
            return cluster.startQnetd(
                    serverKind, QnetdTestProcess.MACHINE, "-s req -S nss_db_dir=" + certificates.server());
        }

        void play() {
            int half = nodes / 2;
            awaitVotes("formed", each(_ -> nodes + votes));
            assertThat(devices.getLast().status(QUORATE).replace("ID:\t\t" + nodes, "ID:\t\t1"))
                    .isEqualTo(devices.getFirst().status(REAL));
            server.end();
            awaitVotes("without the server", each(_ -> nodes + (algorithm.equals("2nodelms") ? votes : 0)));
            server = startServer();
            Deadline.in(LIMIT)
                    .await(
                            "all to connect",
                            () -> devices.stream()
                                    .allMatch(device -> device.status(REAL).contains("Connected")),
                            this::logs);
            awaitVotes("with it again", each(_ -> nodes + votes));
            cluster.faults()
                    .partition(List.of(
                            IntStream.rangeClosed(1, half).boxed().toList(),
                            IntStream.rangeClosed(half + 1, nodes).boxed().toList()));
            awaitVotes("split", each(id -> half + (id <= half ? votes : 0)));
            cluster.healAndAwaitRingOfAll(LIMIT);
            awaitVotes("healed", each(_ -> nodes + votes));
            devices.getFirst().kill();
            cluster.node(1).kill();
            awaitVotes("without node 1", each(id -> id == 1 ? 0 : nodes - 1 + votes));
        }

        private int[] each(IntUnaryOperator ofNode) {
            return IntStream.rangeClosed(1, nodes).map(ofNode).toArray();
        }

        /**
         * Waits until each node has the given total of votes and the quorum state that follows from it. A total of 0
         * skips a stopped node.
         */
        void awaitVotes(String when, int... totals) {
            Deadline.in(LIMIT)
                    .await(
                            when + ": " + Arrays.toString(totals),
                            () -> cluster.nodes().stream().allMatch(node -> {
                                int total = totals[node.id() - 1];
                                return total == 0
                                        || node.run("corosync-quorumtool", "-s")
                                                .stdout()
                                                .matches("(?s).*Quorate: +" + (2 * total > nodes + votes ? "Yes" : "No")
                                                        + ".*Total votes: +" + total + "\n.*");
                            }),
                            this::logs);
        }

        String logs() {
            return server.output()
                    + devices.stream().map(device -> "\n--\n" + device.log()).collect(Collectors.joining());
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
