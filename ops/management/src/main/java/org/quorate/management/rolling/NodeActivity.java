package org.quorate.management.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.management.OperationException;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.DlmLockspaces;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.spi.FileAccess;

/**
 * What only a node itself knows about its part in a rolling operation.
 *
 * @param busy whether it runs a job or a cluster change, is about to launch a job, or is shutting down
 * @param corosyncUsers the programs that would have the node fenced, or stop their resources, if corosync stopped
 * @param guests the service ids of the running guests
 * @param replicas the kinds of replicated storage whose data the node holds
 * @param asksCeph whether it can ask Ceph about its daemons
 * @param tasks the running tasks of Proxmox VE, such as {@code vzdump 100}
 * @param dependents the units that systemd stops or restarts together with the cluster daemons
 */
public record NodeActivity(
        boolean busy,
        List<String> corosyncUsers,
        List<String> guests,
        List<String> replicas,
        boolean asksCeph,
        List<String> tasks,
        List<String> dependents) {
    /** The route on which a node reports this to the others. */
    public static final String PATH = "/quorate/rolling";

    private static final List<String> DAEMONS = List.of("corosync", "pve-cluster", "quorate-api");
    private static final List<String> HA_DAEMONS = List.of("quorate-ha", "pve-ha-lrm", "pve-ha-crm");
    private static final Path QEMU_PIDS = Path.of("/run/qemu-server");

    /** Returns the answer of the route. */
    public static JsonNode answer(ManagedHost host) throws IOException {
        ObjectNode json = ApiJson.object().put("format", RollingState.FORMAT).put("busy", isBusy(host));
        DlmLockspaces.names(host)
                .forEach(name -> json.withArrayProperty("corosync_users").add("the dlm lockspace " + name));
        if (RollingJob.isActive(host, "pacemaker.service")) {
            json.withArrayProperty("corosync_users").add("Pacemaker");
        }
        runningGuests(host).forEach(json.putArray("guests")::add);
        new ReplicatedStorage(host).kinds().forEach(json.putArray("replicas")::add);
        new NodeTasks(host.files()).running().forEach(json.putArray("tasks")::add);
        dependentUnits(host).forEach(json.putArray("dependents")::add);
        // Release 1.1.1 requires format and knows_guests.
        return json.put("knows_guests", true).put("asks_ceph", new CephNode(host).canAsk());
    }

    static NodeActivity of(ManagedHost host, String node) throws IOException {
        return of(host, host.etcPve().requireCluster().requiredNode(node));
    }

    static NodeActivity of(ManagedHost host, NodelistEntry node) throws IOException {
        JsonNode json;
        try {
            json = node.name().equals(host.name())
                    ? answer(host)
                    : new PeerApiClient(host).call(node, PeerApiClient.QUESTION_SECONDS, "GET", PATH, Map.of());
        } catch (IOException e) {
            throw new OperationException("quorate-api on node '" + node.name() + "' cannot be queried: "
                    + OperationException.of(e).text());
        }
        return new NodeActivity(
                json.path("busy").asBoolean(true),
                texts(json, "corosync_users"),
                texts(json, "guests"),
                texts(json, "replicas"),
                json.path("asks_ceph").asBoolean(),
                texts(json, "tasks"),
                texts(json, "dependents"));
    }

    static List<String> texts(JsonNode json, String member) {
        return json.path(member).valueStream().map(JsonNode::asText).toList();
    }

    /** A job is launched under the machine's lock, so this order of the two tests cannot miss one. */
    private static boolean isBusy(ManagedHost host) throws IOException {
        try (FileAccess.Lock lock = LocalOperationLock.takeIfFree(host)) {
            if (lock == null) {
                return true;
            }
        }
        return RollingJob.isAnyRunning(host);
    }

    /** Returns whether a cluster daemon of this node runs a program file that an upgrade has replaced since. */
    static boolean runsReplacedDaemon(ManagedHost host) throws IOException {
        for (String unit : DAEMONS) {
            byte[] answer =
                    host.programs().output(new byte[0], "systemctl", "show", "--property=MainPID", "--value", unit);
            String pid = new String(answer, UTF_8).strip();
            if (!pid.equals("0")
                    && host.files()
                            .readLink(Path.of("/proc", pid, "exe"))
                            .toString()
                            .endsWith(" (deleted)")) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> dependentUnits(ManagedHost host) throws IOException {
        Set<String> all = new TreeSet<>();
        List<String> next = Stream.concat(DAEMONS.stream(), HA_DAEMONS.stream()).toList();
        while (!next.isEmpty()) {
            next = unitProperties(host, "RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo", next).stream()
                    .distinct()
                    .filter(unit -> !all.contains(unit))
                    .toList();
            all.addAll(next);
        }
        return all;
    }

    /** Returns the words in these properties of the units. systemctl quotes a word that has a backslash. */
    static List<String> unitProperties(ManagedHost host, String properties, List<String> units) throws IOException {
        String[] words = Stream.concat(
                        Stream.of("systemctl", "show", "--property=" + properties, "--value", "--"), units.stream())
                .toArray(String[]::new);
        return Stream.of(new String(host.programs().output(new byte[0], words), UTF_8).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.replace("\"", "").replace("\\\\", "\\"))
                .toList();
    }

    static List<String> runningGuests(ManagedHost host) throws IOException {
        FileAccess files = host.files();
        List<String> guests = new ArrayList<>();
        for (Path file : files.isDirectory(QEMU_PIDS) ? files.list(QEMU_PIDS) : List.<Path>of()) {
            String name = String.valueOf(file.getFileName());
            String pid = name.matches("\\d+\\.pid") ? files.text(file).strip() : "";
            if (pid.matches("\\d+")
                    && files.text(Path.of("/proc", pid, "cmdline")).contains(file.toString())) {
                guests.add("vm:" + name.replace(".pid", ""));
            }
        }
        host.network().runningContainers().forEach(id -> guests.add("ct:" + id));
        return guests;
    }
}
