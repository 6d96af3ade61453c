package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.base.IpAddress;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.RingEngine;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.Peer;

/** What the joiner looks at before anything is changed. */
final class JoinChecks {
    /** Locks and certificates count on clocks; a time service keeps them far closer. */
    private static final long MAX_CLOCK_DIFFERENCE_MS = 30_000;
    /** Beside the backup of the tree. */
    private static final long ROOM_BYTES = 32 << 20;

    private static final int MIN_KEY_BYTES = 128;

    private JoinChecks() {}

    /** Spec 70 §1.4.1. */
    static void requireJoinable(Given given, Operator operator) throws IOException {
        List<String> errors = new ArrayList<>();
        if (Files.isRegularFile(ThisMachine.AUTHKEY)) {
            errors.add("authentication key '" + ThisMachine.AUTHKEY + "' already exists");
        }
        if (EtcPve.isInCluster()) {
            errors.add("cluster config '" + EtcPve.COROSYNC_CONF + "' already exists");
        }
        List<String> advice = new ArrayList<>(
                errors.isEmpty() ? List.of() : List.of("'pvecm leave' takes away what is left of a former cluster."));
        List<Path> guests = EtcPve.guests(EtcPve.NODES);
        if (!guests.isEmpty()) {
            errors.add("this host already contains virtual guests");
            advice.add("These files count as guests; with --force those of this node are taken into the cluster:");
            guests.forEach(file -> advice.add("  " + file));
        }
        if (RingEngine.isRunning()) {
            errors.add("corosync is already running, is this node already in a cluster?!");
        }
        errors.addAll(ThisMachine.addressErrors(given.addresses(), operator));
        if (errors.isEmpty()) {
            return;
        }
        operator.warn("detected the following error(s):\n* " + String.join("\n* ", errors) + '\n');
        if (!given.isOn("force")) {
            advice.forEach(operator::advise);
            throw new Refusal("Check if node may join a cluster failed!");
        }
        operator.warn("WARNING : detected error but forced to continue!\n");
    }

    /**
     * Adds this side's findings to those of {@link Reception#check}, and reports all.
     *
     * @return the members that are online
     */
    static List<String> complete(JsonNode plan, Peer peer, Operator operator) throws IOException {
        CheckTable table = new CheckTable();
        table.addAll(plan.path("checks"));
        long needed = ROOM_BYTES + 2 * Files.size(ThisMachine.STATE.resolve("config.db"));
        boolean hasRoom = Files.getFileStore(ThisMachine.STATE).getUsableSpace() >= needed;
        table.check(
                hasRoom,
                "disk",
                ThisMachine.STATE + (hasRoom ? " has room" : " is full"),
                "free " + (needed >> 20) + " MiB there");
        List<String> online = new ArrayList<>();
        Map<String, DatagramSocket> sockets = new TreeMap<>();
        try {
            for (var link : plan.path("links").properties()) {
                String host = link.getValue().path("address").asText();
                IpAddress address = ThisMachine.resolve(host).orElse(null);
                if (address == null || ThisMachine.interfaceWith(address).isEmpty()) {
                    table.fail(
                            link.getKey(),
                            "this machine does not have " + host,
                            "give it that address, or use 'pvecm delnode' and 'pvecm add'");
                } else {
                    sockets.put(
                            link.getKey(),
                            InboundProbe.bind(
                                    address, link.getValue().path("port").asInt()));
                }
            }
            for (JsonNode member : plan.path("members")) {
                String name = member.path("name").asText();
                member.path("addresses")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(host -> ThisMachine.resolve(host).isEmpty())
                        .forEach(host -> table.fail(
                                "address of " + name,
                                "'" + host + "' resolves to no address here",
                                "add it to /etc/hosts"));
                if (member.path("online").asBoolean()) {
                    online.add(name);
                    tryMember(name, plan.path("links"), sockets, peer, table);
                } else {
                    table.note(name, "is down, so its links are not tried", "");
                }
            }
        } finally {
            sockets.values().forEach(DatagramSocket::close);
        }
        table.report(operator);
        return online;
    }

    private static void tryMember(
            String name, JsonNode links, Map<String, DatagramSocket> sockets, Peer peer, CheckTable table)
            throws IOException {
        String word = Secrets.word();
        Map<String, String> request = new TreeMap<>(Map.of("member", name, "word", word));
        links.forEachEntry(
                (link, where) -> request.put(link, where.path("address").asText()));
        long before = System.currentTimeMillis();
        JsonNode sent;
        try {
            sent = peer.call("POST", "/quorate/join/probe", request);
        } catch (Refusal refusal) {
            table.note(name, "cannot be asked to send: " + refusal.getMessage(), "");
            return;
        }
        long theirs = sent.path("time_ms").asLong();
        long difference = Math.max(0, Math.max(before - theirs, theirs - System.currentTimeMillis()));
        table.check(
                difference <= MAX_CLOCK_DIFFERENCE_MS,
                "clock of " + name,
                "differs by " + Math.round(difference / 1000.0) + " s",
                "let both machines follow a time server: 'timedatectl set-ntp true'");
        for (var socket : sockets.entrySet()) {
            InboundProbe.judge(
                    socket.getValue(),
                    word,
                    sent.path(socket.getKey()),
                    socket.getKey().replace("link", "link ") + " from " + name,
                    table);
        }
    }

    /** The key of an admission, if it is whole. The original sends no checksum. */
    static byte[] key(JsonNode welcome) throws Refusal {
        byte[] key = ApiJson.asBytes(welcome.path("corosync_authkey"));
        if (welcome.has("authkey_sha256")
                ? !welcome.path("authkey_sha256").asText().equals(Secrets.sha256(key))
                : key.length < MIN_KEY_BYTES) {
            throw new Refusal("the cluster's key was damaged on its way: " + key.length
                    + " bytes came; try again, and look at " + ThisMachine.AUTHKEY + " there");
        }
        return key;
    }
}
