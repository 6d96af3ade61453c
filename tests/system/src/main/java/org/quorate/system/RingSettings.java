package org.quorate.system;

import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;

/**
 * The settings in the corosync.conf of a test ring. Most tests use short timeouts to run quickly; {@link #defaults}
 * keeps the default timeouts.
 *
 * @param transport {@code knet}, {@code udpu} or {@code udp}
 * @param ipv6 whether nodes are listed with their IPv6 addresses
 * @param links the number of links per node, each on its own bridge
 * @param totem the keys of the totem section
 * @param interfaces the keys of the totem.interface section of each link
 * @param debug whether debug lines are logged
 * @param recorded whether Quorate nodes keep a flight recording, as they do by default
 * @param quorum the keys of the quorum section
 * @param votes the votes of those nodes that do not have exactly one
 * @param deviceTimeoutMs the timeout of a QDevice that {@link Cluster#startQnetd} serves, or 0 for no QDevice
 */
public record RingSettings(
        String transport,
        boolean ipv6,
        int links,
        Map<String, String> totem,
        Map<Integer, Map<String, String>> interfaces,
        boolean debug,
        boolean recorded,
        Map<String, String> quorum,
        Map<Integer, Integer> votes,
        int deviceTimeoutMs) {

    /** Returns settings with default timeouts and no crypto. */
    public static RingSettings defaults() {
        return new RingSettings(
                "knet", false, 1, Map.of(), Map.of(), Boolean.getBoolean("interop.debug"), true, Map.of(), Map.of(), 0);
    }

    /**
     * Returns settings with a token timeout of 1 s for any number of nodes, and no crypto. A busy machine can miss that
     * timeout, so the test must tolerate extra membership changes.
     */
    public static RingSettings quick() {
        return defaults().with("token", "1000").with("token_coefficient", "0");
    }

    /**
     * Returns settings for a ring that loses a node and must not change otherwise: a token timeout of 3 s, as in
     * production, and no crypto.
     */
    public static RingSettings patient() {
        return quick().with("token", "3000").withHeartbeats(250, 1500);
    }

    /**
     * Returns settings for a ring that must not change, without crypto. A busy machine does not reach these timeouts,
     * and links still come up at once.
     */
    public static RingSettings steady() {
        return quick().with("token", "10000").withHeartbeats(100, 10_000);
    }

    public RingSettings withTransport(String name) {
        return new RingSettings(name, ipv6, links, totem, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    /**
     * Lists the nodes with IPv6 addresses. This also sets {@code ip_version}, because with the transport udp both
     * implementations default to IPv4 only.
     */
    public RingSettings withIpv6() {
        return new RingSettings(
                        transport, true, links, totem, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs)
                .with("ip_version", "ipv6");
    }

    public RingSettings withLinks(int number) {
        return new RingSettings(
                transport, ipv6, number, totem, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    public RingSettings with(String key, String value) {
        Map<String, String> keys = new TreeMap<>(totem);
        keys.put(key, value);
        return new RingSettings(
                transport, ipv6, links, keys, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    public RingSettings withCrypto(String model, String cipher, String hash) {
        return with("crypto_model", model).with("crypto_cipher", cipher).with("crypto_hash", hash);
    }

    public RingSettings withoutCrypto() {
        Map<String, String> keys = new TreeMap<>(totem);
        keys.keySet().removeIf(key -> key.startsWith("crypto_"));
        return new RingSettings(
                transport, ipv6, links, keys, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    public RingSettings withInterface(int link, String key, String value) {
        Map<Integer, Map<String, String>> all = new TreeMap<>(interfaces);
        Map<String, String> keys = new TreeMap<>(all.getOrDefault(link, Map.of()));
        keys.put(key, value);
        all.put(link, keys);
        return new RingSettings(transport, ipv6, links, totem, all, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    /**
     * Sets knet's ping interval and timeout, in ms, for the links configured so far. A link failure is then detected
     * independently of the token timeout.
     */
    public RingSettings withHeartbeats(int interval, int timeout) {
        RingSettings all = this;
        for (int link = 0; link < links; link++) {
            all = all.withInterface(link, "knet_ping_interval", Integer.toString(interval))
                    .withInterface(link, "knet_ping_timeout", Integer.toString(timeout));
        }
        return all;
    }

    public RingSettings withQuorum(String key, String value) {
        Map<String, String> keys = new TreeMap<>(quorum);
        keys.put(key, value);
        return new RingSettings(
                transport, ipv6, links, totem, interfaces, debug, recorded, keys, votes, deviceTimeoutMs);
    }

    public RingSettings withVotes(Map<Integer, Integer> some) {
        return new RingSettings(
                transport, ipv6, links, totem, interfaces, debug, recorded, quorum, Map.copyOf(some), deviceTimeoutMs);
    }

    /**
     * Adds the QDevice that {@link Cluster#startQnetd} serves, as {@code pvecm qdevice setup} configures it but without
     * TLS.
     *
     * @param timeoutMs {@code quorum.device.timeout}; corosync-qdevice's default is 10000
     */
    public RingSettings withQuorumDevice(int timeoutMs) {
        return new RingSettings(transport, ipv6, links, totem, interfaces, debug, recorded, quorum, votes, timeoutMs);
    }

    public RingSettings withDebug() {
        return new RingSettings(
                transport, ipv6, links, totem, interfaces, true, recorded, quorum, votes, deviceTimeoutMs);
    }

    public RingSettings withoutRecording() {
        return new RingSettings(
                transport, ipv6, links, totem, interfaces, debug, false, quorum, votes, deviceTimeoutMs);
    }

    /** Returns the corosync.conf of one node, whose private files lie in {@code directory}. */
    String text(SequencedCollection<Integer> nodes, String directory) {
        StringBuilder text = new StringBuilder("totem {\n    version: 2\n    cluster_name: interop\n    transport: ")
                .append(transport)
                .append('\n');
        text.append("    keyfile: ").append(directory).append("/authkey\n");
        appendKeys(text, totem);
        interfaces.forEach((link, keys) -> {
            text.append("    interface {\n    linknumber: ").append(link).append('\n');
            appendKeys(text, keys);
            text.append("    }\n");
        });
        text.append("}\nsystem {\n    sched_rr: no\n    move_to_root_cgroup: no\n    state_dir: ")
                .append(directory)
                .append("/state\n}\nquorum {\n    provider: corosync_votequorum\n");
        appendKeys(text, quorum);
        if (deviceTimeoutMs > 0) {
            text.append("    device {\n    model: net\n    votes: 1\n    timeout: ")
                    .append(deviceTimeoutMs)
                    .append("\n    net {\n        tls: off\n        algorithm: ffsplit\n        host: ")
                    .append(QnetdTestProcess.ADDRESS)
                    .append("\n    }\n    }\n");
        }
        text.append(
                        "}\nlogging {\n    to_stderr: no\n    to_syslog: no\n    to_logfile: yes\n    timestamp: hires\n    logfile: ")
                .append(directory)
                .append("/corosync.log\n    debug: ")
                .append(debug ? "on" : "off")
                .append("\n}\nnodelist {\n");
        for (int node : nodes) {
            text.append("    node {\n        nodeid: ")
                    .append(node)
                    .append("\n        name: node")
                    .append(node);
            for (int link = 0; link < links; link++) {
                text.append("\n        ring")
                        .append(link)
                        .append("_addr: ")
                        .append(
                                ipv6
                                        ? TestNetworkNamespace.ipv6Address(node, link)
                                        : TestNetworkNamespace.address(node, link));
            }
            text.append("\n    }\n");
        }
        text.append("}\n");
        if (!recorded) {
            text.append("quorate {\n    recording: off\n}\n");
        }
        return text.toString();
    }

    private static void appendKeys(StringBuilder text, Map<String, String> keys) {
        keys.forEach((key, value) ->
                text.append("    ").append(key).append(": ").append(value).append('\n'));
    }
}
