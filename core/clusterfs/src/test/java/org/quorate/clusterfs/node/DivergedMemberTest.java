package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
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

    /** Rings without quorum have no number by which they could be told apart. */
    @Test
    void aMemberThatIsAheadBetweenTwoRingsWithoutQuorumIsNoDivergence() {
        form(false, a, proxmox);
        form(false, a);
        form(true, b, c, proxmox);
        write(b, "new");

        form(false, a, proxmox);

        assertThat(SteppedFakeGroup.files(a, proxmox)).containsExactly("new");
        assertThat(a.kept).isEmpty();
        assertThat(a.lines).noneMatch(line -> line.contains("diverged"));
    }

    @Test
    void aCopyIsKeptIfTheWinnerLeavesDuringTheFirstExchange() {
        write(a, "lacking");
        proxmox.tree.apply(new Operation.Delete(TreePath.of("lacking")), STAMP);
        group.pass(8);
        group.regroup(a, b, c);
        rejoinProxmox();
        group.beginToRegroup(a, b, c, proxmox);
        while (a.lines.stream().noneMatch(line -> line.contains("diverged"))) {
            assertThat(group.deliverNext()).isTrue();
        }
        group.dropUndelivered();

        leaveAndReturn(0);

        assertThat(SteppedFakeGroup.files(a, proxmox)).isEmpty();
        assertThat(a.kept).hasSize(1);
    }

    /** The requester is the odd one, so Proxmox's member is still out when the other members of Quorate have returned. */
    @Test
    void aRequesterThatLosesToAnotherReleaseOfQuorateKeepsACopy() {
        write(a, "lacking");
        for (Tree other : List.of(b.tree, c.tree, proxmox.tree)) {
            other.apply(new Operation.Delete(TreePath.of("lacking")), STAMP);
        }
        group.pass(8);
        group.regroup(a);
        for (Member left : List.of(b, c)) {
            left.writing.membersChanged(PmxcfsGroup.DCDB, List.of(a.id), false);
        }

        group.regroup(a, b, c);

        assertThat(SteppedFakeGroup.files(a, b, c)).isEmpty();
        assertThat(a.kept).hasSize(1);
        assertThat(a.lines).anyMatch(line -> line.contains("diverged"));
    }

    @Test
    void aSecondRequestBeforeTheLoserHasLeftDropsNoRefusedChange() {
        proxmox.tree.apply(new Operation.MakeDirectory(TreePath.of("dir")), STAMP);
        send(write("dir/101.conf", "guest"));
        create(b, "old-between");
        send(write("dir/102.conf", "guest"));
        send(new Operation.Create(TreePath.of("old-later")));
        // Each member asks before it is delivered the request of another.
        a.stop();
        group.deliverAll();
        group.tick();
        group.tick();
        a.resume();
        group.deliverAll();

        leaveAndReturn(5);

        assertThat(b.keptTrees).hasSize(1);
        assertThat(content(b.keptTrees.getFirst(), "dir/101.conf")).isEqualTo("guest");
    }

    /** A restore without paths overwrites what is not above the common version, and deletes what the copy lacks. */
    @Test
    void aCopyOfRefusedChangesDoesNotRevertTheWinner() {
        write(a, "source");
        proxmox.tree.apply(new Operation.Create(TreePath.of("file")), STAMP);
        send(write("file", "earlier"));
        send(new Operation.Rename(TreePath.of("source"), TreePath.of("refused/by/all")));
        group.deliverAll();
        group.regroup(a, b, c);
        write(a, "file");

        leaveAndReturn(5);

        assertThat(content(a.keptTrees.getFirst(), "file")).isEqualTo("earlier");
        assertThat(requireNonNull(a.tree.find(TreePath.of("file"))).version()).isGreaterThan(a.kept.getFirst());
        assertThat(a.keptTrees.getFirst().find(TreePath.of("source"))).isNotNull();
    }

    /** If a release computed other checksums of equal trees, each comparison would make it leave, and so cause the next one. */
    @Test
    void anExchangeAloneCausesNoComparisonButThatOfTheLowestMember() {
        proxmox.lines.clear();

        leaveAndReturn(0);
        group.pass(30);

        assertThat(proxmox.lines).containsOnlyOnce("data verification successful");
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
        rejoinProxmox();
        group.regroup(a, b, c, proxmox);
        assertThat(proxmox.tree.checksum()).isEqualTo(a.tree.checksum());
    }

    private void rejoinProxmox() {
        proxmox.groupReplicator.connectionLost(group.now());
        proxmox.groupReplicator.connectionRestored(group.now());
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
