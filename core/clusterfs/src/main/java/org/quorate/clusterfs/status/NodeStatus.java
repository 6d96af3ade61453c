package org.quorate.clusterfs.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.LogEntry;
import org.quorate.clusterfs.tree.Guest;
import org.quorate.clusterfs.tree.GuestList;
import org.quorate.clusterfs.tree.Tree;

/**
 * Holds what this node knows about all nodes: the cluster's members, their keys and values, the cluster log and the RRD
 * values (spec 60 §5.2). It also renders the generated files (spec 60 §5.3).
 */
public final class NodeStatus {
    /** The age in seconds after which RRD values are no longer shown. */
    private static final long RRD_SECONDS = 300;

    private static final String RRD = "rrd/";
    private static final String ADDRESS = "nodeip";
    private static final int LARGEST_RRD = 4095;
    private static final int LARGEST_ADDRESS = 255;

    /** The length of a typical line of {@code .vmlist}, in bytes. */
    private static final int GUEST_LINE_BYTES = 72;

    /** A client can send any number, so only the first ones are recorded. */
    private static final int MOST_UNKNOWN_OPERATIONS = 16;

    private static final byte[] EVERYBODY = {};

    private record Value(byte[] value, int version) {}

    private record Sample(String text, long since) {}

    private final String node;
    private final long startTime;
    private final LogSink log;
    private final ClusterLog clusterLog;

    private final Map<String, Value> own = new LinkedHashMap<>();
    private final Map<Integer, Map<String, Value>> remote = new LinkedHashMap<>();
    private final Map<String, Sample> samples = new LinkedHashMap<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Set<Integer> online = new HashSet<>();
    private final Set<Integer> unknownOperations = new TreeSet<>();
    private SampleListener sampleListener = SampleListener.NONE;
    private @Nullable ClusterInformation cluster;
    private int clusterVersion;
    private long keyChanges;

    /**
     * Creates the status of a process that has just started.
     *
     * @param node this node's name
     * @param startTime seconds since 1970
     * @param pid this process's pid, for the first entry of the log
     */
    public NodeStatus(String node, long startTime, int pid, LogSink log) {
        this.node = node;
        this.startTime = startTime;
        this.log = log;
        this.clusterLog = new ClusterLog(log);
        LogEntry _ = logged(
                "root".getBytes(UTF_8),
                "cluster".getBytes(UTF_8),
                pid,
                6,
                (int) startTime,
                "starting cluster log".getBytes(UTF_8));
    }

    /** Sets the listener that stores RRD values from now on. */
    public void keepSamplesBy(SampleListener listener) {
        sampleListener = listener;
    }

    /** Returns this node's name. */
    public String node() {
        return node;
    }

    /** Records an IPC operation that this release does not know, and returns whether it is new. It shows that a client is newer. */
    public boolean addUnknownOperation(int operation) {
        return unknownOperations.size() < MOST_UNKNOWN_OPERATIONS && unknownOperations.add(operation);
    }

    public List<Integer> unknownOperations() {
        return List.copyOf(unknownOperations);
    }

    ClusterLog clusterLog() {
        return clusterLog;
    }

    /**
     * Adds an entry of this node to the log.
     *
     * @param ident the acting user; UTF-8 by convention, like the other texts
     * @param pid the client's pid
     * @param priority the syslog priority, 0..7
     * @param time seconds since 1970
     * @return the entry to send to the other nodes
     */
    public LogEntry logged(byte[] ident, byte[] tag, int pid, int priority, int time, byte[] message) {
        LogEntry entry = clusterLog.make(node.getBytes(UTF_8), ident, tag, pid, priority, time, message);
        clusterLog.insert(entry);
        return entry;
    }

    /** Updates the cluster information after a configuration change. */
    public void clusterChanged(ClusterInformation information) {
        cluster = information;
        clusterVersion++;
        Set<Integer> known = information.nodes().stream()
                .map(ClusterInformation.Node::nodeId)
                .collect(Collectors.toSet());
        remote.keySet().retainAll(known);
        online.retainAll(known);
        log.log(
                Domain.STATUS,
                Level.NOTICE,
                "update cluster info (cluster name  %s, version = %s)"
                        .formatted(information.name(), Long.toUnsignedString(information.version())));
    }

    /** Gives {@code .members} a new version. Proxmox's programs read it again only then, and would otherwise keep the old quorum. */
    public void quorumChanged() {
        clusterVersion++;
    }

    /** Sets the nodes that are in the status group. */
    void onlineChanged(Set<Integer> nodeIds) {
        online.clear();
        online.addAll(nodeIds);
        if (cluster != null) {
            clusterVersion++;
        }
    }

    /** Returns this node's keys, which are sent to new members. */
    Map<String, byte[]> ownKeys() {
        Map<String, byte[]> keys = new LinkedHashMap<>();
        own.forEach((key, value) -> keys.put(key, value.value()));
        return keys;
    }

    /**
     * Sets a key of this node.
     *
     * @param key as encoded by {@link SurrogateEscape}
     * @param value empty to remove the key; must not be modified afterwards
     * @param elapsed seconds on a monotonic clock
     * @return whether the value is valid for the key
     */
    public boolean setOwn(String key, byte[] value, long elapsed) {
        if (value.length > KvStoreUpdate.LARGEST_VALUE) {
            return false;
        }
        return set(key, value, node, () -> own, elapsed);
    }

    /**
     * Returns the value that a node has set. RRD values and addresses are stored separately and are not found here.
     *
     * @param name the node's name; empty for this node
     * @param key as encoded by {@link SurrogateEscape}
     */
    public Optional<byte[]> value(String name, String key) {
        Map<String, Value> table = name.isEmpty() || name.equals(node) ? own : tableOf(name);
        return Optional.ofNullable(table.get(key)).map(Value::value);
    }

    /**
     * Returns the values that the other nodes in the status group have for a key, by node name. Nodes that have not set
     * it are omitted.
     *
     * @param key as encoded by {@link SurrogateEscape}
     */
    public Map<String, byte[]> valuesOfOthers(String key) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        if (cluster != null) {
            for (ClusterInformation.Node each : cluster.nodes()) {
                Value value = remote.getOrDefault(each.nodeId(), Map.of()).get(key);
                if (value != null
                        && online.contains(each.nodeId())
                        && !each.name().equals(node)) {
                    values.put(each.name(), value.value());
                }
            }
        }
        return values;
    }

    private Map<String, Value> tableOf(String name) {
        return cluster == null
                ? Map.of()
                : cluster.nodes().stream()
                        .filter(each -> each.name().equals(name))
                        .map(each -> remote.getOrDefault(each.nodeId(), Map.of()))
                        .findFirst()
                        .orElse(Map.of());
    }

    /** Returns this node's address, if a client has set it. */
    Optional<String> ownAddress() {
        return Optional.ofNullable(addresses.get(node));
    }

    /** Stores a key that another node has set. Keys of nodes that are not in the configuration are dropped. */
    void setRemote(int nodeId, String key, byte[] value, long elapsed) {
        String name = nameOf(nodeId);
        if (name != null) {
            // A node is listed once it has a key table, and addresses and samples must not create that table.
            set(key, value, name, () -> remote.computeIfAbsent(nodeId, id -> new LinkedHashMap<>()), elapsed);
        }
    }

    private @Nullable String nameOf(int nodeId) {
        return cluster == null
                ? null
                : cluster.nodes().stream()
                        .filter(each -> each.nodeId() == nodeId)
                        .map(ClusterInformation.Node::name)
                        .findFirst()
                        .orElse(null);
    }

    private boolean set(
            String key, byte[] value, String ofNode, Supplier<Map<String, Value>> tableOfNode, long elapsed) {
        if (key.startsWith(RRD)) {
            String text = terminated(value, LARGEST_RRD, "rrdentry_hash_set");
            if (text != null) {
                String name = key.substring(RRD.length());
                samples.put(name, new Sample(text, elapsed));
                sampleListener.sampled(name, text);
            }
            return text != null;
        }
        if (key.equals(ADDRESS)) {
            String text = terminated(value, LARGEST_ADDRESS, "nodeip_hash_set");
            if (text != null && !text.equals(addresses.put(ofNode, text))) {
                clusterVersion++;
            }
            return text != null;
        }
        keyChanges++;
        Map<String, Value> table = tableOfNode.get();
        if (value.length == 0) {
            table.remove(key);
        } else {
            Value old = table.get(key);
            table.put(key, new Value(value, old == null ? 0 : old.version() + 1));
        }
        return true;
    }

    /** Decodes a NUL-terminated text. If the value is invalid, it logs a line and returns null. */
    private @Nullable String terminated(byte[] value, int most, String where) {
        if (value.length == 0 || value.length > most || value[value.length - 1] != 0) {
            String data = where.startsWith("rrd") ? "data" : "ip";
            log.log(
                    Domain.STATUS,
                    Level.CRIT,
                    value.length == 0
                            ? where + ": assertion 'len > 0' failed"
                            : "%s: assertion '%s[len - 1] == 0' failed".formatted(where, data));
            return null;
        }
        int end = 0;
        while (value[end] != 0) {
            end++;
        }
        return SurrogateEscape.decode(Arrays.copyOf(value, end));
    }

    // ---- the generated files

    /** Returns a counter that changes whenever this object's part of {@link #versionText} does. */
    public long modifications() {
        return keyChanges + clusterVersion;
    }

    /** Returns the content of {@code .version}. */
    public String versionText(Tree tree) {
        StringBuilder text = new StringBuilder("{\n\"starttime\": ")
                .append(startTime)
                .append(",\n\"clinfo\": ")
                .append(Integer.toUnsignedString(clusterVersion))
                .append(",\n\"vmlist\": ")
                .append(Integer.toUnsignedString(tree.guests().version()))
                .append(",\n");
        tree.observedFiles()
                .counts()
                .forEach((path, count) -> text.append('"')
                        .append(path)
                        .append("\": ")
                        .append(Integer.toUnsignedString(count))
                        .append(",\n"));
        List<String> tables = new ArrayList<>();
        tables.add(keyTable(node, own));
        if (cluster != null) {
            for (ClusterInformation.Node each : cluster.nodes()) {
                Map<String, Value> table = remote.get(each.nodeId());
                if (table != null && !each.name().equals(node)) {
                    tables.add(keyTable(each.name(), table));
                }
            }
        }
        return text.append("\"kvstore\": {\n")
                .append(String.join(",\n", tables))
                .append("}\n}\n")
                .toString();
    }

    private static String keyTable(String name, Map<String, Value> table) {
        String lines = table.entrySet().stream()
                .map(entry -> '"' + JsonText.escaped(entry.getKey()) + "\": "
                        + entry.getValue().version())
                .collect(Collectors.joining(",\n"));
        return "\"" + JsonText.escaped(name) + "\": {\n" + lines + "}\n";
    }

    /** Returns the content of {@code .members}. */
    public String membersText(boolean quorate) {
        ClusterInformation shown = cluster;
        if (shown == null || shown.nodes().isEmpty()) {
            return """
                    {
                    "nodename": "%s",
                    "version": %s
                    }
                    """.formatted(JsonText.escaped(node), Integer.toUnsignedString(clusterVersion));
        }
        String nodes = shown.nodes().stream().map(this::memberLine).collect(Collectors.joining(",\n"));
        return """
                {
                "nodename": "%s",
                "version": %s,
                "cluster": { "name": "%s", "version": %s, "nodes": %d, "quorate": %d },
                "nodelist": {
                %s
                  }
                }
                """.formatted(
                        JsonText.escaped(node),
                        Integer.toUnsignedString(clusterVersion),
                        JsonText.escaped(shown.name()),
                        Long.toUnsignedString(shown.version()),
                        shown.nodes().size(),
                        quorate ? 1 : 0,
                        nodes);
    }

    private String memberLine(ClusterInformation.Node each) {
        String address = addresses.get(each.name());
        return "  \"%s\": { \"id\": %s, \"online\": %d%s}"
                .formatted(
                        JsonText.escaped(each.name()),
                        Integer.toUnsignedString(each.nodeId()),
                        online.contains(each.nodeId()) ? 1 : 0,
                        address == null ? "" : ", \"ip\": \"" + JsonText.escaped(address) + "\"");
    }

    /** Returns the content of {@code .vmlist}. */
    public static String guestsText(GuestList guests) {
        List<Guest> all = guests.guests();
        StringBuilder text = new StringBuilder(GUEST_LINE_BYTES * (all.size() + 1))
                .append("{\n\"version\": ")
                .append(Integer.toUnsignedString(guests.version()));
        String separator = ",\n\"ids\": {\n\"";
        for (Guest guest : all) {
            // A directory holds guests only if its name consists of letters, digits and hyphens, so nothing needs
            // escaping.
            text.append(separator)
                    .append(guest.vmid())
                    .append("\": { \"node\": \"")
                    .append(guest.node())
                    .append("\", \"type\": \"")
                    .append(guest.type().word())
                    .append("\", \"version\": ")
                    .append(guest.version());
            separator = " },\n\"";
        }
        return text.append(all.isEmpty() ? "\n\n}\n" : " }}\n\n}\n").toString();
    }

    /** Returns the content of {@code .clusterlog}. */
    public String clusterLogText() {
        return clusterLogText(ClusterLog.SHOWN, EVERYBODY);
    }

    /**
     * Returns at most {@code most} of the newest log entries.
     *
     * @param user only this user's entries are shown; all entries if empty
     */
    public String clusterLogText(int most, byte[] user) {
        return clusterLog.json(most, user);
    }

    /**
     * Returns the content of {@code .rrd}.
     *
     * @param elapsed seconds on a monotonic clock
     */
    public String rrdText(long elapsed) {
        samples.values().removeIf(sample -> elapsed - sample.since() > RRD_SECONDS);
        StringBuilder text = new StringBuilder();
        samples.forEach((key, sample) ->
                text.append(key).append(':').append(sample.text()).append('\n'));
        return text.toString();
    }
}
