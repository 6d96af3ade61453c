package org.quorate.clusterfs.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RingId;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.node.SteppedFakeGroup.Node;
import org.quorate.clusterfs.replication.ReplicationSettings;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** The guarantees of docs/reference/guarantees.md for the file system, each at the moment at which it is hardest to keep. */
class SafeDeliveryTest extends SteppedGroupTestBase {
    // ---- quorum

    @ParameterizedTest(name = "mixed: {0}")
    @ValueSource(booleans = {false, true})
    void nothingOfANewRingIsAppliedBeforeItsVerdict(boolean isMixed) throws Exception {
        Node[] minority = isMixed ? new Node[] {c, group.joinOriginal(4)} : new Node[] {c};
        group.deliverAll();
        create(c, "lock");

        RingId ring = group.formUndecided(minority);
        group.deliverAll();
        assertThat(results).isEmpty();
        group.decide(ring, false, 3, minority);
        group.deliverAll();

        assertThat(results).hasSize(1).noneMatch(Result::isOk);
        assertThat(files(c)).isEmpty();
    }

    @Test
    void theVerdictOfALaterRingDoesNotCountForAnEarlierOne() {
        create(c, "lock");
        RingId alone = group.formUndecided(c);
        group.deliverAll();

        group.decide(new RingId(1, alone.seq() + 1), true, 3, c);
        group.deliverAll();

        assertThat(results).noneMatch(Result::isOk);
        assertThat(files(c)).isEmpty();
    }

    @Test
    void aGroupThatGainsQuorumInTheSameRingWrites() {
        RingId ring = group.formUndecided(c);
        group.decide(ring, false, 3, c);
        group.deliverAll();

        group.decide(ring, true, 1, c);
        write(c, "new");

        assertThat(results).containsExactly(Result.OK);
    }

    // ---- commits

    @Test
    void aChangeThatOnlyItsSenderHasIsNeverShownAndCannotEraseTheMajoritysLock() {
        for (int i = 0; i < 14; i++) {
            create(c, "ahead" + i);
        }
        IntStream.range(0, 15).forEach(i -> group.deliverNextTo(c));
        group.dropUndelivered();
        assertThat(files(c)).isEmpty();
        assertThat(results).isEmpty();
        form(false, c);
        assertThat(results).hasSize(14).containsOnly(Result.refused(Errno.EIO));

        form(true, a, b);
        write(a, "lock");
        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("lock");
        assertThat(c.kept).isEmpty();
    }

    @Test
    void anAcknowledgedChangeSurvivesThoughTheOthersAreKilledBeforeTheyApplyIt() throws Exception {
        create(a, "acknowledged");
        group.deliverNext();
        IntStream.range(0, 3).forEach(i -> group.deliverNextTo(a));
        assertThat(results).containsExactly(Result.OK);
        assertThat(files(b, c)).isEmpty();

        b.restart();
        c.restart();
        form(true, b, c);
        write(b, "later", "later2");
        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("acknowledged", "later", "later2");
    }

    @Test
    void aCallerOnTheMajoritySideGetsItsResultAcrossAPartition() {
        create(a, "new");
        group.deliverNextTo(a, b);
        form(true, a, b);

        assertThat(results).containsExactly(Result.OK);
        assertThat(files(a, b)).containsExactly("new");
    }

    @Test
    void aStoppedMemberDelaysAMajorityByOneTickAndCatchesUp() {
        c.stop();
        write(a, "first");
        assertThat(results).isEmpty();

        group.pass(1);
        write(b, "second");
        assertThat(results).containsExactly(Result.OK, Result.OK);

        c.resume();
        group.deliverAll();
        assertThat(files(a, b, c)).containsExactly("first", "second");
    }

    @Test
    void withoutAMajorityOfRunningMembersTheCallerHearsWhoIsMissing() {
        b.stop();
        c.stop();
        write(a, "new");
        group.pass(31);

        assertThat(results).containsExactly(Result.refused(Errno.EIO));
        assertThat(files(a)).isEmpty();
        assertThat(a.lines).anyMatch(line -> line.contains("no acknowledgement received from 2/1002, 3/1003"));
    }

    /** When the ring broke, node 3 delivered its own change in the place of the one that it had missed. */
    @Test
    void aLongerLogWithAGapDoesNotReplaceWhatAMajorityConfirmed() throws Exception {
        create(a, "committed");
        for (int i = 0; i < 3; i++) {
            group.deliverNextTo(a, b);
        }
        group.tick();
        group.deliverNextTo(a, b);
        group.deliverNextTo(a);
        assertThat(results).containsExactly(Result.OK);
        assertThat(files(b)).isEmpty();
        create(c, "gap1");
        create(c, "gap2");
        group.deliverNextTo(c);
        group.deliverNextTo(c);
        group.dropUndelivered();

        form(true, b, c);

        assertThat(files(a, b, c)).containsExactly("committed");
    }

    @Test
    void membersThatDeliveredDifferentChangesExchangeTheirStatesAgain() {
        create(a, "torn");
        group.deliverNextTo(a, b);
        write(b, "whole");

        assertThat(files(a, b, c)).containsExactly("torn", "whole");
        assertThat(results).containsExactly(Result.OK, Result.OK);
    }

    @Test
    void concurrentWritersShareAcknowledgements() {
        IntStream.range(0, 100).forEach(i -> create(group.member(1 + i % 3), "f" + i));

        assertThat(group.deliverAll()).isEqualTo(100 + 2 * 3);
        assertThat(results).hasSize(100).containsOnly(Result.OK);
    }

    @Test
    void oneAcknowledgementCoversABatch() {
        List.of(a, b, c).forEach(Member::collectBatch);
        IntStream.range(0, 8).forEach(i -> create(a, "f" + i));
        group.deliverAll();
        List.of(a, b, c).forEach(Member::readBatch);

        assertThat(group.deliverAll()).isEqualTo(3);
        assertThat(results).hasSize(8).containsOnly(Result.OK);
    }

    @Test
    void aWriterNeedsTheAcknowledgementsOfAllOthersButNotItsOwn() {
        create(c, "new");
        group.deliverNext();
        group.deliverNext();
        assertThat(results).isEmpty();

        group.deliverNext();
        assertThat(results).containsExactly(Result.OK);
        assertThat(files(a, b)).isEmpty();

        group.deliverAll();
        assertThat(files(a, b, c)).containsExactly("new");
    }

    @Test
    void aWriterThatCommitsFirstStillConfirmsToTheOthers() {
        c.stop();
        write(a, "first");
        group.pass(1);
        create(a, "second");
        group.deliverNext();
        a.collectBatch();
        group.deliverAll();

        a.readBatch();
        assertThat(results).containsExactly(Result.OK, Result.OK);
        group.deliverAll();
        assertThat(files(a, b)).containsExactly("first", "second");
    }

    @Test
    void aWriterThatIsAheadIsNotTakenForDiverged() {
        group.pass((int) ReplicationSettings.DEFAULT.verifyEvery() - 1);
        create(c, "new");
        c.stop();
        group.deliverNext();
        group.tick();
        c.resume();
        group.deliverAll();

        assertThat(c.lines).last().isEqualTo("skip verification - no checksum saved");
        assertThat(b.lines).last().isEqualTo("data verification successful");
        assertThat(files(a, b, c)).containsExactly("new");
    }

    // ---- appends

    @Test
    void aStoppedAppenderOverwritesNothing() {
        TreePath log = TreePath.of("old");
        c.writing.append(log, "three\n".getBytes(US_ASCII), results::add);
        c.stop();
        for (int i = 0; i < 8; i++) {
            a.writing.append(log, "one\n".getBytes(US_ASCII), results::add);
            group.pass(1);
        }
        c.resume();
        group.deliverAll();

        assertThat(results).hasSize(9).allMatch(Result::isOk);
        assertThat(files(a, b, c)).isEmpty();
        assertThat(Objects.requireNonNull(a.tree.find(log)).content())
                .asString()
                .isEqualTo("three\n" + "one\n".repeat(8));
    }

    @Test
    void aCallersWriteAtTheOffsetOfAtomicAppendsIsTooLarge() {
        a.writing.change(Operation.Write.atomicAppend(TreePath.of("old"), new byte[1]), results::add);
        group.deliverAll();

        assertThat(results).containsExactly(Result.refused(Errno.EFBIG));
    }

    // ---- mixed groups

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aChangeIsAppliedOnceWhenPmxcfsJoinsMeanwhile(int delivered) throws Exception {
        create(b, "new");
        IntStream.range(0, delivered).forEach(i -> group.deliverNext());

        SteppedFakeGroup.PmxcfsMember pmxcfsMember = group.joinOriginal(4);
        group.deliverAll();
        write(a, "mixed");

        assertThat(results).containsExactly(Result.OK, Result.OK);
        assertThat(files(a, b, c, pmxcfsMember)).containsExactly("mixed", "new");
        assertThat(pmxcfsMember.lines).noneMatch(line -> line.contains("unknown") || line.contains("leaving"));
    }

    // ---- local mode and lowered votes

    @ParameterizedTest(name = "mixed: {0}")
    @ValueSource(booleans = {false, true})
    void changesInLocalModeDoNotReplaceWhatAQuorumWrote(boolean isMixed) throws Exception {
        Node[] quorate = isMixed ? new Node[] {a, b, group.joinOriginal(4)} : new Node[] {a, b};
        group.deliverAll();
        long common = c.tree.root().version();
        form(true, quorate);
        c.writeLocally("l1", "l2", "l3", "l4", "l5");
        write(a, "guest");

        group.formOfAll();
        group.deliverAll();

        assertThat(files(a, b, c)).isEqualTo(files(quorate)).containsExactly("guest");
        assertThat(c.kept).containsExactly(common);
        assertThat(c.lines).anyMatch(line -> line.contains("quorate fs conflicts"));
    }

    @Test
    void aRepairInLocalModeHoldsIfNobodyElseWrote() throws Exception {
        form(true, a, b);
        c.writeLocally("repair");

        form(true, a, b, c);
        assertThat(files(a, b, c)).containsExactly("repair");

        form(true, b, c);
        write(b, "later");
        form(true, a, b, c);
        assertThat(files(a, b, c)).containsExactly("later", "repair");
        assertThat(List.of(a, b, c)).allMatch(member -> member.kept.isEmpty());
    }

    @Test
    void aNodeThatStartsFirstAfterLocalModeStillLoses() throws Exception {
        form(true, a, b);
        c.writeLocally("l1", "l2");
        write(a, "guest");
        form(true, c);
        write(c, "at-boot");
        c.restart();

        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("guest");
        assertThat(c.kept).hasSize(1);
    }

    @Test
    void loweredVotesDoNotReplaceWhatAQuorumWrote() throws Exception {
        group.formForced(c);
        form(true, a, b);
        write(c, "f1", "f2", "f3");
        write(a, "guest");
        c.restart();

        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("guest");
        assertThat(c.kept).hasSize(1);
    }

    @Test
    void withLoweredVotesOnBothSidesTheLoserIsKept() {
        group.formForced(a);
        group.formForced(c);
        write(a, "a1");
        write(c, "c1", "c2");

        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("c1", "c2");
        assertThat(a.kept).hasSize(1);
        assertThat(b.kept).isEmpty();
    }

    /** The node that failed is one version ahead of the survivor's last commit, and the survivor has that change pending. */
    @Test
    void theSurvivorWithLoweredVotesWinsIfItHasAllThatWasAcknowledged() {
        create(a, "last");
        group.deliverNext();
        IntStream.range(0, 3).forEach(i -> group.deliverNextTo(a));
        form(false, c);
        group.formForced(c);
        write(c, "forced");

        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("forced", "last");
        assertThat(List.of(a, b, c)).allMatch(member -> member.kept.isEmpty());
    }

    /** Both sides are quorate, as with two_node. The winner rewrites one file, so no entry of its tree shows when the two diverged. */
    @ParameterizedTest(name = "node {0} wins")
    @ValueSource(ints = {1, 2})
    void aTreeThatLosesAfterASplitBrainIsKept(int winning) {
        Member winner = group.member(winning);
        Member loser = group.member(3 - winning);
        long common = a.tree.root().version();
        form(true, a);
        form(true, b, c);
        write(loser, "lost");
        for (int i = 0; i < 3; i++) {
            winner.writing.append(TreePath.of("old"), new byte[1], results::add);
        }
        group.deliverAll();

        form(true, a, b, c);

        assertThat(files(a, b, c)).isEmpty();
        assertThat(loser.kept).containsExactly(common);
        assertThat(winner.kept).isEmpty();
    }

    @Test
    void aNodeThatIsMerelyBehindKeepsNothing() {
        form(true, a);
        write(a, "alone");
        form(true, a, b);
        write(b, "together");
        form(true, c);

        form(true, a, b, c);

        assertThat(files(a, b, c)).containsExactly("alone", "together");
        assertThat(List.of(a, b, c)).allMatch(member -> member.kept.isEmpty());
    }

    @Test
    void aTruncateOfAFileThatAnotherNodeHasJustEmptiedLeavesData() {
        TreePath path = TreePath.of("old");
        a.writing.change(new Operation.Write(path, 0, new byte[] {1, 2, 3}, false), results::add);
        group.deliverAll();

        a.writing.change(Operation.Write.truncateTo(path, 0), results::add);
        b.writing.change(Operation.Write.truncateTo(path, 2), results::add);
        group.deliverAll();

        assertThat(results).hasSize(3).allMatch(Result::isOk);
        assertThat(c.tree.find(path)).returns(true, Entry::hasData).returns(2, Entry::size);
    }
}
