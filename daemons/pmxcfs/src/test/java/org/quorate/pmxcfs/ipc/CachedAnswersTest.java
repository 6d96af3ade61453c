package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.status.ClusterInformation;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Guest;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.pmxcfs.files.GeneratedTextCache;

/** Compares the cached answers with fresh ones after every kind of change, including those that only a faulty node sends. */
class CachedAnswersTest {
    private static final Stamp STAMP = new Stamp(1, 1, 0);
    private static final List<String> DIRECTORIES =
            List.of("nodes", "nodes/a", "nodes/b", "nodes/a/lxc", "nodes/b/lxc");
    private static final List<String> PATHS = List.of(
            "nodes/a/lxc/100.conf",
            "nodes/a/lxc/101.conf",
            "nodes/b/lxc/100.conf",
            "nodes//a/lxc/100.conf",
            "nodes/a/lxc/new",
            "nodes/a/lxc",
            "user.cfg");
    private static final List<List<String>> NAMES = List.of(
            List.of("lock"),
            List.of("tags"),
            List.of("lock", "tags"),
            List.of("tags", "lock"),
            List.of("tags", "tags"));

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void noAnswerIsEverStale(long seed) throws StoreException {
        Random random = new Random(seed);
        Tree tree = Tree.create(TreeStore.NONE, LogSink.NONE, STAMP);
        Tree leader = Tree.create(TreeStore.NONE, LogSink.NONE, STAMP);
        NodeStatus status = new NodeStatus("a", 1, 1, LogSink.NONE);
        GeneratedTextCache texts = new GeneratedTextCache(tree, status);
        GuestPropertyCache properties = new GuestPropertyCache();
        int found = 0;
        for (int step = 0; step < 3000; step++) {
            switch (random.nextInt(20)) {
                case 0 ->
                    assertThat(status.setOwn("kv/" + random.nextInt(3), new byte[random.nextInt(2)], 0))
                            .isTrue();
                case 1 -> status.quorumChanged();
                case 2 ->
                    status.clusterChanged(
                            new ClusterInformation("c", step, List.of(new ClusterInformation.Node("a", 1, 1))));
                case 3 -> {
                    makeDirectories(leader);
                    TreePath guest = TreePath.of(PATHS.getFirst());
                    var _ = leader.apply(new Operation.Create(guest), STAMP);
                    var _ = leader.apply(new Operation.Write(guest, 0, content(random), true), STAMP);
                    assertThat(tree.commitUpdates(tree.index(), leader.index(), leader.entries(), 0))
                            .isTrue();
                }
                default -> change(tree, random);
            }
            assertThat(texts.versions()).isEqualTo(SurrogateEscape.encode(status.versionText(tree)));
            boolean quorate = step % 8 < 4;
            assertThat(texts.members(quorate)).isEqualTo(SurrogateEscape.encode(status.membersText(quorate)));
            assertThat(texts.guests()).isEqualTo(SurrogateEscape.encode(NodeStatus.guestsText(tree.guests())));
            for (int asked = 0; asked < 3; asked++) {
                List<String> names = NAMES.get(random.nextInt(NAMES.size()));
                byte[] answer = properties.ofAll(tree, names);
                assertThat(answer).isEqualTo(search(tree, names));
                found += new String(answer, UTF_8).contains("100") ? 1 : 0;
            }
        }
        assertThat(found).isGreaterThan(100);
    }

    private static byte[] search(Tree tree, List<String> names) {
        GuestPropertyFinder finder = new GuestPropertyFinder(names);
        List<String> guests = new ArrayList<>();
        for (Guest guest : tree.guests().guests()) {
            Entry file = tree.find(TreePath.of("nodes/" + guest.node() + "/lxc/" + guest.vmid() + ".conf"));
            guests.add(finder.describe(guest.vmid(), file == null ? new byte[0] : file.content()));
        }
        return GuestPropertyFinder.answer(guests);
    }

    private static void makeDirectories(Tree tree) {
        DIRECTORIES.stream()
                .map(TreePath::of)
                .filter(directory -> tree.find(directory) == null)
                .forEach(directory -> tree.apply(new Operation.MakeDirectory(directory), STAMP));
    }

    private static byte[] content(Random random) {
        return ("lock: " + random.nextInt(9) + "\ntags: " + random.nextInt(9)).getBytes(UTF_8);
    }

    private static void change(Tree tree, Random random) {
        makeDirectories(tree);
        TreePath path = TreePath.of(PATHS.get(random.nextInt(PATHS.size() - 2)));
        TreePath other = TreePath.of(PATHS.get(random.nextInt(PATHS.size())));
        var _ = tree.apply(
                switch (random.nextInt(8)) {
                    case 0, 1 -> new Operation.Create(other);
                    case 2, 3, 4 -> new Operation.Write(other, 0, content(random), true);
                    case 5 -> new Operation.Delete(path);
                    default -> new Operation.Rename(other, path);
                },
                STAMP);
    }
}
