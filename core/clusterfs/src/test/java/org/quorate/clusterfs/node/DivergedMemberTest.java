package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.node.SteppedFakeGroup.PmxcfsMember;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;

/** Tests what Quorate's members keep when their files and those of Proxmox's pmxcfs have diverged. */
@SuppressWarnings("NullAway.Init") // The field is set in addProxmox.
class DivergedMemberTest extends SteppedGroupTestBase {
    private static final Stamp STAMP = new Stamp(4, 7, 0);

    private PmxcfsMember proxmox;

    @BeforeEach
    void addProxmox() throws StoreException {
        proxmox = group.joinOriginal(4);
        group.pass(10);
    }

    @Test
    void whatOnlyTheLoserHasAppliedIsKept() {
        proxmox.tree.apply(new Operation.MakeDirectory(TreePath.of("dir")), STAMP);
        send(new Operation.Create(TreePath.of("dir/tmp")));
        send(write("dir/tmp", "guest"));
        send(new Operation.Rename(TreePath.of("dir/tmp"), TreePath.of("dir/101.conf")));
        group.deliverAll();
        assertThat(proxmox.groupReplicator.mode()).as("found without a tick").isEqualTo(SyncMode.LEAVE);

        leaveAndReturn(5);

        assertThat(proxmox.tree.find(TreePath.of("dir"))).isNull();
        assertThat(List.of(a, b, c)).allSatisfy(member -> {
            assertThat(member.keptTrees).hasSize(1);
            assertThat(content(member.keptTrees.getFirst(), "dir/101.conf")).isEqualTo("guest");
        });
    }

    @Test
    void aWriteToAGuestOfAnotherNodeIsKeptUnderAnotherName() {
        for (String directory : List.of("nodes", "nodes/a", "nodes/b", "nodes/a/lxc", "nodes/b/lxc")) {
            send(new Operation.MakeDirectory(TreePath.of(directory)));
        }
        send(new Operation.Create(TreePath.of("nodes/a/lxc/100.conf")));
        group.deliverAll();
        proxmox.tree.apply(
                new Operation.Rename(TreePath.of("nodes/a/lxc/100.conf"), TreePath.of("nodes/b/lxc/100.conf")), STAMP);
        send(write("nodes/b/lxc/100.conf", "edited"));
        group.deliverAll();

        leaveAndReturn(5);

        assertThat(content(a.keptTrees.getFirst(), "nodes/b/lxc/100.conf.refused"))
                .isEqualTo("edited");
    }

    /** The winner's entries alone would show a node that is merely behind. */
    @Test
    void aWinnerThatMerelyLacksAFileMakesTheLosersKeepACopy() {
        write(a, "lacking");
        proxmox.tree.apply(new Operation.Delete(TreePath.of("lacking")), STAMP);
        group.pass(8);

        leaveAndReturn(0);

        assertThat(SteppedFakeGroup.files(a, b, c, proxmox)).isEmpty();
        assertThat(List.of(a, b, c))
                .allSatisfy(member -> assertThat(member.kept).hasSize(1));
    }

    @Test
    void aMemberThatIsMerelyBehindIsNoDivergence() {
        send(write("missing", "refused by all"));
        group.pass(1);

        leaveAndReturn(3);

        assertThat(List.of(a, b, c)).allSatisfy(member -> {
            assertThat(member.kept).isEmpty();
            assertThat(member.lines).noneMatch(line -> line.contains("diverged"));
        });
    }

    @Test
    void aMemberThatIsAheadAfterAPartitionIsNoDivergence() {
        form(false, a);
        form(true, b, c, proxmox);
        write(b, "new");

        form(true, a, b, c, proxmox);

        assertThat(SteppedFakeGroup.files(a, b, c, proxmox)).containsExactly("new");
        assertThat(a.kept).isEmpty();
        assertThat(a.lines).noneMatch(line -> line.contains("diverged"));
    }

    @Test
    void requestsOfTwoMembersWithAChangeBetweenThemFindNoDifference() {
        write(a, "first");
        a.stop();
        for (int second = 0; second < 12; second++) {
            group.tick();
            create(b, "between" + second);
        }
        a.resume();
        group.pass(10);

        assertThat(proxmox.lines)
                .anyMatch(line -> line.startsWith("skip verification"))
                .noneMatch(line -> line.contains("wrong checksum"));
    }

    /** Release 1.1.1 has a commit log too, and removes the target. */
    @Test
    void aRefusedRenameMakesAGroupWithoutProxmoxExchangeStates() {
        group.leave(proxmox);
        group.deliverAll();
        for (Operation change : List.of(
                new Operation.MakeDirectory(TreePath.of("from")), new Operation.MakeDirectory(TreePath.of("to")))) {
            a.writing.change(change, results::add);
        }
        group.deliverAll();
        a.lines.clear();

        create(a, "from/file");
        b.writing.change(new Operation.Rename(TreePath.of("from"), TreePath.of("to")), results::add);
        group.deliverAll();

        assertThat(SteppedFakeGroup.files(a, b, c)).containsExactly("from", "to");
        assertThat(a.lines).contains("received all states");
    }

    /** Takes Proxmox's member out of the group, but not out of the ring, while the others make some changes. */
    private void leaveAndReturn(int changes) {
        group.regroup(a, b, c);
        for (int i = 0; i < changes; i++) {
            write(a, "old" + i);
        }
        proxmox.groupReplicator.connectionLost(group.now());
        proxmox.groupReplicator.connectionRestored(group.now());
        group.regroup(a, b, c, proxmox);
        assertThat(proxmox.tree.checksum()).isEqualTo(a.tree.checksum());
    }

    private void send(Operation operation) {
        proxmox.groupReplicator.send(
                TreeOperationCodec.subtype(operation), TreeOperationCodec.encode(operation), group.now(), results::add);
    }

    private static Operation write(String path, String text) {
        return new Operation.Write(TreePath.of(path), 0, text.getBytes(UTF_8), false);
    }

    private static String content(Tree tree, String path) {
        return new String(requireNonNull(tree.find(TreePath.of(path))).content(), UTF_8);
    }
}
