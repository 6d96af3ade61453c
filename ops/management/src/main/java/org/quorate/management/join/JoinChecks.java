package org.quorate.management.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.base.IpAddress;
import org.quorate.host.ApiSettings;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.DlmLockspaces;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.NetworkAccess;
import org.quorate.management.spi.PeerApi;

/** The checks that a joining node runs before anything is changed. */
final class JoinChecks {
    /**
     * The largest tolerated clock difference. Locks and certificates depend on the clocks, and NTP keeps them far
     * closer than this.
     */
    private static final long MAX_CLOCK_DIFFERENCE_MS = 30_000;
    /** The free disk space that a join needs in addition to the backup of the database. */
    private static final long ROOM_BYTES = 32 << 20;

    private static final int MIN_KEY_BYTES = 128;

    private static final Set<String> RUNNING_STATES =
            Set.of("active", "activating", "deactivating", "reloading", "refreshing");

    private final ManagedHost managedHost;
    private final FileAccess files;

    JoinChecks(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Runs the local preconditions of a join (spec 70 §1.4.1). */
    void requireJoinable(ValidatedParameters parameters, OperatorConsole operator) throws IOException {
        // The node's certificate depends on these settings, and is issued when the join can no longer be rolled back.
        ApiSettings _ = managedHost.apiSettings();
        new HaPreconditions(managedHost).requireNoLocalServices();
        DlmLockspaces.requireNone(managedHost);
        List<String> errors = new ArrayList<>();
        if (files.isFile(StandardPaths.AUTHKEY)) {
            errors.add("authentication key '" + StandardPaths.AUTHKEY + "' already exists");
        }
        if (managedHost.etcPve().isInCluster()) {
            errors.add("cluster config '" + EtcPve.COROSYNC_CONF + "' already exists");
        }
        List<String> advice = new ArrayList<>(
                errors.isEmpty()
                        ? List.of()
                        : List.of("Run 'pvecm leave' to remove what is left of a previous cluster."));
        List<Path> guests = managedHost.etcPve().guests(EtcPve.NODES);
        if (!guests.isEmpty()) {
            errors.add("this host already contains virtual guests");
            advice.add("These files count as guests; with --force, this node's guests are imported into the cluster:");
            guests.forEach(file -> advice.add("  " + file));
        }
        if (managedHost.ring().isRunning()) {
            errors.add("corosync is already running, is this node already in a cluster?!");
        }
        errors.addAll(managedHost.addressErrors(parameters.addresses(), operator));
        if (errors.isEmpty()) {
            return;
        }
        operator.warn("detected the following error(s):\n* " + String.join("\n* ", errors) + '\n');
        if (!parameters.isOn("force")) {
            advice.forEach(operator::advise);
            throw new OperationException("Check if node may join a cluster failed!");
        }
        operator.warn("WARNING : detected error but forced to continue!\n");
    }

    /**
     * Adds the findings of the joining node to those of {@link JoinServer#check}, and reports them all.
     *
     * @return the members that are online
     */
    List<String> complete(
            JsonNode plan, PeerApi peer, ValidatedParameters parameters, boolean replaces, OperatorConsole operator)
            throws IOException {
        JoinCheckReport table = new JoinCheckReport();
        table.addAll(plan.path("checks"));
        long needed = ROOM_BYTES
                + 2
                        * files.status(StandardPaths.PMXCFS_STATE.resolve("config.db"))
                                .sizeBytes();
        boolean hasRoom = files.usableBytes(StandardPaths.PMXCFS_STATE) >= needed;
        table.check(
                hasRoom,
                "disk",
                StandardPaths.PMXCFS_STATE + (hasRoom ? " has enough free space" : " is full"),
                "free " + (needed >> 20) + " MiB there");
        for (JsonNode unit : plan.path("ha_units")) {
            checkManagedUnit(unit.asText(), table);
        }
        // A replacement takes its addresses from the node list, so it has no options to swap.
        if (!replaces) {
            new CrossedLinks(managedHost).check(plan, parameters.isOn("force"), table);
        }
        List<String> online = new ArrayList<>();
        Map<String, NetworkAccess.UdpSocket> sockets = new TreeMap<>();
        try {
            for (var link : plan.path("links").properties()) {
                String host = link.getValue().path("address").asText();
                IpAddress address = managedHost.resolve(host).orElse(null);
                if (address == null || managedHost.interfaceWith(address).isEmpty()) {
                    table.fail(
                            link.getKey(),
                            "this machine does not have the address " + host,
                            "give it that address, or use 'pvecm delnode' and 'pvecm add'");
                } else {
                    sockets.put(
                            link.getKey(),
                            new InboundLinkProbe(managedHost)
                                    .bind(address, link.getValue().path("port").asInt()));
                }
            }
            for (JsonNode member : plan.path("members")) {
                String name = member.path("name").asText();
                member.path("addresses")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(host -> managedHost.resolve(host).isEmpty())
                        .forEach(host -> table.fail(
                                "address of " + name,
                                "'" + host + "' does not resolve to an address on this node",
                                "add it to /etc/hosts"));
                if (member.path("online").asBoolean()) {
                    online.add(name);
                    tryMember(name, plan.path("links"), sockets, peer, table);
                } else {
                    table.note(name, "is offline, so its links were not tested", "");
                }
            }
        } finally {
            sockets.values().forEach(NetworkAccess.UdpSocket::close);
        }
        table.report(operator);
        return online;
    }

    /** An enabled unit gets only a note, because the HA manager blocks its starts as soon as the node has joined. */
    private void checkManagedUnit(String unit, JoinCheckReport table) throws IOException {
        String remedy = "run 'systemctl disable --now " + unit + "' on this node";
        if (RUNNING_STATES.contains(askSystemd("is-active", unit))) {
            table.fail("HA services", unit + " runs on this node, but the cluster manages it", remedy);
        } else if (askSystemd("is-enabled", unit).equals("enabled")) {
            table.note("HA services", unit + " is enabled on this node, but the cluster manages it", remedy);
        }
    }

    /** The exit status would count a starting unit as inactive, and a static one as enabled. */
    private String askSystemd(String question, String unit) throws IOException {
        byte[] state = managedHost
                .programs()
                .run(new byte[0], List.of("systemctl", question, "--", unit))
                .output();
        return new String(state, UTF_8).strip();
    }

    private void tryMember(
            String name,
            JsonNode links,
            Map<String, NetworkAccess.UdpSocket> sockets,
            PeerApi peer,
            JoinCheckReport table)
            throws IOException {
        String word = Secrets.randomToken(managedHost.random());
        Map<String, String> request = new TreeMap<>(Map.of("member", name, "word", word));
        links.forEachEntry(
                (link, where) -> request.put(link, where.path("address").asText()));
        long before = managedHost.time().millis();
        JsonNode sent;
        try {
            sent = peer.call("POST", "/quorate/join/probe", request);
        } catch (OperationException exception) {
            table.note(name, "cannot be asked to send test packets: " + exception.getMessage(), "");
            return;
        }
        long theirs = sent.path("time_ms").asLong();
        long difference = Math.max(
                0, Math.max(before - theirs, theirs - managedHost.time().millis()));
        table.check(
                difference <= MAX_CLOCK_DIFFERENCE_MS,
                "clock of " + name,
                "differs by " + Math.round(difference / 1000.0) + " s",
                "synchronize both machines with NTP: 'timedatectl set-ntp true'");
        for (var socket : sockets.entrySet()) {
            new InboundLinkProbe(managedHost)
                    .judge(
                            socket.getValue(),
                            word,
                            sent.path(socket.getKey()),
                            socket.getKey().replace("link", "link ") + " from " + name,
                            table);
        }
    }

    /**
     * Returns the authkey from the cluster's answer, after verifying that it is intact. Proxmox's pvecm sends no
     * checksum, so only the length is checked then.
     */
    static byte[] key(JsonNode welcome) throws OperationException {
        byte[] key = ApiJson.asBytes(welcome.path("corosync_authkey"));
        if (welcome.has("authkey_sha256")
                ? !welcome.path("authkey_sha256").asText().equals(Secrets.sha256(key))
                : key.length < MIN_KEY_BYTES) {
            throw new OperationException("the cluster's authkey was damaged in transit: " + key.length
                    + " bytes arrived; try again, and check " + StandardPaths.AUTHKEY + " on the cluster node");
        }
        return key;
    }
}
