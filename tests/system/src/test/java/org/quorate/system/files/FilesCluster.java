package org.quorate.system.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.pmxcfs.store.ConflictFile;
import org.quorate.pmxcfs.store.SqliteTreeDatabase;
import org.quorate.system.Cluster;
import org.quorate.system.Deadline;
import org.quorate.system.NodeImplementation;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.QdeviceTestProcess;
import org.quorate.system.RingSettings;

/** A ring with Quorate's pmxcfs on every node, and with Quorate's QDevice if the settings have one. */
final class FilesCluster implements AutoCloseable {
    /** This is far more than anything takes, so that a loaded machine fails no test. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static final Duration USUAL_MERGE = Duration.ofSeconds(5);
    private static final int LOG_LINES = 25;

    private final Cluster ring;
    private final List<RecordedMount> mounts;
    private final Map<Integer, QdeviceTestProcess> devices = new TreeMap<>();

    /**
     * Prepares the cluster.
     *
     * @param name the name of the directory for logs and histories; clusters that run at the same time need different
     *     names
     */
    FilesCluster(String name, RingSettings settings, List<NodeImplementation> kinds) {
        ring = Cluster.of(name, settings, kinds.toArray(NodeImplementation[]::new));
        mounts = ring.nodes().stream()
                .map(node -> new RecordedMount(node.id(), new PmxcfsNode(node)))
                .toList();
    }

    void start() {
        ring.form();
        if (hasQdevice()) {
            ring.startQnetd(NodeImplementation.QUORATE);
            ids().forEach(this::startQdevice);
            devices.values()
                    .forEach(device -> Deadline.in(LIMIT).await("the QDevice to vote", device::votes, device::log));
        }
        mounts.forEach(RecordedMount::start);
        awaitRecovery();
    }

    private void startQdevice(int id) {
        devices.put(id, ring.startQdevice(NodeImplementation.QUORATE, id));
    }

    /** Kills all processes of a node, so that the others get no notice. The page cache survives. */
    void crash(int id) {
        ring.node(id).pause();
        mount(id).kill();
        Optional.ofNullable(devices.remove(id)).ifPresent(QdeviceTestProcess::kill);
        ring.node(id).killWatcher();
        ring.node(id).kill();
    }

    /** Starts all processes of a node, and waits until its file system is mounted. */
    void boot(int id) {
        ring.node(id).start();
        ring.node(id).awaitTakesClients();
        if (hasQdevice()) {
            startQdevice(id);
        }
        mount(id).start();
    }

    List<Integer> nodesWithConflictCopies() throws IOException {
        List<Integer> nodes = new ArrayList<>();
        for (RecordedMount mount : mounts) {
            if (!ConflictFile.list(mount.process().database()).isEmpty()) {
                nodes.add(mount.node());
            }
        }
        return nodes;
    }

    boolean hasQdevice() {
        return ring.settings().deviceTimeoutMs() > 0;
    }

    Cluster ring() {
        return ring;
    }

    List<RecordedMount> mounts() {
        return mounts;
    }

    RecordedMount mount(int id) {
        return mounts.get(id - 1);
    }

    List<Integer> ids() {
        return mounts.stream().map(RecordedMount::node).toList();
    }

    Path directory() {
        return ring.node(1).directory().getParent();
    }

    /** Returns whether a node's pmxcfs reports quorum. The query writes nothing, so an idle node stays idle. */
    boolean isQuorate(int id) {
        return members(id).stream().anyMatch(line -> line.contains("\"quorate\": 1"));
    }

    /** Returns whether each of these nodes reports quorum, and as many nodes online as are in the list. */
    boolean areQuorateTogether(List<Integer> ids) {
        return ids.stream()
                .allMatch(id -> isQuorate(id)
                        && members(id).stream()
                                        .filter(line -> line.contains("\"online\": 1"))
                                        .count()
                                == ids.size());
    }

    private List<String> members(int id) {
        return mount(id).process().lines(".members");
    }

    /** Waits until all nodes are in one ring again, without writing. */
    void awaitMerge() {
        if (!Deadline.in(USUAL_MERGE).isMetBy(() -> areQuorateTogether(ids()))) {
            // This also gets corosync out of a state in which it has forgotten a link.
            ring.healAndAwaitRingOfAll(LIMIT);
            await("all file systems to see each other", () -> areQuorateTogether(ids()));
        }
    }

    /**
     * Waits until all nodes are merged and each has made a change, which is ordered after all earlier calls on that
     * node.
     */
    void awaitRecovery() {
        awaitMerge();
        mounts.forEach(mount -> await(mount.process() + " to be writable", mount.process()::isWritable));
    }

    void await(String what, BooleanSupplier condition) {
        Deadline.in(LIMIT).await(what, condition, this::describe);
    }

    String describe() {
        return mounts.stream()
                        .map(mount -> {
                            List<String> lines = mount.process().log().lines().toList();
                            return mount.process() + ":\n"
                                    + String.join(
                                            "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
                        })
                        .collect(Collectors.joining("\n\n"))
                + "\n\n" + ring.describe();
    }

    /** Returns each node's files of a round, as soon as all nodes show the same, or when they have had more than enough time. */
    SortedMap<Integer, SortedMap<String, String>> trees(RoundPaths paths) {
        SortedMap<Integer, SortedMap<String, String>> trees = new TreeMap<>();
        boolean _ = Deadline.in(LIMIT).isMetBy(() -> {
            mounts.forEach(mount -> trees.put(mount.node(), tree(mount.process(), paths)));
            return Set.copyOf(trees.values()).size() == 1;
        });
        return trees;
    }

    private static SortedMap<String, String> tree(PmxcfsNode node, RoundPaths paths) {
        SortedMap<String, String> contents = new TreeMap<>();
        try {
            for (String path : list(node, paths.directory())) {
                contents.put(path, Files.readString(node.path(path), ISO_8859_1));
            }
            list(node, RoundPaths.LOCKS).stream()
                    .filter(path -> path.startsWith(paths.lock("")))
                    .forEach(path -> contents.put(path, "(directory)"));
        } catch (IOException | UncheckedIOException e) {
            // A node that is catching up may lose a file between listing and reading. This entry makes its tree unlike
            // any other.
            contents.put("unreadable on " + node, e.toString());
        }
        return contents;
    }

    private static List<String> list(PmxcfsNode node, String directory) throws IOException {
        try (Stream<Path> all = Files.list(node.path(directory))) {
            return all.map(each -> directory + "/" + each.getFileName()).toList();
        }
    }

    /** Stops every pmxcfs, and compares the databases entry by entry, with versions, writers and times. */
    List<String> differencesOfDatabases() throws Exception {
        List<List<Entry>> all = new ArrayList<>();
        for (RecordedMount mount : mounts) {
            mount.stop();
            try (SqliteTreeDatabase database =
                    SqliteTreeDatabase.open(mount.process().database())) {
                all.add(List.copyOf(
                        database.loadTree(LogSink.NONE, new Stamp(0, 0, 0)).entries()));
            }
        }
        return IntStream.range(1, all.size())
                .filter(other -> !all.get(other).equals(all.getFirst()))
                .mapToObj(other -> "the database of node " + (other + 1) + " differs from that of node 1")
                .toList();
    }

    @Override
    public void close() {
        mounts.forEach(mount -> mount.process().close());
        ring.close();
    }
}
