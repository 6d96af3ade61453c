package org.quorate.system;

import java.util.Map;
import java.util.SequencedCollection;
import java.util.TreeMap;

/**
 * What the corosync.conf of a test ring says. Timeouts are short by default so that tests are; {@link #defaults} leaves
 * them to the programs.
 *
 * @param transport   {@code knet}, {@code udpu} or {@code udp}
 * @param ipv6        whether nodes are listed with their IPv6 addresses
 * @param links       links a node, each its own bridge
 * @param totem       keys of the totem section
 * @param interfaces  keys of the totem.interface section of a link
 * @param debug       debug lines in the log
 * @param recorded    whether nodes of ours keep a flight recording, as they do unless told otherwise
 * @param quorum      keys of the quorum section
 * @param votes       of nodes that have other than one
 * @param deviceTimeoutMs of a quorum device that {@link Cluster#startQnetd} serves; 0 for no device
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

    /** Every timeout as the programs choose it, no crypto. */
    public static RingSettings defaults() {
        return new RingSettings(
                "knet", false, 1, Map.of(), Map.of(), Boolean.getBoolean("interop.debug"), true, Map.of(), Map.of(), 0);
    }

    /** Token timeout 1 s whatever the number of nodes, no crypto. A busy machine can lose that token, so the test must allow more rings. */
    public static RingSettings quick() {
        return defaults().with("token", "1000").with("token_coefficient", "0");
    }

    /** For a ring that loses a node and must not change otherwise: a token timeout of 3 s, as in production. No crypto. */
    public static RingSettings patient() {
        return quick().with("token", "3000").withHeartbeats(250, 1500);
    }

    /** For a ring that must not change: a busy machine does not reach these timeouts, and links still come up at once. No crypto. */
    public static RingSettings steady() {
        return quick().with("token", "10000").withHeartbeats(100, 10_000);
    }

    public RingSettings withTransport(String name) {
        return new RingSettings(name, ipv6, links, totem, interfaces, debug, recorded, quorum, votes, deviceTimeoutMs);
    }

    /** Both kinds look for IPv4 addresses only with the transport udp unless told otherwise. */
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

    /** A failing link is noticed as soon as this says, whatever the token timeout; for the links that there are so far. In ms. */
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
     * With the device that {@link Cluster#startQnetd} serves, as {@code pvecm qdevice setup} writes it, but without TLS.
     *
     * @param timeoutMs {@code quorum.device.timeout}; the original's default is 10000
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

    /** The file for one node; its private files lie in {@code directory}. */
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
                    .append(Qnetd.ADDRESS)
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
                        .append(ipv6 ? Namespace.ipv6Address(node, link) : Namespace.address(node, link));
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
