package org.quorate.qdevice.server;

import org.quorate.qdevice.StatusLines;
import org.quorate.qdevice.wire.Heuristics;
import org.quorate.qdevice.wire.NodeInfo;
import org.quorate.qdevice.wire.TlsMode;

/** Formats the status that corosync-qnetd-tool prints (spec 80 §10.1). */
public final class ServerStatus {
    private ServerStatus() {}

    public static String summary(Server server, boolean verbose) {
        ServerSettings settings = server.settings;
        StatusLines lines = new StatusLines(verbose);
        lines.add("QNetd address:\t\t\t" + settings.address() + ':' + settings.port());
        lines.add("TLS:\t\t\t\t" + settings.tls()
                + (settings.tls() != TlsMode.UNSUPPORTED && settings.requiresCertificate()
                        ? " (client certificate required)"
                        : ""));
        lines.add("Connected clients:\t\t" + server.connections);
        lines.add("Connected clusters:\t\t" + server.clusters.size());
        lines.addIf(verbose && settings.maxClients() > 0, "Maximum allowed clients:\t" + settings.maxClients());
        lines.detail("Maximum send/receive size:\t" + settings.advanced().number("max_client_send_size") + '/'
                + settings.advanced().number("max_client_receive_size") + " bytes");
        return lines.toString();
    }

    /**
     * Lists the clusters and their clients.
     *
     * @param only the name of one cluster, or an empty string for all
     */
    public static String list(Server server, boolean verbose, String only) {
        StatusLines lines = new StatusLines(verbose);
        server.clusters.forEach((name, arbiter) -> {
            if (only.isEmpty() || only.equals(name)) {
                lines.add("Cluster \"" + StatusLines.printable(name) + "\":");
                lines.add(
                        "    Algorithm:\t\t" + arbiter.algorithm + (arbiter.keepsActive() ? " (KAP Tie-breaker)" : ""));
                lines.add("    Tie-breaker:\t" + arbiter.tieBreaker);
                arbiter.clients.values().forEach(client -> describe(client, lines));
            }
        });
        return lines.toString();
    }

    private static void describe(Client client, StatusLines lines) {
        Report report = client.report;
        lines.add("    Node ID " + Integer.toUnsignedString(client.nodeId) + ':');
        lines.add("        Client address:\t\t" + client.address);
        lines.detail("        HB interval:\t\t" + client.heartbeatMillis + "ms");
        client.configVersion.ifPresent(
                version -> lines.add("        Configuration version:\t" + Long.toUnsignedString(version)));
        lines.addIf(
                !report.configured().isEmpty(), "        Configured node list:\t" + NodeInfo.text(report.configured()));
        lines.detail("        Ring ID:\t\t" + report.ring());
        lines.addIf(
                !report.membership().isEmpty(), "        Membership node list:\t" + NodeInfo.text(report.membership()));
        lines.addIf(
                lines.isVerbose() || report.heuristics() != Heuristics.UNDEFINED,
                "        Heuristics:\t\t" + report.heuristics()
                        + (lines.isVerbose()
                                ? " (membership: " + client.membershipHeuristics + ", regular: "
                                        + client.regularHeuristics + ')'
                                : ""));
        lines.detail("        TLS active:\t\t" + client.tls);
        lines.addIf(
                client.lastVote != null,
                "        Vote:\t\t\t" + client.lastVote
                        + (client.lastDecision == null ? "" : " (" + client.lastDecision + ')'));
    }
}
