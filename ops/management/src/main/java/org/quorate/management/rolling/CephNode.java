package org.quorate.management.rolling;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** Asks Ceph about the daemons of this node, which have names such as {@code osd.3} and {@code mon.a}. Each obstacle is a sentence. */
record CephNode(ManagedHost host) {
    private static final Path PROGRAM = Path.of("/usr/bin/ceph");
    private static final List<Path> ADMIN_KEYS =
            List.of(Path.of("/etc/ceph/ceph.client.admin.keyring"), Path.of("/etc/pve/priv/ceph.client.admin.keyring"));
    private static final Path SOCKETS = Path.of("/proc/net/unix");
    private static final Pattern ADMIN_SOCKET =
            Pattern.compile("(?m)/ceph-(osd\\.\\d{1,9}|(?:mon|mds)\\.\\w[\\w.-]*)\\.asok$");

    /** Without a monitor or a manager, the program would wait for minutes. */
    private static final int COMMAND_SECONDS = 20;

    private static final int TIMED_OUT = 124;

    /** A placement group in one of these states lacks a copy, or its report is not current. Misplaced data has all its copies. */
    private static final Pattern UNSAFE = Pattern.compile("degraded|undersized|recover|peering|stale");

    /**
     * What keeps Ceph from being healthy.
     *
     * @param absent the daemons of this node that are not back, and a missing manager
     * @param degraded what else keeps data from having all its copies
     */
    record Health(List<String> absent, List<String> degraded) {}

    /** Returns the OSDs, monitors and metadata servers that run here. */
    List<String> daemons() throws IOException {
        return ADMIN_SOCKET
                .matcher(host.files().text(SOCKETS))
                .results()
                .map(socket -> socket.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns whether this node has the program and the key with which to ask. */
    boolean canAsk() throws IOException {
        FileAccess files = host.files();
        return files.exists(PROGRAM) && (files.exists(ADMIN_KEYS.getFirst()) || files.exists(ADMIN_KEYS.getLast()));
    }

    /** Returns why these daemons must not stop together. */
    List<String> refusalsToStop(List<String> daemons) throws IOException {
        List<String> refusals = new ArrayList<>();
        for (String type : List.of("osd", "mon", "mds")) {
            refusalToStop(type, ids(daemons, type)).ifPresent(refusals::add);
        }
        return refusals;
    }

    private Optional<String> refusalToStop(String type, List<String> ids) throws IOException {
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        Subprocess.ProcessResult result = run(ids, type, "ok-to-stop");
        return result.status() == 0
                ? Optional.empty()
                : Optional.of("Ceph says that " + type + '.' + String.join(", " + type + '.', ids) + " must not stop: "
                        + complaint(result));
    }

    /** Returns the metadata servers that the monitors know and hear from, with or without a rank. */
    private List<String> metadataServers() throws IOException {
        JsonNode map = query("fs", "dump");
        return Stream.concat(
                        map.path("standbys").valueStream(),
                        map.path("filesystems")
                                .valueStream()
                                .flatMap(system ->
                                        system.path("mdsmap").path("info").valueStream()))
                .filter(server -> !server.has("laggy_since"))
                .map(server -> server.path("name").asText())
                .toList();
    }

    /** Returns what is missing until these daemons of this node are back, and all data has all its copies. {@code noout} does not count. */
    Health health(List<String> daemons) throws IOException {
        List<String> absent = new ArrayList<>();
        List<String> degraded = new ArrayList<>();
        if (daemons.isEmpty()) {
            return new Health(absent, degraded);
        }
        JsonNode status = query("status");
        List<String> running = daemons();
        List<String> quorum = NodeActivity.texts(status, "quorum_names");
        ids(daemons, "mon").stream()
                .filter(name -> !quorum.contains(name) || !running.contains("mon." + name))
                .forEach(name -> absent.add("Ceph's mon." + name + " is not in the monitors' quorum"));
        if (!ids(daemons, "mds").isEmpty()) {
            List<String> known = metadataServers();
            ids(daemons, "mds").stream()
                    .filter(name -> !known.contains(name) || !running.contains("mds." + name))
                    .forEach(name ->
                            absent.add("Ceph's mds." + name + " does not run, or has not reported to the monitors"));
            // A server that replays its journal serves no client yet, and is no standby for the next node's.
            if (status.path("health").path("checks").has("FS_DEGRADED")) {
                degraded.add("a file system of Ceph is degraded; see 'ceph fs status'");
            }
        }
        // Only an OSD holds data.
        if (ids(daemons, "osd").isEmpty()) {
            return new Health(absent, degraded);
        }
        // The placement groups report the loss of an OSD only some seconds later.
        for (JsonNode osd : osds().toList()) {
            boolean isOwn = daemons.contains(nameOf(osd));
            if (isAwaited(osd) || (isOwn && osd.path("in").asInt() == 1 && !running.contains(nameOf(osd)))) {
                (isOwn ? absent : degraded).add("Ceph's " + nameOf(osd) + " is down; start it, or mark it out");
            }
        }
        if (!status.path("mgrmap").path("available").asBoolean()) {
            absent.add("Ceph has no active manager, so the state of its data is unknown");
        }
        // The counts change every second, and each new reason is a write to /etc/pve.
        if (status.path("pgmap")
                .path("pgs_by_state")
                .valueStream()
                .map(group -> group.path("state_name").asText())
                .anyMatch(state -> !List.of(state.split("\\+")).contains("active")
                        || UNSAFE.matcher(state).find())) {
            degraded.add("Ceph has placement groups that are degraded or inactive; see 'ceph status'");
        }
        return new Health(absent, degraded);
    }

    private static boolean isAwaited(JsonNode osd) {
        return osd.path("up").asInt() == 0 && osd.path("in").asInt() == 1;
    }

    /** Returns those of the daemons that are OSDs without the flag {@code noout}. The operator's own flags must outlast the turn. */
    List<String> osdsWithoutNoout(List<String> daemons) throws IOException {
        return ids(daemons, "osd").isEmpty()
                ? List.of()
                : osds().filter(osd -> osd.path("state")
                                .valueStream()
                                .noneMatch(flag -> flag.asText().equals("noout")))
                        .map(CephNode::nameOf)
                        .filter(daemons::contains)
                        .toList();
    }

    /** Returns whether one of these OSDs is down, and the operator has neither marked it out nor removed it. */
    boolean awaitsAny(List<String> names) throws IOException {
        return osds().anyMatch(osd -> names.contains(nameOf(osd)) && isAwaited(osd));
    }

    /** Sets or clears {@code noout}, which keeps Ceph from copying the data of these OSDs elsewhere while they are down. */
    void setNoout(List<String> osds, boolean isSet) throws IOException {
        if (!osds.isEmpty()) {
            byte[] _ = output(osds, "osd", isSet ? "add-noout" : "rm-noout");
        }
    }

    private Stream<JsonNode> osds() throws IOException {
        return query("osd", "dump").path("osds").valueStream();
    }

    private static String nameOf(JsonNode osd) {
        return "osd." + osd.path("osd").asInt();
    }

    private static List<String> ids(List<String> daemons, String type) {
        return daemons.stream()
                .filter(daemon -> daemon.startsWith(type + '.'))
                .map(daemon -> daemon.substring(type.length() + 1))
                .toList();
    }

    private JsonNode query(String... command) throws IOException {
        return ApiJson.parse(output(List.of("--format", "json"), command));
    }

    private byte[] output(List<String> arguments, String... command) throws IOException {
        Subprocess.ProcessResult result = run(arguments, command);
        if (result.status() != 0) {
            throw new OperationException("'ceph " + String.join(" ", command) + "' has failed on node '" + host.name()
                    + "': " + complaint(result));
        }
        return result.output();
    }

    private Subprocess.ProcessResult run(List<String> arguments, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of("timeout", Integer.toString(COMMAND_SECONDS), PROGRAM.toString()));
        words.addAll(List.of(command));
        words.addAll(arguments);
        return host.programs().run(new byte[0], words);
    }

    private static String complaint(Subprocess.ProcessResult result) {
        return result.status() == TIMED_OUT
                ? "it has not answered within " + COMMAND_SECONDS + " s"
                : result.errors().strip().lines().reduce((_, last) -> last).orElse("exit status " + result.status());
    }
}
