package org.quorate.diagnosis.check.dev;

import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.CertificateFacts;
import org.quorate.diagnosis.fact.CertificateStoreFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Builds the facts of two nodes with a working QDevice, or of a qnetd machine, into which a test injects faults. */
final class FakeQdeviceCluster {
    static final String HOST = "10.77.0.9";
    static final long YEAR_MS = 365 * 86_400_000L;

    final FakeClusterFacts facts;

    FakeQdeviceCluster() {
        this(2);
    }

    FakeQdeviceCluster(int nodes) {
        facts = new FakeClusterFacts(nodes);
        key("model", "net").key("votes", "1").key("net.host", HOST);
        facts.all("/ring/votes/of_device", 1)
                .all("/ring/votes/expected", nodes + 1)
                .all("/ring/votes/total", nodes + 1)
                .all("/ring/votes/flags", List.of("quorate", "device_registered", "device_alive", "device_cast_vote"));
        servers(connected(HOST));
        for (int node = 1; node <= nodes; node++) {
            unit(node, "active", "success", true);
        }
    }

    /** Returns a machine that is only a qnetd, and serves the cluster "ward". */
    static FakeClusterFacts qnetdMachine() {
        QnetdFacts qnetd = new QnetdFacts(
                QdeviceFacts.Daemon.ANSWERS,
                "*",
                5403,
                probe(QnetdProbeResult.Outcome.ANSWERED),
                store("Qnetd Server"),
                "",
                "coroqnetd",
                1,
                List.of(new QnetdFacts.Cluster("ward", List.of(1L, 2L), List.of(), false, true)),
                List.of(),
                List.of());
        return new FakeClusterFacts(1)
                .set(1, "/conf", null)
                .set(1, "/ring", null)
                .set(1, "/tree", null)
                .set(1, "/programs", List.of())
                .set(1, "/units", List.of(unit(QnetdFacts.UNIT, "active", "success", true)))
                .set(1, "/qnetd", qnetd);
    }

    static CertificateFacts certificate(String name, boolean trusted) {
        return new CertificateFacts(
                List.of(name), FakeClusterFacts.NOW - YEAR_MS, FakeClusterFacts.NOW + YEAR_MS, trusted);
    }

    private static CertificateStoreFacts store(String name) {
        return new CertificateStoreFacts(
                name.equals("ward") ? "/etc/corosync/qdevice/net/nssdb" : "/etc/corosync/qnetd/nssdb",
                true,
                "",
                certificate("QNet CA", true),
                certificate(name, true),
                true);
    }

    static QnetdConnectionFacts connected(String host) {
        return new QnetdConnectionFacts(
                host,
                5403,
                host,
                new QnetdConnectionFacts.Session(
                        host + ":5403", "Fifty-Fifty split", "Node with lowest node ID", true, 0),
                null,
                store("ward"),
                List.of());
    }

    static QnetdProbeResult probe(QnetdProbeResult.Outcome outcome) {
        boolean answers = outcome == QnetdProbeResult.Outcome.ANSWERED;
        return new QnetdProbeResult(
                outcome,
                "the detail",
                "10.77.0.1",
                answers ? "Supported" : "",
                answers,
                answers ? certificate("Qnetd Server", true) : null);
    }

    static SystemdUnitFacts unit(String name, String state, String result, boolean enabled) {
        return new SystemdUnitFacts(name, state, 60_000, result, 0, enabled, false, false, "");
    }

    FakeQdeviceCluster key(String name, String value) {
        facts.confAll("quorum.device." + name, value).all("/tree/settings/values/quorum.device." + name, value);
        return this;
    }

    FakeQdeviceCluster servers(QnetdConnectionFacts... servers) {
        facts.all(
                "/device",
                new QdeviceFacts(HOST, 5403, "", 0, QdeviceFacts.Daemon.ANSWERS, false, false, List.of(servers)));
        return this;
    }

    /** Disconnects nodes from one server, whose test connection ends in this way. */
    FakeQdeviceCluster cut(int server, QnetdProbeResult.Outcome outcome, long... nodes) {
        for (long node : nodes) {
            facts.set(node, "/device/servers/" + server + "/session/connected", false)
                    .set(node, "/device/servers/" + server + "/probe", probe(outcome));
            if (server == 0) {
                facts.set(node, "/ring/votes/flags", List.of("quorate", "device_registered", "device_alive"));
            }
        }
        return this;
    }

    /** Sets the state of a node's unit, and replaces its other units by a running corosync. */
    FakeQdeviceCluster unit(long node, String state, String result, boolean enabled) {
        facts.set(
                node,
                "/units",
                List.of(
                        unit(SystemdUnitFacts.FILES, "active", "success", true),
                        unit(SystemdUnitFacts.ENGINE, "active", "success", true),
                        unit(SystemdUnitFacts.DEVICE, state, result, enabled)));
        return this;
    }

    /** Sets what a node's QDevice has said: a published problem, or without a code a line of the journal. */
    FakeQdeviceCluster says(long node, String code, String text) {
        Map<String, Object> details = code.isEmpty()
                ? Map.of("errors", List.of(text))
                : Map.of("problem", Map.of("code", code, "text", text));
        facts.set(node, "/services", Map.of("units", Map.of(SystemdUnitFacts.DEVICE, details)));
        return this;
    }
}
