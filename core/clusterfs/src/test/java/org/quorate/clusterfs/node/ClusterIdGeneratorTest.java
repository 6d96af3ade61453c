package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RandomSource;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.StoreException;

/** Checks who generates the cluster ID, and when (spec 60 §2.8). */
class ClusterIdGeneratorTest extends SteppedGroupTestBase {
    private static void enable(Member... members) {
        for (Member member : members) {
            member.writing.generateClusterIdBy(RandomSource.seeded(member.id.nodeId())::nextLong);
        }
    }

    private static List<String> lines(Member member) {
        return member.lines.stream().filter(line -> line.contains("cluster ID")).toList();
    }

    private static Entry file(Member member) {
        return Objects.requireNonNull(member.tree.find(ClusterId.PATH));
    }

    private void store(String content) {
        create(c, "cluster-id");
        c.writing.change(new Operation.Write(ClusterId.PATH, 0, content.getBytes(US_ASCII), true), results::add);
        group.deliverAll();
    }

    @Test
    void theLowestNodeGeneratesItOnceAtTheEndOfAnExchange() {
        long version = a.tree.root().version();
        enable(a, b, c);
        form(true, a, b, c);
        String id = new String(file(c).content(), US_ASCII);
        assertThat(id).matches("[a-z2-7]{20}\n");
        assertThat(file(c).writer()).isEqualTo(1);

        form(true, b, c);
        group.pass(25);
        form(true, a, b, c);
        group.pass(25);
        assertThat(SteppedFakeGroup.files(a, b, c)).containsExactly("cluster-id");
        assertThat(a.tree.root().version()).isEqualTo(version + 2);
        assertThat(lines(a)).containsExactly("generating cluster ID " + id.strip());
        assertThat(List.of(lines(b), lines(c))).allMatch(List::isEmpty);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcdefghijklmnopq234", "abcdefghijklmnopq567\n"})
    void aValidIdStays(String content) {
        store(content);
        enable(a, b, c);
        group.pass(25);
        assertThat(file(a).content()).asString().isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "abcdefghijklmnopq23\n",
                "abcdefghijklmnopq2345",
                "abcdefghijklmnopq234\r\n",
                "abcdefghijklmnopq234\n\n",
                "Abcdefghijklmnopq234\n",
                "abcdefghijklmnopq231\n"
            })
    void anInvalidOneIsRewritten(String content) {
        store(content);
        long inode = file(b).inode();
        enable(a, b, c);
        group.pass(1);
        assertThat(file(b).content()).asString().matches("[a-z2-7]{20}\n");
        assertThat(file(b).inode()).isEqualTo(inode);
    }

    @Test
    void eachObstacleIsLoggedOnceAndPreventsIt() {
        a.writing.change(new Operation.MakeDirectory(ClusterId.PATH), results::add);
        group.deliverAll();
        enable(a, b, c);
        group.pass(25);
        group.formIn(ALL, a, b);
        a.writing.change(new Operation.Delete(ClusterId.PATH), results::add);
        group.pass(25);
        form(false, a);
        group.pass(25);
        group.formForced(a);
        group.pass(25);
        assertThat(a.tree.find(ClusterId.PATH)).isNull();
        assertThat(lines(a))
                .map(line -> line.replace("not generating a cluster ID yet, ", ""))
                .containsExactly(
                        "'cluster-id' is a directory; remove it",
                        "pmxcfs has not joined its group on every node of the membership",
                        "this node has no quorum",
                        "at most half of the configured nodes are in the membership");

        form(true, a, b);
        assertThat(ClusterId.of(b.tree)).isPresent();
    }

    @Test
    void theVoteOfAQdeviceIsNoNode() throws StoreException {
        begin(2);
        formWithDevice(a);
        enable(a);
        group.pass(25);
        assertThat(a.tree.find(ClusterId.PATH)).isNull();
        formWithDevice(a, b);
        assertThat(ClusterId.of(b.tree)).isPresent();
    }

    @Test
    void aLostAttemptIsRepeatedWithTheSameId() {
        enable(a, b, c);
        group.tick();
        group.dropUndelivered();
        group.pass(9);
        assertThat(a.tree.find(ClusterId.PATH)).isNull();
        group.pass(1);
        assertThat(lines(a))
                .containsExactly("generating cluster ID "
                        + ClusterId.of(c.tree).orElseThrow().text());
    }

    @Test
    void aLowerPmxcfsIsLeftToGenerateIt() throws StoreException {
        group.leave(a);
        SteppedFakeGroup.PmxcfsMember original = group.joinOriginal(1);
        group.form(true, original, b, c);
        enable(b, c);
        group.pass(25);
        assertThat(SteppedFakeGroup.files(original, b, c)).isEmpty();
    }

    @Test
    void aHigherPmxcfsReceivesIt() throws StoreException {
        SteppedFakeGroup.PmxcfsMember original = group.joinOriginal(9);
        enable(a, b, c);
        group.deliverAll();
        assertThat(ClusterId.of(original.tree)).isPresent().isEqualTo(ClusterId.of(a.tree));
    }

    /** Node 1 has lost its database. It must not generate an ID into the tree that is about to be replaced. */
    @Test
    void aNodeThatJoinsTakesTheClustersId() throws StoreException {
        store("abcdefghijklmnopq234\n");
        group.leave(a);
        Member fresh = group.join(1);
        enable(fresh);
        group.form(true, fresh, b, c);
        do {
            group.tick();
        } while (group.deliverNext() && fresh.tree.find(ClusterId.PATH) == null);
        group.pass(25);
        assertThat(ClusterId.of(fresh.tree)).contains(new ClusterId("abcdefghijklmnopq234"));
        assertThat(lines(fresh)).isEmpty();
    }

    /** A and B have lost their databases, restart a few times, and generate an ID before C returns with the files. */
    @Test
    void theIdOfEmptyNodesDoesNotReplaceTheFilesOfAnother() throws StoreException {
        write(c, "precious", "x", "y", "z");
        c.restart();
        Member[] fresh = {group.replace(a), group.replace(b)};
        for (int i = 0; i < 3; i++) {
            for (Member member : fresh) {
                member.restart();
            }
            form(true, fresh);
        }
        enable(fresh);
        group.pass(1);
        assertThat(ClusterId.of(fresh[1].tree)).isPresent();
        assertThat(fresh[0].tree.index().isForeignTo(c.tree.index())).isFalse();

        form(true, fresh[0], fresh[1], c);
        assertThat(SteppedFakeGroup.files(fresh[0], fresh[1], c)).contains("precious");
        assertThat(c.kept).isEmpty();
        assertThat(fresh[0].kept).isEmpty();
    }
}
