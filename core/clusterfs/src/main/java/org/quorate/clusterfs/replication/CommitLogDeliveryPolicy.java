package org.quorate.clusterfs.replication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitAck;
import org.quorate.clusterfs.commit.CommitHello;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.commit.CommitLogState;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.ProposedChange;
import org.quorate.clusterfs.commit.SharedAck;
import org.quorate.clusterfs.commit.StoredRing;
import org.quorate.clusterfs.commit.SyncPosition;
import org.quorate.clusterfs.commit.TreeFork;
import org.quorate.clusterfs.commit.WriteAuthority;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.replication.WitnessClient.Verdict;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;

/**
 * The delivery policy of the DCDB group (spec 60 §4.9). Each exchange begins with a round of hellos. If every member
 * sends one, changes go through the commit log until the next exchange. Otherwise the group is mixed, and changes are
 * applied on delivery, as the other members apply them.
 */
final class CommitLogDeliveryPolicy implements DeliveryPolicy {

    /** After this many ticks, a member continues an exchange although its disk has not confirmed the promise. */
    private static final int PROMISE_TICKS = 2;

    /**
     * A member that has been alone for this long begins a term even without work. Its peer has then failed rather than shut down
     * with it, and as the last node running it can boot without the witness.
     */
    private static final int LONGEST_DORMANT_TICKS = 600;

    /** For how many ticks a member expects the quorum that an operator is about to force. */
    private static final int FORCING_TICKS = 10;

    /** A program that repeats a failing rename forces an exchange only once in so many seconds. Comparisons cover the time between. */
    private static final int FORCED_EXCHANGE_GAP = 60;

    private enum Phase {
        /** This member is in an exchange, or out of the group. */
        EXCHANGE,
        /** This member is alone in an exchange, and holds its hello back until the witness has answered. */
        WITNESS,
        /** A member does not acknowledge changes. */
        MIXED,
        /** All members acknowledge changes, but the group had no authority to write, or may lack commits. */
        READ_ONLY,
        /** The group is in a term. */
        TERM
    }

    @FunctionalInterface
    private interface Storing {
        void run() throws StoreException;
    }

    private final ReplicationStateMachine machine;
    private final TreeReplication files;
    private final Tree tree;
    private final WriteQuorum quorum;
    private final CommitLog log;
    private final ConflictKeeper conflicts;
    private final DivergenceDetector divergence;
    private final ComparisonSchedule comparisons = new ComparisonSchedule();
    private final ChangeCommitter committer;
    private final BackgroundSync disk;
    private final LastTermTracker lastTerm;
    private final StaleFilesWait staleFiles;
    private final CancellableSync promiseSync;
    private final WitnessClient witness;
    private final QuorumSync fsync;
    private final MemberProbes probes;
    private final StoredRingReports rings;
    private CommitHelloRound round = new CommitHelloRound(List.of(), 0);
    private Phase phase = Phase.EXCHANGE;

    /** For each member, the count of its last message that was put into the log. */
    private final Map<CpgProcessId, Long> logged = new HashMap<>();

    /** Whether the messages that were held back during the exchange have all been delivered. */
    private boolean areAllSynced;

    /** Whether a round of hellos has shown that all current members acknowledge changes. */
    private boolean isUnmixed;

    /** The authority that the others know this member to have. */
    private WriteAuthority announced = WriteAuthority.NONE;

    /** The members of its last term that this member has named in its hello. */
    private Set<Integer> announcedMembers = Set.of();

    /** Whether this member has passed up a term for lack of work. See {@link WitnessClient.Verdict#DORMANT}. */
    private boolean isDormant;

    private int dormantTicks;

    /** See {@link #markQuorumForced}. */
    private boolean isQuorumForced;

    private int forcingTicks;

    /** Whether this member has promised the term of the current round. */
    private boolean isPromised;

    /** The ticks for which this member still waits for {@link #promiseSync}. */
    private int promiseTicks;

    /** Whether a change was applied since the last exchange that other releases apply differently. */
    private boolean isExchangeDue;

    private long nextForcedExchange = Long.MIN_VALUE;

    CommitLogDeliveryPolicy(
            ReplicationStateMachine machine,
            TreeReplication files,
            CommitLog log,
            ConflictArchive archive,
            BackgroundSync disk) {
        this.machine = machine;
        this.files = files;
        this.tree = files.tree();
        this.quorum = files.quorum();
        this.log = log;
        this.conflicts = new ConflictKeeper(machine, files, log, archive);
        this.divergence = new DivergenceDetector(machine, files, archive);
        this.committer = new ChangeCommitter(machine, files, log);
        this.disk = disk;
        this.lastTerm = new LastTermTracker(machine, quorum, log, this::startSync);
        this.staleFiles = new StaleFilesWait(machine, lastTerm);
        this.promiseSync = new CancellableSync(disk);
        this.witness = new WitnessClient(machine, quorum, log);
        this.fsync = new QuorumSync(machine, quorum, log, disk, witness);
        this.probes = new MemberProbes(machine);
        this.rings = new StoredRingReports(machine, quorum, disk);
        files.observe(new Observer());
    }

    private final class Observer implements TreeReplication.Observer {
        @Override
        public void applied(Operation operation, Stamp stamp, Result result) {
            divergence.applied(operation, stamp, result, phase == Phase.MIXED);
            isExchangeDue |= tree.removesTargetInOldReleases(operation);
            if (phase == Phase.MIXED) {
                comparisons.applied(operation, result, machine.elapsed());
            }
        }

        @Override
        public boolean statesCompared(List<TreeIndexComparison.Member> members, TreeIndexComparison exchange) {
            isExchangeDue = false;
            store(() -> divergence.statesCompared(members, exchange, round));
            return !machine.mode().isOut();
        }
    }

    QuorumSync fsync() {
        return fsync;
    }

    /** See {@link CommittingMember#isSettled}. */
    boolean isSettled() {
        return machine.maySend() && log.applied() == log.end();
    }

    StaleFilesWait staleFiles() {
        return staleFiles;
    }

    /**
     * Counts the quorum of a member that is alone as forced, until it loses quorum or meets another member. An operator gives A the
     * QDevice's votes in order to remove it, and corosync's count does not show that. With a real quorum's authority, A would wait
     * forever for a lost qnetd. And if B is only cut off, A's changes could replace those that B makes with the QDevice's vote. A
     * applies its pending changes as soon as it has quorum, so the mark also holds for a quorum that follows shortly.
     *
     * @return whether the member is alone, without which nothing changes
     */
    boolean markQuorumForced() {
        if (!machine.members().isAlone()) {
            return false;
        }
        if (!isQuorumForced) {
            machine.log(
                    Level.WARNING, "an operator forces quorum; this node's changes yield to those of a real quorum");
        }
        isQuorumForced = true;
        forcingTicks = FORCING_TICKS;
        followWitness();
        restartIfAuthorityChanged();
        return true;
    }

    /** The operator has judged one partition, and not a later one. */
    private void endForcedQuorumIfLost() {
        isQuorumForced &= quorum.isQuorate() || forcingTicks > 0;
    }

    /** Starts a sync for which nobody waits. The store reports a failure itself. */
    private void startSync() {
        disk.start(_ -> {});
    }

    /**
     * Runs work that writes to disk. If it fails, the member leaves the group until it can store again, because others
     * must not count on it.
     */
    private void store(Storing work) {
        try {
            work.run();
            fsync.syncIfRequested();
        } catch (StoreException e) {
            tree.failToStore(e);
            committer.answerAll(Errno.EIO);
            fsync.answerAll(Errno.EIO);
            machine.leave();
        }
    }

    @Override
    public boolean mayJoin() {
        try {
            log.ensureStored();
            return true;
        } catch (StoreException e) {
            if (!tree.hasFailed()) {
                tree.failToStore(e);
            }
            return false;
        }
    }

    // ---- joining and leaving

    void connected(long daemonInstance) {
        store(() -> lastTerm.connected(daemonInstance));
    }

    void lostIn(RingId ring, Set<Integer> nodes) {
        store(() -> lastTerm.lostIn(ring, nodes));
    }

    @Override
    public void groupFormed(boolean isAdmission) {
        if (isAdmission) {
            probes.admitted();
            store(lastTerm::admitted);
        } else {
            probes.probe(committer.lagging());
        }
    }

    @Override
    public void left(boolean isEvicted) {
        if (isEvicted) {
            machine.log(
                    Level.WARNING,
                    "this process was evicted from the group, because it did not answer while the others waited"
                            + " for it (it was stopped, or its disk or memory held it up); joining again");
        }
        disconnected();
        store(() -> lastTerm.left(isEvicted));
    }

    @Override
    public void disconnected() {
        divergence.left();
        cancelSyncs();
    }

    private void cancelSyncs() {
        promiseSync.cancel();
        fsync.close();
        rings.renew();
    }

    /** The goodbye lets the others stop waiting for this node's disk, so the disk must show the stop first. */
    void sayGoodbye() {
        store(() -> {
            // The node goes on voting, even if the verdict for its ring has not arrived yet.
            lastTerm.record(new TermEvent.Left());
            log.sync();
            machine.sendExtension(DcdbExtensionMessage.GOODBYE, new byte[0]);
        });
    }

    @Override
    public List<Integer> newerFilesOn() {
        return round.newerFilesOn();
    }

    @Override
    public String witnessObjection() {
        return witness.objection();
    }

    @Override
    public boolean awaitsWitness() {
        return phase == Phase.WITNESS;
    }

    @Override
    public boolean isDormant() {
        return isDormant && phase == Phase.READ_ONLY;
    }

    @Override
    public void wake() {
        if (isDormant()) {
            restartIfAuthorityChanged();
        }
    }

    private boolean hasWork() {
        return machine.hasCallers()
                || fsync.hasCallers()
                || log.end() > log.applied()
                || dormantTicks >= LONGEST_DORMANT_TICKS;
    }

    // ---- the exchange

    /**
     * Returns true, because the group's membership changes before corosync reports whether the new ring is quorate.
     * This member's own message is delivered only after that report, so the exchange keeps an isolated node from
     * mistaking itself for a quorate group of one.
     */
    @Override
    public boolean exchangesAlone() {
        return true;
    }

    @Override
    public void membersChanged() {
        isUnmixed = false;
        dormantTicks = 0;
        isQuorumForced &= machine.members().isAlone();
        beginRound(List.of(), 0);
    }

    private void beginRound(List<CpgProcessId> members, long forkId) {
        phase = Phase.EXCHANGE;
        isPromised = false;
        isDormant = false;
        round = new CommitHelloRound(members, forkId);
        cancelSyncs();
    }

    @Override
    public boolean mayRestartExchange() {
        return isUnmixed;
    }

    private WriteAuthority authority() {
        WriteAuthority counted = quorum.authority(machine.members().all());
        return isQuorumForced && counted == WriteAuthority.QUORUM ? WriteAuthority.FORCED : counted;
    }

    @Override
    public void exchangeBegins() {
        beginRound(machine.members().all(), machine.epoch().hashCode());
        areAllSynced = false;
        logged.keySet().retainAll(machine.members().all());
        witness.exchangeBegins(probes.takeUnanswered());
        store(this::sendHello);
    }

    private void sendHello() throws StoreException {
        announced = authority();
        long toExceed = lastTerm.termToExceed(announced);
        Verdict verdict =
                announced == WriteAuthority.QUORUM && machine.members().isAlone()
                        ? witness.consult(lastTerm.announcement(), toExceed + 1, hasWork())
                        : Verdict.SILENT;
        if (verdict == Verdict.PENDING) {
            phase = Phase.WITNESS;
            return;
        }
        if (verdict == Verdict.OUTDATED) {
            lastTerm.outdated();
        }
        phase = Phase.EXCHANGE;
        isDormant = verdict == Verdict.DORMANT;
        LastTerm last = lastTerm.announcement();
        if (verdict == Verdict.VOUCHED) {
            // The term then counts as a recovery. What this node syncs in it is not replaced by the peer's longer
            // unsynced tail.
            last = last.with(LastTerm.Standing.JOINING);
        }
        if (fsync.mayHaveMinorityOnDisk()) {
            last = last.withUninformed(machine.self().nodeId());
        }
        announcedMembers = last.members();
        machine.sendExtension(
                DcdbExtensionMessage.HELLO,
                new CommitHello(
                                isDormant ? WriteAuthority.NONE : announced,
                                toExceed,
                                log.state(),
                                logged,
                                last,
                                witness.offerWith(last))
                        .encode());
    }

    @Override
    public void extensionReceived(CpgProcessId sender, DcdbExtensionMessage message) {
        probes.heardFrom(sender);
        switch (message.type()) {
            case DcdbExtensionMessage.HELLO -> {
                // A process that has joined in another partition sent its ALIVE only there.
                lastTerm.note(new TermEvent.Alive(sender.nodeId()));
                CommitHello hello = decoded(sender, CommitHello.decode(message.body()));
                if (hello != null && round.helloCompletes(sender, hello)) {
                    store(this::hellosComplete);
                }
            }
            case DcdbExtensionMessage.ACK -> {
                CommitAck ack = decoded(sender, CommitAck.decode(message.body()));
                if (ack != null) {
                    acknowledged(List.of(new SharedAck(ack, List.of(sender))));
                }
            }
            case DcdbExtensionMessage.ACK_BUNDLE -> acknowledged(bundle(sender, message));
            case DcdbExtensionMessage.ACK_PREVIEW -> {
                List<SharedAck> acks = bundle(sender, message);
                if (!acks.isEmpty() && phase == Phase.TERM) {
                    store(() -> committer.previewed(acks));
                }
            }
            case DcdbExtensionMessage.PROBE -> {
                if (probes.probeReceived(sender, message)) {
                    answerProbe();
                }
            }
            case DcdbExtensionMessage.ALIVE -> lastTerm.note(new TermEvent.Alive(sender.nodeId()));
            case DcdbExtensionMessage.GOODBYE -> lastTerm.note(new TermEvent.Goodbye(sender.nodeId()));
            case DcdbExtensionMessage.FSYNC_REQUEST -> withPosition(sender, message, fsync::requestReceived);
            case DcdbExtensionMessage.FSYNC_DONE ->
                withPosition(sender, message, position -> fsync.reportReceived(sender, position));
            case DcdbExtensionMessage.RING_STORED -> {
                StoredRing report = decoded(sender, StoredRing.decode(message.body()));
                if (report != null) {
                    rings.received(sender.nodeId(), report);
                }
            }
            default -> {
                // A later release sent this message, and expects this release to ignore it.
            }
        }
    }

    private void acknowledged(List<SharedAck> acks) {
        if (acks.isEmpty()) {
            return;
        }
        if (phase == Phase.TERM) {
            store(() -> committer.acknowledged(acks));
        } else if (phase == Phase.MIXED) {
            machine.log(Level.CRIT, "the hello of a member was lost in a ring change - trigger resync");
            machine.leave();
        }
    }

    /** Any message is a sign of life. An acknowledgement can ride on the token, and replaces one that is stuck in another node's queue. */
    private void answerProbe() {
        if (phase == Phase.TERM && committer.sendsAcks()) {
            committer.repeatAck();
        } else {
            probes.sendAlive();
        }
    }

    /** Returns the acknowledgements of the current exchange in a bundle. */
    private List<SharedAck> bundle(CpgProcessId sender, DcdbExtensionMessage message) {
        List<SharedAck> acks = decoded(sender, SharedAck.decodeBundle(message.body(), machine.epoch()));
        return acks == null ? List.of() : acks;
    }

    private void withPosition(CpgProcessId sender, DcdbExtensionMessage message, LongConsumer handler) {
        SyncPosition body = decoded(sender, SyncPosition.decode(message.body()));
        if (body != null && phase == Phase.TERM) {
            handler.accept(body.position());
        }
    }

    private <T> @Nullable T decoded(CpgProcessId sender, Decoded<T> result) {
        if (result instanceof Decoded.Malformed<T>(String reason)) {
            machine.log(Level.CRIT, "message from " + sender + ": " + reason);
            machine.leave();
            return null;
        }
        return result.orThrow();
    }

    @Override
    public void stateReceived(CpgProcessId sender, byte[] state) {
        if (round.stateCompletes(sender, state)) {
            store(this::hellosComplete);
        } else if (isPromised) {
            store(() -> lastTerm.record(new TermEvent.PromiseSeen(sender.nodeId(), quorum.layout())));
        }
    }

    private void hellosComplete() throws StoreException {
        isUnmixed = !round.isMixed();
        if (round.isMixed()) {
            if (round.authority() != WriteAuthority.NONE) {
                lastTerm.record(new TermEvent.Mixed());
                // A writer may be ahead. If its tree replaced this one, the callers here would not learn their results.
                committer.applyUpTo(log.applied() + round.behindBest(machine.self()));
            }
            // The other members understand only trees, so the pending changes must be in the tree that is offered to
            // them.
            CommitLogState carried = round.carriedIntoMixedGroup(machine.self(), TreeVersion.of(tree.root()));
            if (carried != null) {
                log.adopt(carried);
                committer.applyUpTo(round.authority() == WriteAuthority.NONE ? log.applied() : log.end());
            }
        } else if (catchesUp()) {
            machine.restartExchange();
            return;
        } else if (round.authority() != WriteAuthority.NONE) {
            promise();
            return;
        }
        offerState();
    }

    /**
     * Promises the new term, and offers this member's state. In two cases it first waits for the disk, for up to two ticks:
     *
     * <ul>
     *   <li>A writes alone, and B and C join it. If A lost power and forgot them, it would later write alone again, without
     *       their changes.
     *   <li>A and B recover from a power failure, and write. If B lost power again and forgot this term, B and C could
     *       recover as if it had never been.
     * </ul>
     */
    private void promise() throws StoreException {
        boolean isJoinedMinority = log.lastTerm().isOpen()
                && !log.state().term().isOfMajority()
                && !log.lastTerm().members().containsAll(machine.members().nodeIds());
        lastTerm.promise(round, rings.take());
        isPromised = true;
        fsync.promised(round);
        if (round.isMixed() || !(isJoinedMinority || round.currentTrees().isEmpty())) {
            offerState();
            return;
        }
        promiseTicks = PROMISE_TICKS;
        promiseSync.start(_ -> offerState());
    }

    private void offerState() {
        promiseSync.cancel();
        if (machine.mode().isOut()) {
            return;
        }
        if (machine.members().isAlone()) {
            machine.syncAlone();
        } else {
            machine.sendState(
                    round.yields(machine.self()) ? tree.index().demoted().encode() : files.state());
        }
    }

    /** Applies the pending changes that another member's tree is known to have, and returns whether there were any. */
    private boolean catchesUp() throws StoreException {
        OptionalLong version = round.catchUp(machine.self());
        while (version.isPresent()
                && tree.root().version() < version.getAsLong()
                && log.applied() < log.end()
                && !machine.mode().isOut()) {
            committer.applyUpTo(log.applied() + 1);
        }
        return version.isPresent();
    }

    private CpgProcessId leader() {
        return machine.members().isAlone() ? machine.self() : files.leader().orElseThrow();
    }

    @Override
    public void prepareTakeover() {
        store(() -> {
            if (conflicts.keepIfDiverged(
                    round.lineageOf(leader()), round.forkOf(leader()), divergence.commonVersionIfLosing())) {
                fsync.answerAll(Errno.EIO);
            }
            if (!round.isMixed()) {
                log.prepareTakeover(round.logAfter(leader()));
            }
        });
    }

    @Override
    public void adoptLeader() {
        divergence.adopted(!machine.members().isSynced(machine.self()));
        store(() -> {
            if (round.isMixed()) {
                // A group without quorum leaves the changes pending, because the next one may have to carry them.
                if (round.authority() != WriteAuthority.NONE
                        || !machine.members().isSynced(machine.self())) {
                    forgetLog(machine.members().isSynced(machine.self()) ? log.fork() : null);
                }
                phase = Phase.MIXED;
            } else {
                log.adopt(round.logAfter(leader()));
                phase = round.authority() == WriteAuthority.NONE ? Phase.READ_ONLY : Phase.TERM;
            }
            if (phase == Phase.TERM) {
                lastTerm.record(new TermEvent.Adopted(tree.root().version(), round.witness()));
                if (!machine.members().isAlone()) {
                    witness.sharedTermBegan();
                }
            }
            startSync();
            committer.begin(round.authority());
        });
    }

    private void forgetLog(@Nullable TreeFork fork) throws StoreException {
        log.adopt(CommitLogState.unknown(TreeVersion.of(tree.root()), fork));
    }

    @Override
    public void allSynced() {
        areAllSynced = true;
        if (phase == Phase.TERM) {
            fsync.open(true);
            store(committer::open);
            followWitness();
        } else if (phase == Phase.MIXED) {
            // A member without a log now has the tree, and will offer it without the fork. This node must not yield to
            // an older copy of its own tree.
            store(() -> log.setFork(null));
            fsync.open(false);
            divergence.inSync();
        }
        restartIfAuthorityChanged();
    }

    // ---- between exchanges

    @Override
    public void deliver(SyncMessageQueue.Held message) {
        if (phase == Phase.MIXED) {
            store(() -> applyMixed(message));
            return;
        }
        DeliveryOutcome refusal =
                files.refuse(message.message(), machine.members().all());
        if (refusal != null) {
            machine.answer(message, refusal.result());
            machine.end(refusal.next());
        } else if (!areAllSynced
                && round.wasLogged(message.sender(), message.message().count())) {
            // This member missed the end of an earlier exchange, after which the others took the message from their
            // queues.
            machine.answer(message, Result.refused(Errno.EIO));
        } else if (phase == Phase.TERM) {
            logged.put(message.sender(), message.message().count());
            store(() -> committer.append(new ProposedChange(message.sender(), message.message())));
        } else {
            // Quorum was gained after the hellos. Every member drops the change, and the exchange that has been
            // requested begins a term.
            machine.answer(message, Result.refused(Errno.EIO));
        }
    }

    private void applyMixed(SyncMessageQueue.Held message) throws StoreException {
        if (log.ack().hash() != CommitLogState.UNKNOWN_HASH && quorum.isQuorate()) {
            forgetLog(log.fork());
        }
        if (quorum.isQuorate()) {
            lastTerm.record(new TermEvent.Mixed());
        }
        machine.applyNow(message);
        compareIfDue();
    }

    /** Starts a state exchange or a comparison of the checksums, if the changes that were applied call for one. */
    private void compareIfDue() {
        if (!areAllSynced || machine.mode() != SyncMode.SYNCED) {
            return;
        }
        long now = machine.elapsed();
        boolean isExchanging = isExchangeDue && (phase != Phase.MIXED || now >= nextForcedExchange);
        isExchangeDue = false;
        if (isExchanging && phase != Phase.MIXED) {
            machine.restartExchange();
        } else if (isExchanging && round.rankOf(machine.self()) == 0) {
            nextForcedExchange = now + FORCED_EXCHANGE_GAP;
            machine.log(Level.NOTICE, "older releases remove the target of the last rename - trigger resync");
            machine.verifier().forceExchange();
        } else if (phase == Phase.MIXED && comparisons.takeDue(now, round.rankOf(machine.self()))) {
            machine.verifier().askNow();
        }
    }

    @Override
    public void comparisonRequested() {
        comparisons.compared(machine.elapsed());
        divergence.comparisonRequested(phase == Phase.MIXED && areAllSynced);
    }

    @Override
    public void checksumDiffers(CpgProcessId other) {
        divergence.differs(other);
    }

    @Override
    public void setMoreInBatch(boolean isMore) {
        committer.holdAcks(isMore);
    }

    @Override
    public void endBatch() {
        if (phase == Phase.TERM && !machine.mode().isOut()) {
            committer.acknowledge();
            compareIfDue();
        }
    }

    @Override
    public boolean maySend() {
        return phase == Phase.MIXED || (phase == Phase.TERM && !log.isFull());
    }

    @Override
    public boolean mayBeSafe() {
        return phase != Phase.MIXED;
    }

    @Override
    public boolean isOutOfStep() {
        return phase == Phase.TERM && committer.isOutOfStep();
    }

    @Override
    public List<CpgProcessId> awaited() {
        return phase == Phase.TERM ? committer.awaited() : round.silent();
    }

    @Override
    public void giveUp() {
        committer.answerAll(Errno.EIO);
        fsync.giveUp();
    }

    @Override
    public void quorumChanged() {
        boolean wasOpen = log.lastTerm().isOpen();
        store(lastTerm::quorumChanged);
        if (wasOpen && !log.lastTerm().isOpen()) {
            // A is the only member, and its corosync was paused while B and C wrote. Its group and its authority are
            // the same afterwards, so nothing else would start the exchange in which A finds that it must wait.
            announced = WriteAuthority.NONE;
        }
        endForcedQuorumIfLost();
        rings.quorumChanged();
        if (phase == Phase.TERM && !machine.mode().isOut()) {
            committer.repeatAck();
        }
        followWitness();
        restartIfAuthorityChanged();
    }

    /** Continues with whatever waits for the witness. */
    private void followWitness() {
        if (machine.mode().isOut()) {
            return;
        }
        if (phase == Phase.WITNESS) {
            store(this::sendHello);
        } else if (phase == Phase.TERM) {
            if (machine.members().isAlone() && quorum.isQuorate() && witness.remindOfTerm()) {
                store(() -> lastTerm.record(new TermEvent.PeerHeldBack()));
            }
            fsync.answerDurable();
        }
        if (awaitsVote() && witness.hasSeenTakeover(lastTerm.announcement())) {
            store(lastTerm::outdated);
        }
    }

    /**
     * Returns whether this member is alone, and would go on as in a failover if it got the QDevice's vote. Suppose that A gets the vote
     * first, writes and fails, and qnetd loses its disk. B then knows of those writes only if it has read the record meanwhile.
     */
    private boolean awaitsVote() {
        return machine.members().isAlone() && witness.isBound() && lastTerm.isInFailover();
    }

    /**
     * Starts a new exchange if the authority has changed. A term keeps the authority with which it began, so a group
     * that gains quorum, or another kind of quorum, needs a new term. So does a group that waits for a node which has
     * been removed from the cluster, and one whose witness has changed.
     */
    private void restartIfAuthorityChanged() {
        WriteAuthority now = authority();
        boolean isAwaitedRemoved =
                !newerFilesOn().isEmpty() && !lastTerm.announcement().members().equals(announcedMembers);
        if (now == WriteAuthority.NONE) {
            announced = now;
        } else if ((phase == Phase.TERM || phase == Phase.READ_ONLY)
                && (now != announced
                        || isAwaitedRemoved
                        || (isDormant && hasWork())
                        || witness.needsExchange(isDormant, !newerFilesOn().isEmpty()))) {
            announced = now;
            isDormant = false;
            machine.restartExchange();
        }
    }

    @Override
    public void tick() {
        forcingTicks = Math.max(0, forcingTicks - 1);
        endForcedQuorumIfLost();
        if (machine.mode().isOut()) {
            return;
        }
        log.syncIfStalled(this::startSync);
        compareIfDue();
        if (isBlocked()) {
            // The exchange after an eviction needs every member, so a second sick one must be found at the same time.
            probes.probe(machine.members().all());
        }
        dormantTicks += isDormant() ? 1 : 0;
        wake();
        witness.tick(phase == Phase.WITNESS || awaitsVote());
        followWitness();
        if (phase != Phase.EXCHANGE && phase != Phase.WITNESS) {
            staleFiles.logChange(phase != Phase.READ_ONLY);
        }
        if (promiseSync.isRunning() && --promiseTicks == 0) {
            offerState();
        }
        if (phase == Phase.TERM && !machine.mode().isOut()) {
            if (lastTerm.isCurrentInMajority()) {
                rings.tick();
            }
            store(committer::tick);
        }
    }

    /** Returns whether the group cannot go on at this moment until some member has answered. */
    private boolean isBlocked() {
        return machine.mode() != SyncMode.START
                && (!machine.members().areAllSynced() || (phase == Phase.TERM && committer.isBlocked()));
    }
}
