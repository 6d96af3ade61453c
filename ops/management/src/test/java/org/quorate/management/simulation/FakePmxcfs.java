package org.quorate.management.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.EtcPve;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.simulation.FakeFileEntry.Tree;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.PmxcfsControl;

/** The pmxcfs of a simulated machine (spec 60 §1.3, §8.3). A change reaches all members of the ring at once. */
final class FakePmxcfs implements PmxcfsControl {
    static final String DATABASE = "/var/lib/pve-cluster/config.db";
    static final String CLUSTER_MARKER = "/var/lib/pve-cluster/cluster";

    private static final String CONF = EtcPve.COROSYNC_CONF.toString();
    private static final Pattern LISTED = Pattern.compile("name: (\\S+)\\s+nodeid: (\\d+)");
    private static final Duration RELOAD_DELAY = Duration.ofSeconds(1);
    private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(15);

    /** While this is not empty, changes fail. */
    List<AwaitedNode> awaited = List.of();

    /** While this is set, changes fail too. */
    boolean awaitsWitness;

    boolean isDiskHanging;
    long syncedVersion;

    private final FakeNode node;
    private @Nullable Tree tree;
    private boolean isInClusterMode;

    FakePmxcfs(FakeNode node) {
        this.node = node;
    }

    @Override
    public void sync(int timeoutSeconds) throws IOException {
        if (!isWritable()) {
            throw new IOException("no quorum");
        }
        if (isDiskHanging) {
            node.cluster.advance(Duration.ofSeconds(timeoutSeconds));
            throw new IOException("a disk hangs");
        }
        syncedVersion = tree().version();
    }

    @Override
    public String proxmoxVersion(String name) {
        return node.cluster.proxmoxVersion;
    }

    @Override
    public Freshness freshness() {
        return new Freshness("", Map.of());
    }

    @Override
    public List<AwaitedNode> awaitedNodes() {
        return awaited;
    }

    @Override
    public boolean acceptStaleFiles() {
        boolean wasWaiting = !awaited.isEmpty();
        awaited = List.of();
        return wasWaiting;
    }

    @Override
    public boolean markQuorumForced() {
        awaitsWitness = false;
        awaited = List.of();
        return true;
    }

    boolean isMounted() {
        return tree != null;
    }

    boolean isWritable() {
        return isMounted() && (!isInClusterMode || (node.corosync != null && node.corosync.votequorum.isQuorate()));
    }

    boolean isInClusterMode() {
        return isMounted() && isInClusterMode;
    }

    /** Returns the content of {@code .members}. */
    String members() {
        ObjectNode json = ApiJson.object().put("nodename", node.hostName);
        if (isInClusterMode) {
            json.putObject("cluster").put("quorate", isWritable() ? 1 : 0);
            LISTED.matcher(node.files.content(EtcPve.COROSYNC_CONF))
                    .results()
                    .forEach(listed -> json.withObjectProperty("nodelist")
                            .putObject(listed.group(1))
                            .put("id", Integer.parseInt(listed.group(2)))
                            .put(
                                    "online",
                                    group().stream().anyMatch(member -> member.node.hostName.equals(listed.group(1)))
                                            ? 1
                                            : 0));
        }
        return json.toString();
    }

    Tree tree() {
        return Objects.requireNonNull(tree);
    }

    void start() {
        if (isMounted()) {
            return;
        }
        FakeFileEntry database = node.disk.get(DATABASE);
        FakeFileEntry conf = node.disk.get(StandardPaths.COROSYNC_CONF.toString());
        store(
                database == null
                        ? new Tree(0, new TreeMap<>(conf == null ? Map.of() : Map.of(CONF, conf)))
                        : Objects.requireNonNull(database.tree()));
        isInClusterMode = tree().entries().containsKey(CONF);
        if (isInClusterMode) {
            node.put(CLUSTER_MARKER, "");
        }
        exchangeState();
    }

    void stop() {
        tree = null;
    }

    void change(Consumer<Map<String, FakeFileEntry>> change) {
        Tree before = tree();
        Tree next = new Tree(before.version() + 1, new TreeMap<>(before.entries()));
        change.accept(next.entries());
        group().forEach(member -> member.store(next));
        if (!Objects.equals(before.entries().get(CONF), next.entries().get(CONF))) {
            distributeConf(true);
        }
    }

    /** Gives all members the newest tree, as after a change of the membership. */
    void exchangeState() {
        if (isMounted()) {
            Tree newest = group().stream()
                    .map(FakePmxcfs::tree)
                    .max(Comparator.comparingLong(Tree::version))
                    .orElseThrow();
            group().forEach(member -> member.store(newest));
            distributeConf(false);
        }
    }

    private List<FakePmxcfs> group() {
        return isInClusterMode && node.corosync != null
                ? node.corosync.ring.stream()
                        .map(member -> member.node.pmxcfs)
                        .filter(FakePmxcfs::isInClusterMode)
                        .toList()
                : List.of(this);
    }

    private void store(Tree next) {
        tree = next;
        node.disk.put(DATABASE, new FakeFileEntry(FileAccess.Type.FILE, "", node.cluster.now(), "", next));
        node.cluster.changes++;
    }

    /**
     * If every member accepts the corosync.conf of the tree, each writes it to its disk. A second later, the node that wrote it makes the ring
     * reload. Without that node, the ring reloads only if a member runs with the file already, or if the file changes the votes.
     */
    private void distributeConf(boolean isWriter) {
        FakeFileEntry conf = tree().entries().get(CONF);
        if (conf == null
                || !group().stream()
                        .allMatch(member ->
                                member.node.environment.read(conf.bytes()) instanceof ConfigurationResult.Accepted)) {
            return;
        }
        long version = ConfSummary.of(conf.content()).version();
        for (FakePmxcfs member : group()) {
            FakeNode other = member.node;
            if (other.confOnDisk().version() <= version
                    && !other.files.content(StandardPaths.COROSYNC_CONF).equals(conf.content())) {
                if (other.confOnDisk().allVotes()
                        != ConfSummary.of(conf.content()).allVotes()) {
                    node.cluster.after(TAKEOVER_DELAY, () -> member.takeOverReload(version));
                }
                other.put(StandardPaths.COROSYNC_CONF.toString(), conf.content());
            }
        }
        FakeCorosync corosync = node.corosync;
        if (corosync != null
                && (isWriter || corosync.ring.stream().anyMatch(member -> member.version() == version))
                && corosync.ring.stream().anyMatch(member -> member.version() < version)) {
            node.cluster.after(RELOAD_DELAY.plus(node.cluster.ringDelay), corosync::reloadRingIfBehind);
        }
    }

    private void takeOverReload(long version) {
        FakeCorosync corosync = node.corosync;
        if (corosync != null && isWritable() && node.confOnDisk().version() == version) {
            corosync.reloadRingIfBehind();
        }
    }
}
