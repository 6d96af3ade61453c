package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.node.SteppedFakeGroup.Member;
import org.quorate.clusterfs.node.WriteQuorumRule.Count;
import org.quorate.clusterfs.replication.QdeviceTimeouts;
import org.quorate.clusterfs.replication.RingTimeouts;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.StoreException;

/** Tests when a quorate group waits for nodes that may have newer files. */
class StaleFilesTest extends SteppedGroupTestBase {
    private static List<Integer> awaitedBy(Member member) {
        return member.writing.progress().orElseThrow().newerFilesOn();
    }

    private void assertWrites(Member member) {
        results.clear();
        write(member, "probe");
        assertThat(results).containsExactly(Result.OK);
    }

    private void restartInTheWrongOrder() throws StoreException {
        b.restartPmxcfs();
        c.restartPmxcfs();
        group.formIn(ALL, a);
        write(a, "newest");
        a.restartPmxcfs();
        group.formIn(ALL, b, c);
        results.clear();
    }

    @Test
    void aMajorityThatMissedCommitsWaitsAndSaysForWhom() throws Exception {
        restartInTheWrongOrder();
        write(b, "later", "later2");
        group.pass(5);
        assertThat(results).isEmpty();
        assertThat(b.lines)
                .filteredOn(line -> line.startsWith("writes wait: node 1 may have newer files"))
                .hasSize(1);
        group.formIn(ALL, a, b, c);
        assertThat(files(a, b, c)).containsExactly("later", "later2", "newest");
    }

    @Test
    void theOverrideLastsAndTheLoserKeepsACopy() throws Exception {
        assertThat(a.writing.acceptStaleFiles()).isFalse();
        restartInTheWrongOrder();
        assertThat(c.writing.acceptStaleFiles()).isTrue();
        group.deliverAll();
        b.restartPmxcfs();
        c.restartPmxcfs();
        group.formIn(ALL, b, c);
        assertWrites(b);
        group.formIn(ALL, a, b, c);
        assertThat(files(a, b, c)).containsExactly("probe");
        assertThat(a.kept).hasSize(1);
    }

    @Test
    void aMajorityThatGrewFromAnOverrideOnOneNodeWinsAgainstMoreChanges() throws Exception {
        b.restartPmxcfs();
        c.restartPmxcfs();
        group.formIn(ALL, a);
        write(a, "lost1", "lost2", "lost3");
        a.restartPmxcfs();
        group.formIn(ALL, b);
        assertThat(b.writing.acceptStaleFiles()).isTrue();
        group.deliverAll();
        group.formIn(ALL, b, c);
        assertWrites(b);
        group.formIn(ALL, a, b, c);
        assertThat(files(a, b, c)).containsExactly("probe");
        assertThat(a.kept).hasSize(1);
    }

    @Test
    void anOverrideThatALossOfQuorumInterruptsLapses() throws Exception {
        restartInTheWrongOrder();
        assertThat(c.writing.acceptStaleFiles()).isTrue();
        group.dropUndelivered();
        form(false, c);
        group.formIn(ALL, b, c);
        assertThat(awaitedBy(c)).containsExactly(1);
    }

    @Test
    void aNodeThatWasPausedWaitsIfTheVoterHasBeenElsewhere() throws Exception {
        shutDown(c);
        group.formIn(ALL, a, b);
        group.formIn(List.of(1, 3), a);
        assertWrites(a);
        group.countRejoin(c);
        group.formIn(List.of(2, 3), b);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void aVoterThatRejoinsDoesNotInterruptTheOnlyMember() throws Exception {
        shutDown(b);
        shutDown(c);
        group.formIn(ALL, a);
        group.formIn(List.of(1, 3), a);
        group.countRejoin(c);
        group.formIn(List.of(1, 3), a);
        assertWrites(a);
    }

    @Test
    void theLastMemberNeedsNobodyWhoStoppedCleanly() throws Exception {
        shutDown(b);
        shutDown(c);
        group.formIn(ALL, a);
        a.restartPmxcfs();
        group.formIn(ALL, a);
        assertWrites(a);
    }

    @Test
    void aGoodbyeNoLongerCountsOnceItsSenderHasReturned() throws Exception {
        shutDown(b);
        shutDown(c);
        group.formIn(ALL, a);
        group.formIn(ALL, a, b, c);
        restartInTheWrongOrder();
        group.formIn(ALL, a);
        assertThat(awaitedBy(a)).containsExactly(2, 3);
    }

    /** They may have lost power while it was away, and have written as a majority since. */
    @Test
    void theLastMemberWaitsForOneOfTheVotersThatWereKilled() throws Exception {
        restartInTheWrongOrder();
        group.formIn(ALL, a);
        assertThat(awaitedBy(a)).containsExactly(2, 3);
        group.formIn(ALL, a, b);
        assertWrites(a);
    }

    /** A corosync that shuts down takes its clients out of the group a moment before it leaves the ring. */
    @ParameterizedTest(name = "quorum ends after {0} messages")
    @ValueSource(ints = {0, 1, 2})
    void aNodeThatWasLastOnlyForAMomentWaitsForAMajority(int delivered) throws Exception {
        form(false, c);
        form(true, a, b);
        RingId ring = group.formUndecided(a);
        group.decide(ring, true, new Count(3, 2, 0, true), List.of(1, 2), a);
        IntStream.range(0, delivered).forEach(_ -> group.deliverNext());
        group.decide(ring, false, Count.UNKNOWN, List.of(1), a);
        group.deliverAll();

        group.formIn(List.of(1, 3), a);
        assertThat(awaitedBy(a)).contains(2);
        form(true, a, c);
        assertWrites(a);
    }

    @Test
    void aReloadThatTakesQuorumForAMomentMakesNoMajorityWait() throws Exception {
        form(false, b);
        RingId ring = group.formUndecided(a, c);
        group.decide(ring, true, 3, a, c);
        group.deliverAll();
        group.decide(ring, false, 3, a, c);
        group.decide(ring, true, 3, a, c);
        group.dropUndelivered();

        form(true, a, b);

        assertWrites(b);
    }

    @Test
    void aCleanStopIsRememberedAcrossAReboot() throws Exception {
        form(true, a, b);
        shutDown(b);
        b.restart();
        c.restart();
        form(true, b, c);
        assertThat(awaitedBy(c)).containsExactly(1);
    }

    @Test
    void aCleanStopBeforeTheVerdictOfANewRingLeavesTheVoteBehind() throws Exception {
        form(true, a, b);
        var _ = group.formUndecided(a, b);
        shutDown(b);
        c.restart();
        form(true, b, c);
        assertThat(awaitedBy(c)).containsExactly(1);
    }

    @Test
    void aMajorityWritesAfterAPowerFailureButOneOfItsMembersDoesNot() throws Exception {
        b.restart();
        c.restart();
        group.formIn(List.of(2, 3), b);
        assertThat(awaitedBy(b)).containsExactly(1, 3);
        form(true, b, c);
        assertWrites(b);
    }

    /** systemd stops corosync first. pmxcfs then tries to join the group again and again, until it is stopped too. */
    @Test
    void aStopAfterThatOfCorosyncLeavesNoVoteBehind() throws Exception {
        for (Member member : List.of(b, c)) {
            member.writing.connectionLost(PmxcfsGroup.DCDB);
            for (int second = 0; second < 10; second++) {
                group.tick();
            }
            member.writing.stop();
            member.restart();
        }

        form(true, b, c);

        assertWrites(b);
    }

    @Test
    void theVoteOfANodeWithoutPmxcfsMayHaveKeptTheAbsentNodeQuorate() throws Exception {
        shutDown(c);
        group.formIn(ALL, a, b);
        b.restart();
        form(true, b, c);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void theExpectedVotesOfARemovedNodeDoNotCount() throws Exception {
        shutDown(c);
        group.decide(group.formUndecided(a, b), true, new Count(4, 3, 0, true), ALL, a, b);
        group.deliverAll();
        b.restart();
        form(true, b, c);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void aNodeThatWasOffCannotHaveKeptTheAbsentNodeQuorate() throws Exception {
        shutDown(c);
        form(true, a, b);
        b.restart();
        form(true, b, c);
        assertWrites(b);
    }

    @Test
    void aMemberThatPromisedButNeverGotTheTreeStillWaits() throws Exception {
        restartInTheWrongOrder();
        group.form(true, a, b);
        b.lines.clear();
        while (!b.lines.contains("waiting for updates from leader")) {
            assertThat(group.deliverNext()).isTrue();
        }
        group.dropUndelivered();
        form(true, b, c);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    /** Begins an exchange whose last hello reaches only some members, and breaks the ring. */
    private void promiseOnlyOn(List<Member> promising, Member... members) {
        group.decide(group.formUndecided(members), true, new Count(3, 3, 0, true), ALL, members);
        // The request for the exchange comes before the hellos.
        for (int delivered = 0; delivered < members.length; delivered++) {
            assertThat(group.deliverNext()).isTrue();
        }
        group.deliverNextTo(promising.toArray(Member[]::new));
        group.dropUndelivered();
    }

    /** Nodes 1 and 3 know nothing of the term, and would write as a majority. */
    @Test
    void aMemberThatAloneHasPromisedARecoveryDoesNotCompleteIt() throws Exception {
        for (Member member : group.all()) {
            member.restart();
        }
        promiseOnlyOn(List.of(b), a, b);
        group.formIn(List.of(2, 3), b);
        assertThat(awaitedBy(b)).containsExactly(1, 3);
        group.formIn(ALL, a, b);
        assertWrites(b);
    }

    @Test
    void aMajorityCompletesARecoveryThatTheThirdNodeHasNotPromised() throws Exception {
        for (Member member : group.all()) {
            member.restart();
        }
        promiseOnlyOn(List.of(b, c), a, b, c);
        form(true, b, c);
        assertWrites(b);
    }

    /** Node 1 still takes itself for the last member, and would write alone. */
    @Test
    void aMajorityWaitsForALoneWriterThatHasNotPromisedItsTerm() throws Exception {
        shutDown(b);
        shutDown(c);
        group.formIn(ALL, a);
        promiseOnlyOn(List.of(b, c), a, b, c);
        form(true, b, c);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void aMajorityWaitsForAMemberThatKeptQuorumWithTheVoteOfARebootedOne() throws Exception {
        a.restart();
        group.countRejoin(a);
        group.decide(group.formUndecided(b, c), true, new Count(3, 3, 0, true), ALL, b, c);
        assertThat(group.deliverNext()).isTrue();
        group.dropUndelivered();
        form(false, c);
        group.formIn(List.of(1, 2), b);
        assertWrites(b);
        form(true, a, c);
        assertThat(awaitedBy(c)).containsExactly(2);
    }

    @Test
    void thatAlsoHoldsIfCorosyncEndsBeforeTheVotesOfThatRingAreRead() throws Exception {
        a.restart();
        c.writing.quorumUnknown(group.formUndecided(b, c), ALL, true);
        c.restart();
        group.formIn(List.of(1, 2), b);
        assertWrites(b);
        form(true, a, c);
        assertThat(awaitedBy(c)).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShutdownOfAllNodesCausesNoWaitIfTheLastRingWasReadOrHasOnlyShrunk(boolean isRead) throws Exception {
        RingId ring = isRead ? group.formUndecided(a, b, c) : group.formUndecided(b, c);
        if (isRead) {
            group.decide(ring, true, 3, a, b, c);
            group.deliverAll();
        }
        c.writing.quorumUnknown(ring, isRead ? ALL : List.of(2, 3), true);
        a.restart();
        b.restart();
        c.restart();
        form(true, a, c);
        assertWrites(c);
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 1, CommitLog.TERM_LIMIT - 1})
    void aDamagedTermNumberStopsNobody(long number) throws Exception {
        c.restartWithPromise(number);
        form(true, a, b, c);
        form(true, a, b);
        form(true, a, b, c);
        assertWrites(c);
    }

    @Test
    void aLoneMemberThatWasOverriddenStillWaitsForTheVotersAfterAPowerFailure() throws Exception {
        restartInTheWrongOrder();
        group.formIn(ALL, a);
        assertThat(a.writing.acceptStaleFiles()).isTrue();
        group.deliverAll();
        assertWrites(a);
        a.restart();
        group.formIn(List.of(1, 2), a);
        assertThat(awaitedBy(a)).containsExactly(2, 3);
    }

    @ParameterizedTest(name = "after {0} s")
    @CsvSource({"0, 10000", "55, 2000", "100, 40000"})
    void theSurvivorWritesWhenTheQdeviceVotesForIt(int seconds, int timeout) throws Exception {
        begin(2);
        b.writing.timeoutsChanged(RingTimeouts.UNKNOWN, new QdeviceTimeouts(timeout, 30_000));
        formWithDevice(a, b);
        create(b, "interrupted");
        form(false, b);
        group.pass(seconds);
        b.writing.connectionLost(PmxcfsGroup.DCDB);
        b.writing.identified(b.id, 0);
        formWithDevice(b);
        assertWrites(b);
    }

    @Test
    void aNodeThatWasLongWithoutTheQdevicesVoteWaits() throws Exception {
        begin(2);
        formWithDevice(a, b);
        form(false, b);
        group.pass(61);
        formWithDevice(b);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void aMemberMayHaveKeptTheQdevicesVoteThatThisNodeLostInTheSameRing() throws Exception {
        begin(4);
        c = group.member(3);
        Member d = group.member(4);
        group.formCounted(new Count(5, 3, 1, true), a, b);
        group.deliverAll();
        form(false, a, b);
        for (Member member : List.of(b, c, d)) {
            member.restart();
        }
        group.formCounted(new Count(5, 4, 1, true), b, c, d);
        group.deliverAll();
        assertThat(awaitedBy(c)).containsExactly(1);
    }

    @Test
    void aMemberMayGoOnWithTheQdevicesVoteInATermThatThisNodePromisedWithoutIt() throws Exception {
        begin(4);
        c = group.member(3);
        Member d = group.member(4);
        group.formCounted(new Count(5, 5, 1, true), a, b, c, d);
        group.deliverAll();
        RingId ring = group.formUndecided(a, b);
        group.decide(ring, true, new Count(5, 3, 1, true), List.of(1, 2), a);
        group.decide(ring, false, new Count(5, 2, 1, true), List.of(1, 2), b);
        group.deliverAll();
        for (Member member : List.of(b, c, d)) {
            member.restart();
        }
        group.formCounted(new Count(5, 4, 1, true), b, c, d);
        group.deliverAll();
        assertThat(awaitedBy(c)).containsExactly(1);
    }

    @Test
    void withTwoNodeANodeMayBootAloneButNotRestartPmxcfsAlone() throws Exception {
        begin(2);
        a.restart();
        b.restartPmxcfs();
        group.formCounted(new Count(2, 1, 0, false), a);
        group.formCounted(new Count(2, 1, 0, false), b);
        group.deliverAll();
        assertWrites(a);
        assertThat(awaitedBy(b)).containsExactly(1);
    }

    @Test
    void loweredVotesAndMixedGroupsWaitForNobody() throws Exception {
        restartInTheWrongOrder();
        group.formForced(b);
        group.deliverAll();
        assertWrites(b);
        form(true, c, group.joinOriginalTo(4, c));
        assertWrites(c);
    }

    @Test
    void aHangingDiskDelaysARecoveryByTwoTicks() throws Exception {
        b.restart();
        c.restart();
        c.hangDisk();
        form(true, b, c);
        write(b, "new");
        assertThat(results).isEmpty();
        group.pass(2);
        assertThat(results).containsExactly(Result.OK);
    }
}
