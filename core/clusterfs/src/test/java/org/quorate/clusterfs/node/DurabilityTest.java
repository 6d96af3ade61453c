package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.TreePath;

/** Tests which disks fsync waits for, and that no merge after a power failure undoes it. */
class DurabilityTest extends SteppedGroupTestBase {
    private final List<Result> syncs = new ArrayList<>();

    private void writeAndSync(Member member, String name) {
        write(member, name);
        member.writing.sync(syncs::add);
        group.deliverAll();
    }

    /** Cuts the power of all nodes. Only the disk of node 3 has the last changes. */
    private void losePowerWithTail(int changes) throws StoreException {
        for (int i = 0; i < changes; i++) {
            assertThat(c.tree.apply(new Operation.Create(TreePath.of("tail" + i)), new Stamp(3, 7, 0)))
                    .isEqualTo(Result.OK);
        }
        for (Member member : group.all()) {
            member.restart();
        }
        form(true, a, b);
    }

    @Test
    void fsyncWaitsForTheDisksOfAMajority() {
        b.hangDisk();
        c.hangDisk();
        writeAndSync(a, "new");
        group.pass(10);
        assertThat(syncs).isEmpty();
        b.thawDisk();
        group.deliverAll();
        assertThat(syncs).containsExactly(Result.OK);
        assertThat(List.of(a.syncedVersion, b.syncedVersion))
                .containsOnly(a.tree.root().version());
    }

    @Test
    void aWriterThatIsAheadIsNotAnsweredByDisksThatLackItsChange() {
        a.writing.change(new Operation.Create(TreePath.of("new")), _ -> a.writing.sync(syncs::add));
        a.collectBatch();
        group.deliverAll();
        a.readBatch();
        group.deliverAll();
        assertThat(syncs).containsExactly(Result.OK);
        assertThat(b.syncedVersion).isEqualTo(a.tree.root().version());
    }

    @Test
    void oneOfTwoDisksIsEnoughOnceTheOtherIsLate() throws Exception {
        begin(2);
        formWithDevice(a, b);
        b.hangDisk();
        writeAndSync(a, "first");
        group.pass(1);
        assertThat(syncs).isEmpty();
        group.pass(1);
        writeAndSync(a, "second");
        assertThat(syncs).containsExactly(Result.OK, Result.OK);
    }

    @Test
    void anEvictionDoesNotMakeOneDiskOfThreeEnough() throws Exception {
        form(true, a, b);
        b.stop();
        group.evict(b);
        group.formIn(List.of(1, 2), a);
        writeAndSync(a, "new");
        group.pass(30);
        assertThat(results).containsExactly(Result.OK);
        assertThat(syncs).containsExactly(Result.refused(Errno.EBUSY));
        assertThat(a.lines).anyMatch(line -> line.contains("have not reached the disk of node 2"));
    }

    @Test
    void aNodeThatSaidGoodbyeIsNotAwaited() throws Exception {
        form(true, a, b);
        shutDown(b);
        group.formIn(List.of(1, 2), a);
        writeAndSync(a, "new");
        assertThat(syncs).containsExactly(Result.OK);
    }

    @Test
    void aGoodbyeDoesNotCoverTheNextProcessThatJoinedInAnotherPartition() throws Exception {
        form(true, a, b);
        shutDown(b);
        group.formIn(List.of(1, 2), a);
        form(false, b);
        form(true, a, b);
        b.restart();
        group.formIn(List.of(1, 2), a);
        writeAndSync(a, "new");
        assertThat(results).containsExactly(Result.OK);
        assertThat(syncs).isEmpty();
    }

    @Test
    void aNodeThatRunsOnlyCorosyncIsNotAwaited() throws Exception {
        c.restart();
        group.formIn(ALL, a, b);
        group.pass(1);
        b.restart();
        group.formIn(List.of(1, 3), a);
        writeAndSync(a, "new");
        assertThat(syncs).containsExactly(Result.OK);
        form(true, b, c);
        assertThat(b.writing.progress().orElseThrow().newerFilesOn()).containsExactly(1);
    }

    @Test
    void aVoteThatTheFailedMembersDiskMayNotShowDoesNotCount() throws Exception {
        shutDown(c);
        form(true, a, b);
        b.hangDisk();
        group.formIn(ALL, a, b);
        group.pass(5);
        b.restart();
        group.formIn(List.of(1, 3), a);
        writeAndSync(a, "new");
        group.pass(30);
        assertThat(syncs).containsExactly(Result.refused(Errno.EBUSY));
    }

    @Test
    void fsyncOutlastsAMembershipChangeButNotTheLossOfQuorum() {
        b.hangDisk();
        c.hangDisk();
        writeAndSync(a, "new");
        writeAndSync(c, "other");
        form(false, c);
        c.thawDisk();
        assertThat(c.syncedVersion).isEqualTo(c.tree.root().version());
        form(true, a, b);
        b.thawDisk();
        group.deliverAll();
        assertThat(syncs).containsExactly(Result.refused(Errno.EBUSY), Result.OK);
    }

    @Test
    void inAMixedGroupFsyncWaitsForTheLocalDisk() throws Exception {
        var _ = group.joinOriginal(4);
        group.deliverAll();
        a.hangDisk();
        writeAndSync(a, "new");
        assertThat(syncs).isEmpty();
        a.thawDisk();
        assertThat(syncs).containsExactly(Result.OK);
    }

    @ParameterizedTest(name = "a tail of {0}")
    @ValueSource(ints = {1, 20})
    void aTailThatWasNotSyncedLosesToLaterWritesAndIsKept(int changes) throws Exception {
        long common = a.tree.root().version();
        losePowerWithTail(changes);
        write(a, "gone");
        a.writing.change(new Operation.Delete(TreePath.of("gone")), results::add);
        writeAndSync(a, "synced");
        b.restart();
        form(true, b, c);
        form(true, a, b, c);
        assertThat(files(a, b, c)).containsExactly("synced");
        assertThat(c.kept).containsExactly(common);
        assertThat(a.kept).isEmpty();
    }

    @Test
    void aTailReturnsIfNobodyHasWrittenInItsPlace() throws Exception {
        losePowerWithTail(2);
        form(true, a, b, c);
        assertThat(files(a, b, c)).containsExactly("tail0", "tail1");
        assertThat(group.all()).allMatch(member -> member.kept.isEmpty());
    }

    @Test
    void aNodeThatIsOnlyBehindKeepsNoCopy() throws Exception {
        losePowerWithTail(0);
        write(a, "new");
        form(true, a, b, c);
        assertThat(files(c)).containsExactly("new");
        assertThat(c.kept).isEmpty();
    }
}
