package org.quorate.pmxcfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ClockReading;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.pmxcfs.SingleNodeTreeWriter;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.files.DebugSwitch;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.pmxcfs.owner.FileSystemThread;
import org.quorate.pmxcfs.owner.LocalModeTreeWriter;
import org.quorate.pmxcfs.owner.WallClock;

/** A tree in memory, mounted in this process. */
final class MountedTree implements AutoCloseable {
    private final Writing writing;
    private final FileSystemThread thread;
    private final MountedFiles files;
    private final FuseMount mount;
    private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    private final List<String> lines;

    private MountedTree(Tree tree, Writing writing, Path directory, String node, int group, List<String> lines)
            throws MountException {
        this.lines = lines;
        this.writing = writing;
        NodeStatus status = new NodeStatus(node, 1795332920L, 24897, LogSink.NONE);
        thread = new FileSystemThread(tree, status, writing, WallClock.SYSTEM, failures::add).start();
        files = new MountedFiles(thread, node, new Owner(Owner.ROOT, group), new Switch());
        mount = FuseMount.at(directory, files, (domain, level, text) -> lines.add(text));
    }

    private static final class Switch implements DebugSwitch {
        private volatile boolean on;

        @Override
        public boolean isOn() {
            return on;
        }

        @Override
        public void set(boolean value) {
            on = value;
        }
    }

    private static Tree newTree() throws StoreException {
        return Tree.create(TreeStore.NONE, LogSink.NONE, stamp());
    }

    private static Stamp stamp() {
        ClockReading clockReading = WallClock.SYSTEM.now();
        return new Stamp(0, clockReading.clock(), clockReading.elapsed());
    }

    static MountedTree local(Path directory, String node, int group) throws Exception {
        return local(directory, node, group, new ArrayList<>());
    }

    /** Mounts a tree and collects its log lines in a list. Without such a list, nothing may be logged. */
    static MountedTree local(Path directory, String node, int group, List<String> lines) throws Exception {
        Tree tree = newTree();
        return new MountedTree(
                tree,
                new LocalModeTreeWriter(tree, done -> done.accept(true), WallClock.SYSTEM),
                directory,
                node,
                group,
                Collections.synchronizedList(lines));
    }

    static MountedTree grouped(Path directory, String node, int group) throws Exception {
        Tree tree = newTree();
        assertThat(tree.importCorosyncConf(new byte[596], stamp()).isOk()).isTrue();
        return new MountedTree(
                tree,
                new SingleNodeTreeWriter(tree),
                directory,
                node,
                group,
                Collections.synchronizedList(new ArrayList<>()));
    }

    /** Mounts a tree whose syncs the test completes with {@link #onOwnerThread}. */
    static MountedTree onDisk(Path directory, BackgroundSync disk) throws Exception {
        Tree tree = newTree();
        return new MountedTree(
                tree,
                new LocalModeTreeWriter(tree, disk, WallClock.SYSTEM),
                directory,
                "n",
                0,
                Collections.synchronizedList(new ArrayList<>()));
    }

    /** Mounts a tree whose writer is wrapped by the test. */
    static MountedTree through(Path directory, UnaryOperator<Writing> wrapper) throws Exception {
        Tree tree = newTree();
        return new MountedTree(
                tree,
                wrapper.apply(new SingleNodeTreeWriter(tree)),
                directory,
                "n",
                0,
                Collections.synchronizedList(new ArrayList<>()));
    }

    void onOwnerThread(Runnable task) {
        thread.execute(task);
    }

    /** Returns the paths of all entries. */
    List<String> paths() {
        return paths(thread);
    }

    static List<String> paths(FileService service) {
        return service.ask(view ->
                Listing.below(
                                view.tree(),
                                TreePath.ROOT,
                                Objects.requireNonNull(view.tree().find(TreePath.ROOT)))
                        .stream()
                        .map(Listing.Line::path)
                        .toList());
    }

    MountedFiles files() {
        return files;
    }

    boolean isMounted() {
        return mount.isMounted();
    }

    Path directory() {
        return mount.directory();
    }

    void quorate(boolean value) {
        thread.execute(() -> ((SingleNodeTreeWriter) writing).setQuorate(value));
        boolean quorate = thread.ask(FileService.View::quorate);
        assertThat(quorate).isEqualTo(value);
    }

    void change(Operation operation) {
        assertThat(thread.change(operation).errno()).isNull();
    }

    @Override
    public void close() {
        mount.close();
        thread.close();
        assertThat(mount.isMounted()).isFalse();
        assertThat(failures).isEmpty();
        assertThat(lines).allMatch(line -> line.startsWith("removed the stale mount"));
    }
}
