package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.node.WriteQuorumRule.Count;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.TreePath;

/** Tests two nodes whose qnetd keeps a record. */
class WitnessTest extends SteppedGroupTestBase {
    private final FakeWitness witness = new FakeWitness();

    @BeforeEach
    @Override
    void threeNodes() throws StoreException {
        begin(2);
        group.witness = witness;
        blackout();
        together();
    }

    private void blackout() throws StoreException {
        a.restart();
        b.restart();
    }

    /** Lets both nodes poll the witness, and agree on it. */
    private void together() {
        formWithDevice(a, b);
        group.pass(11);
    }

    private static ReplicationProgress progress(Member member) {
        return member.writing.progress().orElseThrow();
    }

    private void assertWrites(Member member, String name) {
        results.clear();
        write(member, name);
        assertThat(results).containsExactly(Result.OK);
    }

    private void assertWaits(Member member, String why) {
        results.clear();
        write(member, "refused");
        group.pass(11);
        assertThat(results).isEmpty();
        assertThat(progress(member).newerFilesOn()).containsExactly(3 - member.id.nodeId());
        assertThat(progress(member).reason()).contains(why, "quorate fs accept-stale");
    }

    @Test
    void afterABlackoutTheFirstNodeWritesAndTheOtherThenWaitsForIt() throws Exception {
        assertThat(a.lines).containsOnlyOnce("qnetd is the witness of both nodes, so either can boot alone");
        blackout();
        formWithDevice(b);
        assertWrites(b, "alone");

        blackout();
        formWithDevice(a);
        assertWaits(a, "qnetd has recorded");

        together();
        assertThat(files(a, b)).containsExactly("alone", "refused");
        blackout();
        formWithDevice(a);
        assertWrites(a, "again");
    }

    @Test
    void aNodeThatOutlivesItsPeerWithoutWritingDoesNotHoldItBack() throws Exception {
        a.restart();
        formWithDevice(b);
        group.pass(30);
        assertThat(progress(b).stalledSeconds()).isZero();
        b.restart();

        formWithDevice(a);
        assertWrites(a, "alone");
    }

    @Test
    void aDormantNodeWritesAfterARestartOfPmxcfs() throws Exception {
        a.restart();
        formWithDevice(b);
        shutDown(b);

        formWithDevice(b);
        assertWrites(b, "restarted");
    }

    @Test
    void afterTenMinutesADormantNodeIsTheLastOneRunning() throws Exception {
        a.restart();
        formWithDevice(b);
        group.pass(600);
        b.restart();
        witness.loseDisk();

        formWithDevice(b);
        assertWrites(b, "last");
    }

    @Test
    void aNodeWithLoweredVotesGoesOnWhenTheQdeviceVotesAgain() throws Exception {
        formWithDevice(b);
        assertWrites(b, "given-up");
        blackout();
        group.formForced(a);
        assertWrites(a, "forced");

        formWithDevice(a);
        assertWrites(a, "voted");
    }

    @Test
    void anFsyncWakesADormantNode() {
        formWithDevice(b);

        b.writing.sync(results::add);
        group.deliverAll();

        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void aDormantNodeBeginsItsTermWhenTheRecordIsLost() throws Exception {
        formWithDevice(b);
        witness.loseDisk();
        group.pass(11);
        b.restart();

        formWithDevice(b);
        assertWrites(b, "last");
    }

    @Test
    void aPausedNodeWaitsEvenIfTheRecordIsLostAfterwards() throws Exception {
        formWithDevice(b);
        assertWrites(b, "newest");

        formWithDevice(a);
        assertWaits(a, "qnetd has recorded");
        b.restart();
        witness.loseDisk();
        formWithDevice(a);
        assertWaits(a, "qnetd has no record");
    }

    @Test
    void aDormantNodeIsNotCurrentWhenItsPeerReturnsWithoutPmxcfs() throws Exception {
        formWithDevice(b);
        a.restart();
        formWithDevice(a);
        assertWrites(a, "newest");
        witness.isReachable = false;

        group.decide(group.formUndecided(b), true, new Count(3, 2, 1, true), List.of(1, 2), b);
        assertWaits(b, "may have newer files");
    }

    @Test
    void withoutAQdeviceAWaitDoesNotBlameQnetd() throws Exception {
        blackout();
        witness.loseDisk();
        group.formCounted(new Count(2, 2, 0, true), a);
        group.deliverAll();

        assertWaits(a, "may have newer files; start pmxcfs");
    }

    @Test
    void anEmptyRecordVouchesForNobodyUntilBothHaveAgreedOnIt() throws Exception {
        blackout();
        witness.loseDisk();
        formWithDevice(a);
        assertWaits(a, "qnetd has no record");

        together();
        blackout();
        formWithDevice(a);
        assertWrites(a, "alone");
    }

    @Test
    void aPeerThatDoesNotUseTheWitnessEndsTheTrust() throws Exception {
        witness.unsupported.add(2);
        group.pass(11);
        assertThat(a.lines).anyMatch(line -> line.startsWith("the nodes have no witness any more"));
        formWithDevice(b);
        assertWrites(b, "unrecorded");

        blackout();
        formWithDevice(a);
        assertWaits(a, "qnetd has no record");
    }

    @Test
    void aSurvivorGoesOnIfTheRecordCannotBeStoredButALoneBootDoesNot() throws Exception {
        witness.isStored = false;
        formWithDevice(b);
        assertWrites(b, "failover");

        witness.isStored = true;
        together();
        blackout();
        witness.isStored = false;
        formWithDevice(a);
        assertWaits(a, "cannot write");
        witness.isStored = true;
        group.pass(11);
        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void aSurvivorWaitsForTheAnswerWhileItNeedsTheVote() {
        witness.isReachable = false;
        create(b, "held");
        formWithDevice(b);
        group.pass(5);
        assertThat(results).isEmpty();
        assertThat(progress(b).reason()).startsWith("qnetd has not recorded");

        witness.isReachable = true;
        group.pass(1);
        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void withItsPeersVoteANodeGoesOnWithoutQnetdAndTellsItLater() throws Exception {
        witness.isReachable = false;
        a.restartPmxcfs();
        group.decide(group.formUndecided(b), true, new Count(3, 2, 1, true), List.of(1, 2), b);
        write(b, "alone");
        assertThat(results).isEmpty();
        group.pass(2);
        assertThat(results).containsExactly(Result.OK);

        witness.isReachable = true;
        group.pass(11);
        blackout();
        formWithDevice(a);
        assertWaits(a, "qnetd has recorded");
    }

    /** qnetd has never heard of B's term, so it vouches for A. */
    private void bothWriteAloneAndThenLosePower() throws StoreException {
        goesOnUnrecorded(b);
        blackout();
        witness.isReachable = true;
        formWithDevice(a);
        assertWrites(a, "vouched");
        blackout();
    }

    /** The peer's pmxcfs is frozen, and its corosync votes. */
    private void goesOnUnrecorded(Member member) throws StoreException {
        witness.isReachable = false;
        group.decide(group.formUndecided(member), true, new Count(3, 2, 1, true), List.of(1, 2), member);
        write(member, "unrecorded");
        group.pass(2);
        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void aNodeNotesAStoredTermBeforeItsNextTick() throws Exception {
        formWithDevice(b);
        assertWrites(b, "recorded");
        b.restart();
        witness.loseDisk();

        formWithDevice(b);
        assertWrites(b, "last");
    }

    @Test
    void aNodeWithAnUnrecordedTermWaitsIfTheRecordIsLost() throws Exception {
        bothWriteAloneAndThenLosePower();
        witness.loseDisk();

        formWithDevice(b);
        assertWaits(b, "qnetd has no record");
    }

    @Test
    void aNodeWithAnUnrecordedTermDoesNotBypassQnetdAgainAfterABoot() throws Exception {
        bothWriteAloneAndThenLosePower();
        witness.isReachable = false;

        group.decide(group.formUndecided(b), true, new Count(3, 2, 1, true), List.of(1, 2), b);
        results.clear();
        write(b, "refused");
        group.pass(11);
        assertThat(results).isEmpty();
    }

    @Test
    void aNodeWithAnUnrecordedTermBootsAloneWhileTheRecordIsKept() throws Exception {
        goesOnUnrecorded(b);
        blackout();
        witness.isReachable = true;

        formWithDevice(b);
        assertWrites(b, "last");
    }

    @Test
    void anFsyncWithoutALateDiskHoldsThatNodeBackOnlyAfterABoot() throws Exception {
        b.hangDisk();
        witness.isReachable = false;
        a.writing.sync(results::add);
        group.pass(4);
        assertThat(results).isEmpty();
        witness.isReachable = true;
        group.pass(11);
        assertThat(results).containsExactly(Result.OK);
        a.writing.sync(results::add);
        group.pass(2);

        blackout();
        formWithDevice(b);
        assertWaits(b, "qnetd has recorded");
    }

    @Test
    void aLateDiskDoesNotPreventAFailoverAndIsForgivenInTheNextTerm() throws Exception {
        b.hangDisk();
        b.writing.sync(results::add);
        group.pass(3);
        assertThat(results).containsExactly(Result.OK);
        assertThat(witness.missed[2]).isPositive();
        b.thawDisk();
        group.pass(11);
        blackout();
        formWithDevice(b);
        assertWrites(b, "booted");

        together();
        b.hangDisk();
        a.writing.sync(results::add);
        group.pass(3);
        formWithDevice(b);
        create(b, "failover");
        group.pass(3);
        assertThat(files(b)).contains("failover");
    }

    @Test
    void theRecordOfAnEarlierClusterOfTheSameNameIsCleared() {
        witness.missed[1] = 1L << 50;
        witness.missed[2] = 1L << 50;
        group.pass(22);

        formWithDevice(a);
        assertWrites(a, "failover");
    }

    @Test
    void anOverrideOutlastsARebootAndHoldsThePeerBack() throws Exception {
        formWithDevice(b);
        assertWrites(b, "given-up");
        blackout();
        formWithDevice(a);
        assertThat(a.writing.acceptStaleFiles()).isTrue();
        assertWrites(a, "first");

        blackout();
        formWithDevice(a);
        assertWrites(a, "second");
        formWithDevice(b);
        assertWaits(b, "qnetd has recorded");
    }

    /** The node has the votes of an operator in place of the QDevice's. */
    @ParameterizedTest
    @ValueSource(strings = {"declining", "unreachable", "hanging"})
    void aForcedQuorumNeedsNoRecord(String device) {
        witness.isReachable = !device.equals("unreachable");
        witness.isHanging = device.equals("hanging");
        witness.takesWrites = false;
        formWithDevice(a);
        write(a, "forced");
        group.pass(11);
        assertThat(results).isEmpty();
        assertThat(progress(a).reason()).contains("qnetd has not recorded");

        assertThat(a.writing.markQuorumForced()).isTrue();
        group.pass(1);
        assertThat(results).containsExactly(Result.OK);
        assertThat(a.lines).anyMatch(line -> line.contains("an operator forces quorum"));

        witness.isReachable = true;
        witness.isHanging = false;
        witness.takesWrites = true;
        group.pass(22);
        assertThat(witness.missed[2]).as("qnetd is told as soon as possible").isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuorumCountsAsForcedUntilItEndsOrThePeerReturns(boolean doesPeerReturn) {
        formWithDevice(a);
        assertThat(a.writing.markQuorumForced()).isTrue();
        if (doesPeerReturn) {
            together();
        } else {
            form(false, a);
            group.pass(10);
        }

        witness.isReachable = false;
        formWithDevice(a);
        write(a, "unrecorded");
        group.pass(11);
        assertThat(results).isEmpty();
    }

    @Test
    void onlyANodeThatIsAloneCanHaveAForcedQuorum() {
        assertThat(a.writing.markQuorumForced()).isFalse();
        form(false, a);
        assertThat(a.writing.markQuorumForced()).isTrue();
    }

    @Test
    void manyChangesWithAForcedQuorumYieldToOneByTheNodeThatHasTheVote() {
        formWithDevice(b);
        assertWrites(b, "real");
        // The mark comes before the votes, so that it covers the first change.
        witness.isReachable = false;
        form(false, a);
        assertThat(a.writing.markQuorumForced()).isTrue();
        group.pass(2);
        formWithDevice(a);
        for (String name : List.of("forced1", "forced2", "forced3")) {
            assertWrites(a, name);
        }

        together();

        assertThat(files(a, b)).containsExactly("real");
        assertThat(a.kept).hasSize(1);
    }

    @Test
    void changesWithAForcedQuorumStayIfThePeerWasOff() throws Exception {
        b.restart();
        witness.isReachable = false;
        formWithDevice(a);
        assertThat(a.writing.markQuorumForced()).isTrue();
        group.pass(1);
        assertWrites(a, "forced");

        together();

        assertThat(files(a, b)).containsExactly("forced");
    }

    @Test
    void whatALoneNodeWritesIsNotReplacedByItsPeersLongerUnsyncedTail() throws Exception {
        for (String name : List.of("tail1", "tail2", "tail3")) {
            assertThat(b.tree.apply(new Operation.Create(TreePath.of(name)), new Stamp(2, 7, 0)))
                    .isEqualTo(Result.OK);
        }
        blackout();
        formWithDevice(a);
        assertWrites(a, "synced");

        blackout();
        together();

        assertThat(files(a, b)).containsExactly("synced");
        assertThat(b.kept).hasSize(1);
    }
}
