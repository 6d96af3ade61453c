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

    /**
     * Returns why the node's turn must not begin.
     *
     * @param stops whether its daemons will stop for certain
     */
    List<String> obstacles(boolean stops) throws IOException {
        List<String> daemons = daemons();
        if (daemons.isEmpty() || !canAsk()) {
            return List.of();
        }
        JsonNode status = query("status");
        List<String> obstacles = new ArrayList<>(unrecovered(status, daemons));
        if (stops && obstacles.isEmpty()) {
            for (String type : List.of("osd", "mon")) {
                refusalToStop(type, ids(daemons, type)).ifPresent(obstacles::add);
            }
            if (isOnlyMetadataServer(status.path("fsmap"), ids(daemons, "mds"))) {
                obstacles.add("Ceph has no standby on another node for the metadata server, so CephFS would stall");
            }
        }
        return obstacles;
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

    /** The map names the servers that have a rank, and only counts the plain standbys. */
    private static boolean isOnlyMetadataServer(JsonNode map, List<String> own) {
        List<JsonNode> ranked = map.path("by_rank").valueStream().toList();
        List<JsonNode> here = ranked.stream()
                .filter(server -> own.contains(server.path("name").asText()))
                .toList();
        long standbysElsewhere = map.path("up:standby").asInt()
                - (own.size() - here.size())
                + ranked.stream()
                        .filter(server -> !here.contains(server) && isFollower(server))
                        .count();
        return here.stream().filter(server -> !isFollower(server)).count() > Math.max(0, standbysElsewhere);
    }

    private static boolean isFollower(JsonNode server) {
        return server.path("status").asText().equals("up:standby-replay");
    }

    /** Returns what is missing until these daemons are back, and all data has all its copies. {@code noout} does not count. */
    List<String> unrecovered(List<String> daemons) throws IOException {
        return daemons.isEmpty() ? List.of() : unrecovered(query("status"), daemons);
    }

    private List<String> unrecovered(JsonNode status, List<String> daemons) throws IOException {
        List<String> missing = new ArrayList<>();
        List<String> running = daemons();
        daemons.stream()
                .filter(daemon -> !running.contains(daemon))
                .forEach(daemon -> missing.add("Ceph's " + daemon + " does not run"));
        List<String> quorum =
                status.path("quorum_names").valueStream().map(JsonNode::asText).toList();
        ids(daemons, "mon").stream()
                .filter(name -> !quorum.contains(name))
                .forEach(name -> missing.add("Ceph's mon." + name + " is not in the monitors' quorum"));
        // A monitor holds no data.
        if (ids(daemons, "osd").isEmpty()) {
            return missing;
        }
        // The placement groups report the loss of an OSD only some seconds later.
        osds().filter(osd ->
                        osd.path("up").asInt() == 0 && (osd.path("in").asInt() == 1 || running.contains(nameOf(osd))))
                .forEach(osd -> missing.add("Ceph's " + nameOf(osd) + " is down"));
        if (!status.path("mgrmap").path("available").asBoolean()) {
            missing.add("Ceph has no active manager, so the state of its data is unknown");
        }
        // The counts change every second, and each new reason is a write to /etc/pve.
        if (status.path("pgmap")
                .path("pgs_by_state")
                .valueStream()
                .map(group -> group.path("state_name").asText())
                .anyMatch(state -> !List.of(state.split("\\+")).contains("active")
                        || UNSAFE.matcher(state).find())) {
            missing.add("Ceph has placement groups that are degraded or inactive; see 'ceph status'");
        }
        return missing;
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

    /** Returns whether Ceph counts all these OSDs as up, as far as it still has them. */
    boolean areUp(List<String> names) throws IOException {
        return osds().filter(osd -> names.contains(nameOf(osd)))
                .allMatch(osd -> osd.path("up").asInt() == 1);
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
