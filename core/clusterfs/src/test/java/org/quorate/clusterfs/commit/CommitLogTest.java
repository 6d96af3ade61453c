package org.quorate.clusterfs.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.base.BrokenInvariantException;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.TreeOperationCodec;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;

/**
 * Tests how the commit log is recovered at startup, for every point at which the previous process may have been killed.
 */
class CommitLogTest {
    private static final CommitLogState.Term TERM = new CommitLogState.Term(7, true);

    private static final class MemoryStorage implements CommitLogStorage {
        private final ByteArrayOutputStream file = new ByteArrayOutputStream();

        @Override
        public byte[] read() {
            return file.toByteArray();
        }

        @Override
        public void replace(byte[] content) {
            file.reset();
            file.writeBytes(content);
        }

        @Override
        public void append(byte[] record, boolean isDurable) {
            file.writeBytes(record);
        }
    }

    private final MemoryStorage storage = new MemoryStorage();
    private Tree tree;
    private CommitLog log;
    private long count;

    @BeforeEach
    void beginATerm() throws StoreException {
        tree = newTree();
        log = CommitLog.open(tree, storage);
        log.promise(TERM.number(), LastTerm.NONE);
        log.adopt(log.state().inTerm(TERM));
    }

    @Test
    void aBrokenInvariantIsReportedBeforeAnythingIsStored() {
        byte[] before = storage.read();
        assertThatThrownBy(() -> log.promise(TERM.number() - 1, LastTerm.NONE))
                .isInstanceOf(BrokenInvariantException.class)
                .hasMessageContaining("the promised term never decreases");
        assertThatThrownBy(() -> log.confirm(log.end() + 1)).hasMessageContaining("confirms only what it has stored");
        assertThatThrownBy(log::markApplied).hasMessageContaining("only a stored change is applied");
        assertThat(storage.read()).isEqualTo(before);
    }

    private static Tree newTree() throws StoreException {
        return Tree.create(TreeStore.NONE, LogSink.NONE, new Stamp(0, 1000, 0));
    }

    private ProposedChange proposal(Operation operation) {
        return new ProposedChange(
                new CpgProcessId(2, 1002),
                new PmxcfsMessage.Normal(
                        TreeOperationCodec.subtype(operation), 1, 2000, ++count, TreeOperationCodec.encode(operation)));
    }

    private void receive(String... names) throws StoreException {
        for (String name : names) {
            log.append(proposal(create(name)));
        }
    }

    private static Operation create(String name) {
        return new Operation.Create(TreePath.of(name));
    }

    private void applyFirst() {
        var _ = tree.apply(
                log.changeAt(log.applied() + 1).operation(tree),
                log.changeAt(log.applied() + 1).stamp(0));
    }

    private CommitLog restarted() throws StoreException {
        return CommitLog.open(tree, storage);
    }

    private void assertRestartsAs(CommitAck expected, long applied) throws StoreException {
        CommitLog restarted = restarted();
        assertThat(restarted.ack()).isEqualTo(expected);
        assertThat(restarted.applied()).isEqualTo(applied);
        assertThat(restarted.promised()).isEqualTo(TERM.number());
        assertThat(restarted.state().term()).isEqualTo(TERM);
    }

    @Test
    void whatWasAcknowledgedIsThereAfterAKillAtAnyStep() throws StoreException {
        receive("a", "a", "b");
        assertRestartsAs(log.ack(), 0);
        log.confirm(3);
        // The second change is refused and leaves the tree as it is, so it does no harm to apply it again.
        for (long applied : List.of(1L, 1L, 3L)) {
            applyFirst();
            assertRestartsAs(log.ack(), applied);
            log.markApplied();
            assertRestartsAs(log.ack(), log.applied());
        }
    }

    /** The release 5ef074ef wrote the file after the same steps. */
    @Test
    void theFileOfVersion1IsRead() throws Exception {
        receive("a", "b");
        log.confirm(2);
        applyFirst();
        log.markApplied();
        storage.replace(resource("commit-log-version-1"));

        assertRestartsAs(log.ack(), 1);
        assertThat(restarted().lastTerm()).isEqualTo(LastTerm.NONE);
    }

    /** The release d05a687e wrote the file. */
    @Test
    void theFileOfVersion2IsReadWithoutAWitness() throws Exception {
        LastTerm last = new LastTerm(
                9,
                Set.of(1, 2),
                5,
                new LastTerm.Voters(Map.of(1, 1, 2, 1), 1),
                Set.of(),
                4,
                LastTerm.Standing.CURRENT,
                LastTerm.Witness.NONE);
        storage.replace(resource("commit-log-version-2"));

        assertThat(restarted().lastTerm()).isEqualTo(last);
    }

    @Test
    void noWitnessVouchesForADatabaseThatAnotherProgramHasReplaced() throws Exception {
        log.setLastTerm(LastTerm.NONE.with(new LastTerm.Witness(6, 8)));
        assertThat(restarted().lastTerm().witness()).isEqualTo(new LastTerm.Witness(6, 8));

        log.forgetLineage();

        assertThat(log.lastTerm().witness()).isEqualTo(new LastTerm.Witness(0, 8));
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(CommitLogTest.class.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    @Test
    void theBaseOfARecoveryCountsOnlyTheCarriedChangesThatSucceeded() throws StoreException {
        receive("a", "a");
        log.adopt(log.state().withLineage(TreeLineage.UNKNOWN.after(new TreeLineage.Recovery(3, TERM, 1, 2))));
        for (int i = 0; i < 2; i++) {
            applyFirst();
            log.markApplied();
        }

        assertThat(restarted().state().lineage().recoveries()).containsExactly(new TreeLineage.Recovery(3, TERM, 2, 0));
    }

    @Test
    void aTornRecordIsIgnored() throws Exception {
        receive("a");
        CommitAck acknowledged = log.ack();
        int whole = storage.read().length;
        receive("b");
        byte[] bytes = storage.read();

        for (int length = whole; length < bytes.length; length++) {
            storage.replace(Arrays.copyOf(bytes, length));
            assertRestartsAs(acknowledged, 0);
        }
    }

    @Test
    void aKillDuringATakeoverLeavesTheLogOfWhicheverTreeIsStored() throws StoreException {
        receive("a", "b");
        Tree leaders = newTree();
        var _ = leaders.apply(create("x"), new Stamp(3, 3000, 0));
        var _ = leaders.apply(
                log.changeAt(log.applied() + 1).operation(leaders),
                log.changeAt(log.applied() + 1).stamp(0));
        CommitLogState next = log.state().skip(1, TreeVersion.of(leaders.root()));

        log.prepareTakeover(next);

        assertRestartsAs(log.ack(), 0);
        assertThat(CommitLog.open(leaders, storage).applied()).isEqualTo(1);
        assertThat(CommitLog.open(leaders, storage).end()).isEqualTo(2);
    }

    @Test
    void nothingIsReplayedOnACopyOfTheDatabaseThatWasPutBack() throws StoreException {
        receive("a", "b");
        applyFirst();
        log.markApplied();

        assertThat(CommitLog.open(newTree(), storage).state().pending()).isEmpty();
    }

    @Test
    void localModeAppliesWhatIsPendingAndLeavesAForkUntilAnotherReleaseWritesInACluster() throws StoreException {
        receive("a");
        long end = log.ack().hash();

        restarted().enterLocalMode(42, 0);
        var _ = tree.applyLocally(create("b"), new Stamp(0, 3000, 0));

        assertThat(tree.find(TreePath.of("a"))).isNotNull();
        assertThat(restarted().fork())
                .isEqualTo(new TreeFork(
                        42, TreeFork.Kind.FORCED, 1, TERM.number(), List.of(CommitLogState.UNKNOWN_HASH, end), 0));

        var _ = tree.apply(create("c"), new Stamp(3, 4000, 0));
        assertThat(restarted().fork()).isNull();
    }

    @Test
    void theFileStaysSmallAndTheLogIsBounded() throws Exception {
        Operation large = new Operation.Write(TreePath.of("none"), 0, new byte[128 << 10], false);
        for (int i = 0; i < 100; i++) {
            log.append(proposal(large));
            log.markApplied();
        }
        assertThat(storage.read().length).isLessThan(5 << 20);
        assertRestartsAs(log.ack(), 100);

        for (int i = 0; i < 1024; i++) {
            assertThat(log.isFull()).isFalse();
            receive("a");
        }
        assertThat(log.isFull()).isTrue();
    }

    @Test
    void damagedMessagesAndFilesAreRefusedWithoutAnException() throws Exception {
        receive("a", "b");
        CommitHello hello = new CommitHello(
                WriteAuthority.FORCED,
                9,
                log.state()
                        .withFork(log.state().forkUnder(WriteAuthority.FORCED, 1))
                        .withLineage(TreeLineage.UNKNOWN.after(new TreeLineage.Recovery(3, TERM, 1, 2))),
                Map.of(new CpgProcessId(2, 1002), 2L),
                new LastTerm(
                        9,
                        Set.of(1, 2),
                        5,
                        new LastTerm.Voters(Map.of(1, 1, 2, 1), 2),
                        Set.of(3),
                        4,
                        LastTerm.Standing.CURRENT,
                        new LastTerm.Witness(6, 8, true)),
                6);
        assertThat(CommitHello.decode(hello.encode()).orThrow().encode()).isEqualTo(hello.encode());
        byte[] file = storage.read();
        Random random = new Random(1);
        int refused = 0;

        for (int i = 0; i < 20_000; i++) {
            if (CommitHello.decode(damaged(hello.encode(), random))
                    instanceof Decoded.Value<CommitHello>(CommitHello decoded)) {
                CommitLogState state = decoded.log();
                assertThat(new CommitLogRecovery(List.of(state, log.state()), List.of(), Set.of())
                                .continuing(state)
                                .tree())
                        .isEqualTo(state.tree());
            } else {
                refused++;
            }
            assertThat(new CommitLogRecords(damaged(file, random))
                            .stateFor(TreeVersion.of(tree.root()))
                            .pending())
                    .hasSizeLessThanOrEqualTo(2);
        }

        assertThat(refused).isBetween(1, 19_999);
        assertThat(CommitAck.decode(new byte[23])).isInstanceOf(Decoded.Malformed.class);
        assertThat(CommitAck.decode(new CommitAck(1, 0, 2).encode())).isInstanceOf(Decoded.Malformed.class);
    }

    private static byte[] damaged(byte[] whole, Random random) {
        byte[] bytes = Arrays.copyOf(whole, random.nextInt(4) == 0 ? 1 + random.nextInt(whole.length) : whole.length);
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        return bytes;
    }
}
