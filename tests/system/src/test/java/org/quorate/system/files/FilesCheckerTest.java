package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_WITHOUT_QUORUM;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.APPENDS_OUT_OF_ORDER;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.APPLIED_TWICE;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.LOCK_HELD_TWICE;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.READ_WENT_BACK;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.REFUSED_CALL_TOOK_EFFECT;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.SEEN_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.TORN_CONTENT;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.TREES_DIFFER;
import static org.quorate.system.files.FilesHistory.INITIAL_VALUE;
import static org.quorate.system.files.RecordedFileCall.Kind.APPEND;
import static org.quorate.system.files.RecordedFileCall.Kind.CREATE;
import static org.quorate.system.files.RecordedFileCall.Kind.DELETE;
import static org.quorate.system.files.RecordedFileCall.Kind.FILL;
import static org.quorate.system.files.RecordedFileCall.Kind.LOCK;
import static org.quorate.system.files.RecordedFileCall.Kind.READ_LOG;
import static org.quorate.system.files.RecordedFileCall.Kind.READ_REGISTER;
import static org.quorate.system.files.RecordedFileCall.Kind.RENAME;
import static org.quorate.system.files.RecordedFileCall.Kind.REPLACE;
import static org.quorate.system.files.RecordedFileCall.Kind.UNLOCK;
import static org.quorate.system.files.RecordedFileCall.Kind.WRITE;
import static org.quorate.system.files.RecordedFileCall.Outcome.ACKNOWLEDGED;
import static org.quorate.system.files.RecordedFileCall.Outcome.DENIED;
import static org.quorate.system.files.RecordedFileCall.Outcome.MISSING;
import static org.quorate.system.files.RecordedFileCall.Outcome.TAKEN;
import static org.quorate.system.files.RecordedFileCall.Outcome.UNKNOWN;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.system.files.FilesHistory.HealthyPeriod;
import org.quorate.system.files.FilesHistory.Isolation;
import org.quorate.system.files.RecordedFileCall.Outcome;

/** The checker finds each kind of violation in a made-up history, and none in a history that the guarantees allow. */
class FilesCheckerTest {
    private final List<RecordedFileCall> attempts = new ArrayList<>();
    private final List<Isolation> isolations = new ArrayList<>();
    private final List<HealthyPeriod> healthyPeriods = new ArrayList<>();

    private void call(RecordedFileCall.Kind kind, int node, String target, String value, int begin, int end) {
        call(kind, node, target, value, begin, end, ACKNOWLEDGED);
    }

    private void call(
            RecordedFileCall.Kind kind, int node, String target, String value, int begin, int end, Outcome outcome) {
        attempts.add(new RecordedFileCall(kind, node, target, value, begin, end, outcome));
    }

    /** The violations if the final tree has these paths and contents, in turns. */
    private List<FileGuaranteeViolation.Kind> endingWith(String... pathsAndContents) {
        SortedMap<String, String> tree = new TreeMap<>();
        for (int i = 0; i < pathsAndContents.length; i += 2) {
            tree.put(pathsAndContents[i], pathsAndContents[i + 1]);
        }
        return FilesChecker.check(
                        new FilesHistory(attempts, isolations, healthyPeriods, new TreeMap<>(Map.of(1, tree, 2, tree))))
                .stream()
                .map(FileGuaranteeViolation::kind)
                .toList();
    }

    @Test
    void aHealthyNodeMustKeepMakingChanges() {
        long gap = ProgressChecker.LONGEST_GAP.toNanos();
        healthyPeriods.add(new HealthyPeriod(1, 0, 2 * gap));
        attempts.add(new RecordedFileCall(LOCK, 2, "other-node", "a", 0, gap, ACKNOWLEDGED));
        attempts.add(new RecordedFileCall(LOCK, 1, "refused", "b", 0, gap, DENIED));
        assertThat(endingWith("other-node", "")).containsExactly(FileGuaranteeViolation.Kind.HEALTHY_NODE_BLOCKED);

        attempts.add(new RecordedFileCall(LOCK, 1, "taken", "c", 0, gap, ACKNOWLEDGED));
        assertThat(endingWith("other-node", "", "taken", "")).isEmpty();
    }

    @Test
    void treesMustBeEqual() {
        SortedMap<Integer, SortedMap<String, String>> trees = new TreeMap<>();
        trees.put(1, new TreeMap<>(Map.of("a", "1", "b", "1")));
        trees.put(2, new TreeMap<>(Map.of("a", "2", "c", "1")));
        assertThat(FilesChecker.check(new FilesHistory(attempts, isolations, healthyPeriods, trees)))
                .containsExactly(new FileGuaranteeViolation(
                        TREES_DIFFER, "node 2 differs from node 1: a (other content), b (missing), c (extra)"));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"READ_LOG", "READ_REGISTER"})
    void noChangeIsAcknowledgedDuringAnIsolation(RecordedFileCall.Kind kind) {
        isolations.add(new Isolation(Set.of(1), 10, 20));
        call(kind, 1, "a", "1", 11, 19);
        assertThat(endingWith()).contains(ACKNOWLEDGED_WITHOUT_QUORUM);
    }

    @Test
    void anIsolationAllowsReadsOtherNodesAndCallsThatReachBeyondIt() {
        isolations.add(new Isolation(Set.of(1), 10, 20));
        call(APPEND, 1, "log", "before", 9, 11);
        call(APPEND, 2, "log", "elsewhere", 12, 13);
        call(READ_LOG, 1, "log", "before\n", 14, 15);
        call(APPEND, 1, "log", "after", 19, 21);
        assertThat(endingWith("log", "before\nelsewhere\nafter\n")).isEmpty();
    }

    @Test
    void anIsolationExcusesNoLoss() {
        isolations.add(new Isolation(Set.of(1), 10, 20));
        call(WRITE, 1, "a", "1", 8, 9);
        call(WRITE, 1, "a", "2", 9, 11);
        assertThat(endingWith("a", "")).containsExactly(ACKNOWLEDGED_CHANGE_LOST, ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aPathThatACallMissesWasLost() {
        call(CREATE, 1, "a", "", 1, 2);
        call(DELETE, 1, "a", "", 3, 4, MISSING);
        assertThat(endingWith()).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aFileHasItsLastAcknowledgedNameAndContent() {
        call(CREATE, 1, "a", "", 1, 2);
        call(FILL, 1, "a", "1", 3, 4);
        call(RENAME, 1, "a", "b", 5, 6);
        assertThat(endingWith("b", "1")).isEmpty();
        assertThat(endingWith()).containsOnly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("b", "")).containsOnly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("a", "1")).containsOnly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aDeletedFileStaysDeleted() {
        call(CREATE, 1, "a", "", 1, 2);
        call(DELETE, 1, "a", "", 3, 4);
        assertThat(endingWith()).isEmpty();
        assertThat(endingWith("a", "")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aRenameOfUnknownOutcomeHappensWhollyOrNotAtAll() {
        call(CREATE, 1, "a", "", 1, 2);
        call(RENAME, 1, "a", "b", 3, 4, UNKNOWN);
        assertThat(endingWith("a", "")).isEmpty();
        assertThat(endingWith("b", "")).isEmpty();
        assertThat(endingWith()).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("a", "", "b", "")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aDeniedCallHasNoEffect() {
        call(CREATE, 1, "a", "", 1, 2, DENIED);
        call(WRITE, 1, "w", "1", 1, 2, DENIED);
        call(APPEND, 1, "log", "1", 1, 2, DENIED);
        call(LOCK, 1, "l", "1", 1, 2, DENIED);
        assertThat(endingWith()).isEmpty();
        assertThat(endingWith("a", "")).containsExactly(REFUSED_CALL_TOOK_EFFECT);
        assertThat(endingWith("w", "1\n")).containsExactly(REFUSED_CALL_TOOK_EFFECT);
        assertThat(endingWith("log", "1\n")).containsExactly(REFUSED_CALL_TOOK_EFFECT);
        assertThat(endingWith("l", "")).containsExactly(REFUSED_CALL_TOOK_EFFECT);
    }

    @Test
    void writesMayLeaveHolesButNotWhereOneWasAcknowledged() {
        call(WRITE, 1, "w", "1", 1, 2, UNKNOWN);
        call(WRITE, 1, "w", "2", 3, 4);
        call(WRITE, 1, "w", "3", 5, 6);
        assertThat(endingWith("w", "\0\0" + "2\n3\n")).isEmpty();
        assertThat(endingWith("w", "1\n\0\0" + "3\n")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void anAcknowledgedAppendIsInTheLogOnceWholeAndInOrder() {
        call(APPEND, 1, "log", "one", 1, 2);
        call(APPEND, 2, "log", "two", 3, 4);
        assertThat(endingWith("log", "one\ntwo\n")).isEmpty();
        assertThat(endingWith("log", "two\n")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("log", "one\ntwo\none\n")).containsExactly(APPLIED_TWICE);
        assertThat(endingWith("log", "one\ntw")).containsExactly(TORN_CONTENT, ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("log", "one\ntwo\n\0")).containsExactly(TORN_CONTENT);
        assertThat(endingWith("log", "two\none\n")).containsExactly(APPENDS_OUT_OF_ORDER);
    }

    @Test
    void anAppendOfUnknownOutcomeHappensAtMostOnceAndAtAnyLaterTime() {
        call(APPEND, 1, "log", "one", 1, 2, UNKNOWN);
        call(APPEND, 2, "log", "two", 3, 4);
        assertThat(endingWith("log", "two\n")).isEmpty();
        assertThat(endingWith("log", "two\none\n")).isEmpty();
        assertThat(endingWith("log", "one\ntwo\none\n")).containsExactly(APPLIED_TWICE);
    }

    @Test
    void anAppendThatWasReadStays() {
        call(APPEND, 1, "log", "one", 1, 2, UNKNOWN);
        call(READ_LOG, 2, "log", "one\n", 3, 4);
        assertThat(endingWith("log", "one\n")).isEmpty();
        assertThat(endingWith("log", "")).containsExactly(SEEN_CHANGE_LOST);
    }

    @Test
    void noReaderSeesAPartOfAnAppend() {
        call(APPEND, 1, "log", "one", 1, 4);
        call(READ_LOG, 2, "log", "on", 2, 3);
        assertThat(endingWith("log", "one\n")).containsExactly(TORN_CONTENT);
    }

    @Test
    void aLogMayLagOnAnotherNodeButNotGoBackOnOne() {
        call(APPEND, 1, "log", "one", 1, 2);
        call(READ_LOG, 2, "log", "one\n", 3, 4);
        call(READ_LOG, 3, "log", "", 5, 6);
        assertThat(endingWith("log", "one\n")).isEmpty();
        call(READ_LOG, 1, "log", "", 5, 6);
        call(READ_LOG, 2, "log", "", 5, 6);
        assertThat(endingWith("log", "one\n")).containsExactly(READ_WENT_BACK, READ_WENT_BACK);
    }

    @Test
    void aRegisterEndsWithAValueThatNoLaterCallReplaced() {
        call(REPLACE, 1, "r", "1", 1, 2);
        call(REPLACE, 2, "r", "2", 3, 6);
        call(REPLACE, 3, "r", "3", 4, 5);
        call(REPLACE, 1, "r", "unknown", 1, 2, UNKNOWN);
        call(REPLACE, 1, "r", "denied", 7, 8, DENIED);
        assertThat(endingWith("r", "2")).isEmpty();
        assertThat(endingWith("r", "3")).isEmpty();
        assertThat(endingWith("r", "unknown")).isEmpty();
        assertThat(endingWith("r", "1")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("r", INITIAL_VALUE)).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
        assertThat(endingWith("r", "denied")).containsExactly(REFUSED_CALL_TOOK_EFFECT);
        assertThat(endingWith("r", "?")).containsExactly(TORN_CONTENT);
    }

    @Test
    void aValueThatWasReadIsNotRolledBack() {
        call(REPLACE, 1, "r", "1", 1, 2, UNKNOWN);
        call(READ_REGISTER, 2, "r", "1", 3, 4);
        assertThat(endingWith("r", "1")).isEmpty();
        assertThat(endingWith("r", INITIAL_VALUE)).containsExactly(SEEN_CHANGE_LOST);
    }

    @Test
    void aRegisterMayLagOnAnotherNodeButNotGoBackOnOne() {
        call(REPLACE, 1, "r", "1", 1, 2);
        call(READ_REGISTER, 2, "r", INITIAL_VALUE, 3, 4);
        assertThat(endingWith("r", "1")).isEmpty();
        call(READ_REGISTER, 1, "r", INITIAL_VALUE, 3, 4);
        assertThat(endingWith("r", "1")).contains(READ_WENT_BACK);
    }

    @Test
    void readsFixTheOrderOfConcurrentWrites() {
        call(REPLACE, 1, "r", "1", 1, 20);
        call(REPLACE, 2, "r", "2", 1, 20);
        call(READ_REGISTER, 3, "r", "1", 3, 4);
        call(READ_REGISTER, 3, "r", "2", 5, 6);
        assertThat(endingWith("r", "2")).isEmpty();
        assertThat(endingWith("r", "1")).containsExactly(SEEN_CHANGE_LOST);
        call(READ_REGISTER, 3, "r", "1", 7, 8);
        assertThat(endingWith("r", "2")).contains(READ_WENT_BACK);
    }

    @Test
    void aLockMayPassOnAsSoonAsItsReleaseBegins() {
        call(LOCK, 1, "l", "x", 1, 2);
        call(LOCK, 3, "l", "z", 3, 4, TAKEN);
        call(UNLOCK, 1, "l", "x", 5, 8);
        call(LOCK, 2, "l", "y", 1, 6);
        assertThat(endingWith("l", "")).isEmpty();
        assertThat(endingWith()).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
    }

    @Test
    void aLockIsNotHeldTwice() {
        call(LOCK, 1, "l", "x", 1, 2);
        call(LOCK, 2, "l", "y", 3, 4);
        call(UNLOCK, 1, "l", "x", 5, 6);
        call(UNLOCK, 2, "l", "y", 5, 6);
        assertThat(endingWith()).containsExactly(LOCK_HELD_TWICE);
    }

    @Test
    void aDeniedReleaseKeepsTheLock() {
        call(LOCK, 1, "l", "x", 1, 2);
        call(UNLOCK, 1, "l", "x", 3, 4, DENIED);
        call(LOCK, 2, "l", "y", 5, 6);
        assertThat(endingWith("l", "")).containsExactly(LOCK_HELD_TWICE);
    }

    @Test
    void aReleasedLockStaysFreeUnlessACallOfUnknownOutcomeTookIt() {
        call(LOCK, 1, "l", "x", 1, 2);
        call(UNLOCK, 1, "l", "x", 3, 4);
        assertThat(endingWith("l", "")).containsExactly(ACKNOWLEDGED_CHANGE_LOST);
        call(LOCK, 2, "l", "y", 5, 6, UNKNOWN);
        assertThat(endingWith("l", "")).isEmpty();
        assertThat(endingWith()).isEmpty();
    }
}
