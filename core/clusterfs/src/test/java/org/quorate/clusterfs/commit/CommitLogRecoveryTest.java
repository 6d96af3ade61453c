package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsMessage;

/** Tests whose tree leads after a power failure. */
class CommitLogRecoveryTest {
    private static final TreeLineage FIRST = TreeLineage.UNKNOWN.after(recovery(1, 1));
    private static final TreeLineage SECOND = FIRST.after(recovery(2, 200));

    private static TreeLineage.Recovery recovery(long term, long base) {
        return new TreeLineage.Recovery(term, new CommitLogState.Term(term, true), base, 0);
    }

    private static CommitLogState log(long version, TreeLineage lineage) {
        return CommitLogState.unknown(new TreeVersion(version, 1, 0), null).withLineage(lineage);
    }

    private static long leadingVersion(CommitLogState... logs) {
        return new CommitLogRecovery(List.of(logs), List.of(), Set.of())
                .best()
                .orElseThrow()
                .tree()
                .version();
    }

    @Test
    void aLongerTailYieldsToTheMajorityThatHasWrittenInItsPlace() {
        assertThat(leadingVersion(log(300, SECOND), log(400, FIRST))).isEqualTo(300);
    }

    @Test
    void aPendingChangeIsNoWriteOnceAnotherMemberHasRefusedIt() {
        ProposedChange change =
                new ProposedChange(new CpgProcessId(2, 1002), new PmxcfsMessage.Normal(1, 1, 2000, 1, new byte[0]));
        TreeVersion base = new TreeVersion(200, 1, 0);
        CommitLogState pending =
                new CommitLogState(new CommitLogState.Term(2, true), 0, 7, 0, List.of(change), base, null, SECOND);
        CommitLogState refused = pending.skip(1, base);
        CommitLogState longer = log(400, FIRST);

        assertThat(leadingVersion(pending, refused, longer)).isEqualTo(400);
        assertThat(leadingVersion(pending, pending, longer))
                .as("it may have been acknowledged")
                .isEqualTo(200);
    }

    @Test
    void aLineageThatOneDiskHasLostDoesNotDiscardTheSameTreeOnAnother() {
        assertThat(leadingVersion(log(300, SECOND), log(400, FIRST), log(400, SECOND)))
                .isEqualTo(400);
    }
}
