package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.node.SteppedFakeGroup.Node;
import org.quorate.clusterfs.node.SteppedFakeGroup.PmxcfsMember;
import org.quorate.clusterfs.node.WriteQuorumRule.Count;
import org.quorate.clusterfs.replication.SyncMode;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** Sequences of failures in which the wrong tree could win a merge, or an acknowledged change could be lost. */
class MergeHazardsTest {
    private static final TreePath LOG = TreePath.of("old");

    private SteppedFakeGroup group;
    private Member a;
    private Member b;

    @BeforeEach
    void threeNodes() throws Exception {
        nodes(3);
    }

    private void nodes(int count) throws Exception {
        group = new SteppedFakeGroup(count);
        a = group.member(1);
        b = group.member(2);
        write(a, "old", "older");
    }

    private static List<Result> create(Member member, String... names) {
        List<Result> results = new ArrayList<>();
        for (String name : names) {
            member.writing.change(new Operation.Create(TreePath.of(name)), results::add);
        }
        return results;
    }

    /** Creates files, each of which has to be acknowledged. */
    private void write(Member member, String... names) {
        group.deliverAll();
        List<Result> results = create(member, names);
        group.deliverAll();
        assertThat(results).hasSize(names.length).containsOnly(Result.OK);
    }

    private void form(boolean quorate, Node... ring) {
        group.form(quorate, ring);
        group.deliverAll();
    }

    @Test
    void aMemberThatMissesAnUpdateJoinsAgain() throws Exception {
        Member c = group.member(3);
        form(true, a, b);
        write(a, "new");
        group.form(true, a, c);
        while (c.writing.mode(PmxcfsGroup.DCDB) != SyncMode.UPDATE) {
            assertThat(group.deliverNext()).isTrue();
        }

        group.deliverNextTo(a);
        group.deliverAll();

        assertThat(c.lines).contains("an update from the leader is missing - trigger resync");
        assertThat(c.writing.mode(PmxcfsGroup.DCDB)).isEqualTo(SyncMode.LEAVE);
        assertThat(c.tree.hasFailed()).isFalse();
    }

    /** Two nodes are a majority, and nothing that a majority shows may be rolled back. */
    @Test
    void aForcedTreeThatAMajorityHasAcceptedWinsAgainstALongerOne() {
        Member c = group.member(3);
        group.formForced(a);
        group.formForced(c);
        write(a, "accepted");
        write(c, "late1", "late2", "late3");
        form(true, a, b);

        form(true, a, b, c);

        assertThat(files(c)).containsExactly("accepted");
        assertThat(c.kept).hasSize(1);
    }

    /** The exchange is a sync request, two hellos, two states and then the updates. */
    @ParameterizedTest(name = "cut after {0} messages")
    @ValueSource(ints = {4, 5, 10})
    void aTreeFromLocalModeThatNoOtherNodeHasTakenStillYields(int delivered) throws Exception {
        Member c = group.member(3);
        form(false, a);
        c.writeLocally("l1", "l2", "l3", "l4", "l5");
        group.form(true, b, c);
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());
        group.dropUndelivered();
        form(false, c);
        form(true, a, b);
        write(a, "guest");

        form(true, a, b, c);

        assertThat(files(a)).as("copies kept: %s", a.kept).contains("guest");
    }

    @Test
    void aRestartOfPmxcfsUnderLoweredVotesLosesNothing() throws Exception {
        nodes(4);
        PmxcfsMember pmxcfsMember = group.joinOriginal(5);
        group.deliverAll();
        group.formForced(a, pmxcfsMember);
        write(a, "together");
        group.formCounted(new Count(2, 2, 0, true), a);
        write(a, "meanwhile");

        group.formForced(a, pmxcfsMember);
        group.deliverAll();

        assertThat(files(a)).containsExactly("meanwhile", "together");
    }

    @Test
    void aForcedTreeWinsAgainstItsOwnPast() throws Exception {
        nodes(5);
        Member c = group.member(3);
        Member d = group.member(4);
        group.formForced(a, b);
        write(a, "together");
        group.formForced(a);
        write(a, "alone");
        form(true, b, c, d);

        form(true, a, b, c, d);

        assertThat(files(a)).containsExactly("alone", "together");
    }

    /** Node 1 fails right after it has answered its caller, so node 2 has the change only in its log when its votes are lowered. */
    @Test
    void aSurvivorWithLoweredVotesDefendsAQuorumsChangeThatItHadPending() throws Exception {
        Member c = group.member(3);
        form(true, a, b);
        c.writeLocally("l1", "l2", "l3");
        List<Result> results = create(a, "guest");
        group.deliverNext();
        IntStream.range(0, 2).forEach(i -> group.deliverNextTo(a));
        assertThat(results).containsExactly(Result.OK);
        group.formForced(b);
        group.deliverAll();

        form(true, b, c);

        assertThat(files(c)).containsExactly("guest");
        assertThat(c.kept).hasSize(1);
    }

    /** The same, but node 3 was still a member when the others committed the change without it. */
    @Test
    void aSurvivorWithLoweredVotesDefendsAChangeThatItHadConfirmed() throws Exception {
        Member c = group.member(3);
        c.stop();
        List<Result> results = create(a, "guest");
        group.deliverAll();
        group.tick();
        IntStream.range(0, 2).forEach(i -> group.deliverNextTo(a));
        assertThat(results).containsExactly(Result.OK);
        assertThat(files(b)).isEmpty();
        c.restart();
        c.writeLocally("l1", "l2", "l3");
        group.formForced(b);
        group.deliverAll();

        form(true, b, c);

        assertThat(files(c)).containsExactly("guest");
        assertThat(c.kept).hasSize(1);
    }

    @Test
    void aQuorumWithAQDeviceWinsThoughItsNodeWasInLocalModeBefore() throws Exception {
        nodes(2);
        a.writeLocally();
        b.writeLocally("l1", "l2", "l3");
        group.formCounted(new Count(3, 2, 1, true), a);
        group.deliverAll();
        assertThat(a.writing.acceptStaleFiles()).isTrue();
        write(a, "guest");

        group.formCounted(new Count(3, 3, 1, true), a, b);
        group.deliverAll();

        assertThat(files(a)).contains("guest");
    }

    /** With the algorithm lms the QDevice of three nodes has two votes. */
    @Test
    void loweredVotesOfTwoNodesYieldToOneNodeWithAQDevice() throws Exception {
        Member c = group.member(3);
        group.formCounted(new Count(5, 3, 2, true), a);
        group.formCounted(new Count(2, 2, 2, true), b, c);
        write(a, "guest");
        write(b, "f1", "f2");

        group.formCounted(new Count(5, 5, 2, true), a, b, c);
        group.deliverAll();

        assertThat(files(a)).contains("guest");
    }

    @Test
    void loweredVotesYieldToAMajorityWithLastManStanding() throws Exception {
        Member c = group.member(3);
        group.formCounted(new Count(3, 2, 0, false), a, b);
        group.formCounted(new Count(1, 1, 0, false), c);
        write(a, "guest");
        write(c, "f1", "f2");

        group.formCounted(new Count(3, 3, 0, false), a, b, c);
        group.deliverAll();

        assertThat(files(a)).contains("guest");
    }

    @Test
    void aRebootAfterAQuorumWithAQDeviceIsNoConflict() throws Exception {
        nodes(4);
        Member c = group.member(3);
        Member d = group.member(4);
        group.formCounted(new Count(5, 3, 1, true), a, b);
        write(a, "half");
        b.restart();
        group.formCounted(new Count(5, 4, 1, true), a, c, d);
        write(a, "later");

        group.formCounted(new Count(5, 5, 1, true), a, b, c, d);
        group.deliverAll();

        assertThat(files(b)).containsExactly("half", "later");
        assertThat(b.kept).isEmpty();
    }

    /** Node 2 has both changes and keeps running. Node 1 has applied the first only, and node 3 has acknowledged both. */
    @Test
    void aPowerFailureOfOneNodeDoesNotDropWhatAnotherHasPending() throws Exception {
        Member c = group.member(3);
        byte[] synced = a.logFile();
        List<Result> results = create(c, "first", "second");
        IntStream.range(0, 4).forEach(i -> group.deliverNext());
        group.deliverNextTo(a, c);
        IntStream.range(0, 3).forEach(i -> group.deliverNextTo(c));
        assertThat(results).containsExactly(Result.OK, Result.OK);
        assertThat(files(a)).containsExactly("first");
        group.dropUndelivered();

        a.restartWithLogFile(synced);
        form(true, a, b);

        assertThat(files(b)).containsExactly("first", "second");
    }

    /**
     * This is the same case after an mtime change, such as a lock renewal, which gives the root that time and not the
     * message's.
     */
    @Test
    void aPowerFailureAfterAChangeOfAnMtimeDoesNotDropWhatAnotherHasPending() throws Exception {
        Member c = group.member(3);
        byte[] synced = a.logFile();
        c.writing.change(new Operation.SetMtime(LOG, 1234), result -> {});
        List<Result> results = create(c, "second");
        IntStream.range(0, 4).forEach(i -> group.deliverNext());
        group.deliverNextTo(a, c);
        IntStream.range(0, 3).forEach(i -> group.deliverNextTo(c));
        assertThat(results).containsExactly(Result.OK);
        assertThat(a.tree.root().mtime()).isEqualTo(1234);
        group.dropUndelivered();

        a.restartWithLogFile(synced);
        form(true, a, b);

        assertThat(files(b)).containsExactly("second");
    }

    /** An append of pmxcfs has moved the end of the file, so node 1 corrects its own append after pmxcfs has left. */
    @Test
    void aCorrectionDoesNotTruncateAnAtomicAppend() throws Exception {
        PmxcfsMember pmxcfsMember = group.joinOriginal(4);
        group.deliverAll();
        a.writing.append(LOG, "one\n".getBytes(US_ASCII), result -> {});
        group.deliverNext();
        Operation write = new Operation.Write(LOG, 0, "four\n".getBytes(US_ASCII), false);
        pmxcfsMember.groupReplicator.send(
                TreeOperationCodec.subtype(write), TreeOperationCodec.encode(write), group.now(), result -> {});
        group.deliverNext();
        group.deliverNext();
        group.leave(pmxcfsMember);
        List<Result> results = new ArrayList<>();
        b.writing.append(LOG, "two\n".getBytes(US_ASCII), results::add);

        while (group.deliverNext()) {
            if (results.stream().anyMatch(Result::isOk)) {
                assertThat(Objects.requireNonNull(b.tree.find(LOG)).content())
                        .asString()
                        .contains("two\n");
            }
        }
        assertThat(results).singleElement().matches(Result::isOk);
    }

    /** The append is held during an exchange. Node 2 misses the last state when the ring changes, and the others get it. */
    @Test
    void aHeldAppendThatOthersHaveLoggedIsAppliedOnce() throws Exception {
        Member c = group.member(3);
        List<Result> results = new ArrayList<>();
        a.writing.append(LOG, "one\n".getBytes(US_ASCII), results::add);
        group.formOfAll();
        IntStream.range(0, 7).forEach(i -> group.deliverNext());
        group.deliverNextTo(a, c);

        group.formOfAll();
        group.deliverAll();

        assertThat(results).hasSize(1);
        assertThat(Objects.requireNonNull(a.tree.find(LOG)).content())
                .asString()
                .isEqualTo("one\n");
    }

    /** The ring broke while node 1 was writing. No other node got the change, and its caller got EIO. */
    @Test
    void aRepairHoldsAgainstAChangeThatWasNeverCommitted() throws Exception {
        Member c = group.member(3);
        List<Result> results = create(a, "refused");
        group.deliverNextTo(a);
        group.dropUndelivered();
        List.of(a, b, c).forEach(member -> form(false, member));
        assertThat(results).singleElement().matches(result -> !result.isOk());
        c.writeLocally("repair");

        form(true, a, b, c);

        assertThat(files(c)).contains("repair");
    }

    @Test
    void aCallerGetsItsResultWhenPmxcfsJoinsWhileAnotherWriterIsAhead() throws Exception {
        Member c = group.member(3);
        create(c, "ahead");
        c.stop();
        group.deliverAll();
        List<Result> results = create(b, "pending");
        c.resume();
        group.deliverNext();
        assertThat(files(c)).containsExactly("ahead");
        assertThat(files(b)).isEmpty();

        PmxcfsMember pmxcfsMember = group.joinOriginal(4);
        group.deliverAll();

        assertThat(results).containsExactly(Result.OK);
        assertThat(List.of(a, b, c, pmxcfsMember))
                .allSatisfy(node -> assertThat(files(node)).containsExactly("ahead", "pending"));
    }

    @Test
    void aMixedGroupWithoutQuorumAppliesNoPendingChange() throws Exception {
        nodes(5);
        Member c = group.member(3);
        Member d = group.member(4);
        group.leave(group.member(5));
        group.deliverAll();
        create(a, "p1", "p2", "p3");
        IntStream.range(0, 3).forEach(i -> group.deliverNextTo(a));
        group.dropUndelivered();
        form(false, a);
        form(true, b, c, d);
        write(b, "lock");
        var _ = group.joinOriginalTo(5, a);
        group.deliverAll();
        form(true, a, b, c, d);

        assertThat(files(b)).contains("lock");
    }
}
