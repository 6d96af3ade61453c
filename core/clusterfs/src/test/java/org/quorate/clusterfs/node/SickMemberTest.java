package org.quorate.clusterfs.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.clusterfs.node.SteppedFakeGroup.files;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/** Tests who is probed, and what an evicted member does. The eviction itself is the daemon's. */
class SickMemberTest extends SteppedGroupTestBase {
    @Test
    void aMemberThatTheMajorityDoesNotNeedIsProbedOnlyWhenTheMembersChange() {
        b.stop();
        write(a, "new");
        group.tick();
        assertThat(group.isProbed(b)).isFalse();
        group.deliverAll();
        group.leave(c);
        assertThat(group.isProbed(b)).isTrue();
    }

    @Test
    void aMemberThatCatchesUpBetweenItsStallsDelaysOnlyTheFirstChange() {
        stallOnceAndCatchUp(b);
        for (String name : List.of("second", "third")) {
            results.clear();
            b.stop();
            write(a, name);
            assertThat(results).containsExactly(Result.OK);
            b.resume();
            write(a, name + "-in-step");
            group.pass(10);
        }
        assertThat(files(a, b, c)).contains("second", "third");
    }

    @Test
    void aMemberThatWasLateDoesNotLetAMinorityCommit() {
        stallOnceAndCatchUp(b);
        b.stop();
        c.stop();
        write(a, "new");
        group.pass(5);
        assertThat(results).isEmpty();
    }

    @Test
    void theSecondRoundEndsHalfAMinuteAfterAMemberWasLate() {
        stallOnceAndCatchUp(b);
        group.pass(30);
        write(a, "calm");
        results.clear();
        b.stop();
        write(a, "new");
        assertThat(results).isEmpty();
    }

    private void stallOnceAndCatchUp(SteppedFakeGroup.Member late) {
        late.stop();
        write(a, "late");
        assertThat(results).isEmpty();
        group.pass(1);
        late.resume();
        write(a, "in-step");
        assertThat(results).containsExactly(Result.OK, Result.OK);
        results.clear();
    }

    @Test
    void aMemberThatHoldsUpAChangeIsProbedAndAnswers() {
        form(true, a, b);
        b.stop();
        write(a, "new");
        group.tick();
        assertThat(group.isProbed(b)).isTrue();
        group.deliverAll();
        b.resume();
        // The first acknowledgement is for the change, and the second answers the probe.
        assertThat(group.undelivered(b, DcdbExtensionMessage.ACK)).isEqualTo(2);
    }

    @Test
    void aMemberWithoutACallerProbesOnlyAtItsSecondTick() {
        form(true, a, b);
        create(b, "new");
        b.stop();
        group.deliverAll();
        group.tick();
        assertThat(group.isProbed(b)).isFalse();
        group.tick();
        assertThat(group.isProbed(b)).isTrue();
    }

    @Test
    void aMemberThatFallsSickAfterItsAcknowledgementIsProbedTogetherWithTheFirst() throws Exception {
        begin(4);
        c = group.member(3);
        form(true, a, b, c);
        b.stop();
        write(a, "new");
        c.stop();
        group.tick();
        assertThat(List.of(b, c)).allMatch(group::isProbed);
    }

    @Test
    void theMemberThatShouldBeginTheExchangeIsProbed() {
        a.stop();
        form(true, a, b);
        group.tick();
        assertThat(group.isProbed(a)).isTrue();
        group.deliverAll();
        a.resume();
        assertThat(group.undelivered(a, DcdbExtensionMessage.ALIVE)).isOne();
    }

    @Test
    void nothingIsCommittedWithoutAMemberUntilItsOwnDaemonEvictsIt() {
        form(true, a, b);
        b.stop();
        write(a, "new");
        group.pass(10);
        assertThat(results).isEmpty();
        group.evict(b);
        group.formIn(List.of(1, 2), a);
        assertThat(results).containsExactly(Result.OK);
    }

    @Test
    void anEvictedMemberRepeatsOnlyTheChangesThatNobodyHasReceived() {
        create(b, "delivered");
        group.deliverNext();
        create(b, "refused");
        group.evict(b);
        group.formIn(ALL, a, c);
        group.formIn(ALL, a, b, c);
        assertThat(results).containsExactly(Result.refused(Errno.EIO), Result.OK);
        assertThat(files(a, b, c)).containsExactly("delivered", "refused");
        assertThat(b.kept).isEmpty();
    }
}
