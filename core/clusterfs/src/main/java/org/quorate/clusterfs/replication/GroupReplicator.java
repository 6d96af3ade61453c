package org.quorate.clusterfs.replication;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * A node's participation in one of the two groups (spec 60 §4). It joins the group, rejoins after it had to leave, and
 * answers callers. Its inputs are {@link #start}, {@link #configurationChanged}, {@link #deliver},
 * {@link #connectionLost}, {@link #tick} about once a second, and {@link #send} for callers.
 */
public final class GroupReplicator {
    private final PmxcfsGroup group;
    private final CpgGroupConnection connection;
    private final ReplicationSettings settings;
    private final ReplicatedState replicatedState;
    private final ReplicationStateMachine machine;
    private final PendingWriteCallers calls = new PendingWriteCallers();

    private ClockReading clockReading = new ClockReading(0, 0);
    private long answerWithin;
    private boolean joined;
    private boolean leaving;
    private long lastTry;

    /** When this member was last seen able to send, by the monotonic clock. */
    private long lastReady;

    private long lastConfiguration;

    /**
     * Creates a member that applies each message on delivery, as pmxcfs does. It has not joined its group yet.
     *
     * @param self the node ID and pid that the group shows for this process
     */
    public GroupReplicator(
            PmxcfsGroup group,
            CpgProcessId self,
            ReplicatedState replicatedState,
            CpgGroupConnection connection,
            LogSink log,
            ReplicationSettings settings) {
        this(
                group,
                self,
                replicatedState,
                connection,
                log,
                settings,
                machine -> DeliveryPolicy.agreed(machine, replicatedState));
    }

    GroupReplicator(
            PmxcfsGroup group,
            CpgProcessId self,
            ReplicatedState replicatedState,
            CpgGroupConnection connection,
            LogSink log,
            ReplicationSettings settings,
            Function<ReplicationStateMachine, DeliveryPolicy> policy) {
        this.group = group;
        this.connection = connection;
        this.settings = settings;
        this.answerWithin = settings.answerWithin();
        this.replicatedState = replicatedState;
        this.machine = new ReplicationStateMachine(
                group, self, replicatedState, connection, new Owner(), log, settings, policy);
    }

    private boolean mayJoin() {
        return machine.policy().mayJoin() && replicatedState.mayJoin();
    }

    DeliveryPolicy policy() {
        return machine.policy();
    }

    void setTime(ClockReading time) {
        clockReading = time;
        machine.setTime(time);
    }

    /** Replaces {@link ReplicationSettings#answerWithin}, also for the callers that are waiting. */
    public void setAnswerWithin(long seconds) {
        answerWithin = seconds;
    }

    /** Joins the group for the first time. */
    public void start(ClockReading time) {
        setTime(time);
        machine.verifier().start(time);
        lastReady = time.elapsed();
        lastTry = clockReading.elapsed();
        if (mayJoin()) {
            tryToJoin();
        }
    }

    private void tryToJoin() {
        boolean _ = machine.verifier().takeImmediateRejoin();
        machine.restart();
        calls.abortSent();
        lastTry = clockReading.elapsed();
        joined = true;
        leaving = false;
        connection.join();
    }

    /** Reports that the group is unreachable or could not be joined. The join is retried later. */
    public void connectionLost(ClockReading time) {
        setTime(time);
        endConnection();
    }

    private void endConnection() {
        joined = false;
        machine.policy().disconnected();
        calls.abortSent();
        replicatedState.dropExchange();
    }

    /** Reports that corosync is reachable again. The group is joined without the usual pause after a failure. */
    public void connectionRestored(ClockReading time) {
        setTime(time);
        if (!joined && !machine.mode().isFinal() && mayJoin()) {
            tryToJoin();
        }
    }

    /** Fails all waiting callers, because another instance replaces this one. */
    public void end() {
        calls.abort();
    }

    /** Reports that corosync has given or changed its quorum verdict for the group's ring. */
    public void quorumDecided(ClockReading time) {
        setTime(time);
        if (joined) {
            machine.policy().quorumChanged();
            leaveIfOut();
        }
    }

    /** Returns false if the group is known to have a member that applies changes on delivery. */
    public boolean mayBeSafe() {
        return machine.policy().mayBeSafe();
    }

    /** Reports the loss of quorum, and answers the waiting callers at once. */
    public void quorumLost(ClockReading time) {
        setTime(time);
        machine.giveUpHeld();
        refuseWaiting();
    }

    /** Gives the callers whose messages were not sent the same error that a new caller would get. */
    private void refuseWaiting() {
        Errno reason = replicatedState.refusal();
        int refused = reason == null ? 0 : calls.refuseUnsent(reason);
        if (refused > 0) {
            machine.log(
                    Level.WARNING,
                    "returned %s to %d waiting requests: %s"
                            .formatted(
                                    reason,
                                    refused,
                                    reason == Errno.EACCES
                                            ? "quorum was lost (corosync-quorumtool -s shows which nodes remain)"
                                            : "changes can no longer be stored"));
        }
    }

    /** Runs rejoins, timeouts and verification. The caller runs this about once a second. */
    public void tick(ClockReading time) {
        setTime(time);
        if (!joined && !machine.mode().isFinal() && clockReading.elapsed() - lastTry > settings.rejoinAfter()) {
            lastTry = clockReading.elapsed();
            if (mayJoin()) {
                tryToJoin();
            }
        }
        if (isReady()) {
            lastReady = time.elapsed();
        }
        logExpired(Errno.EIO, calls.expireSent(clockReading.elapsed() - answerWithin));
        logExpired(Errno.EBUSY, calls.expireUnsent(clockReading.elapsed() - answerWithin));
        if (joined) {
            machine.tick();
        }
        leaveIfOut();
    }

    private void logExpired(Errno reason, int expired) {
        if (expired > 0) {
            WaitReason waitReason = machine.waitReason();
            machine.log(
                    new ReplicationEvent.CallersTimedOut(waitReason.nodeIds()),
                    Level.WARNING,
                    "returned %s to %d requests after waiting %d s: %s"
                            .formatted(reason, expired, answerWithin, waitReason.text()));
        }
    }

    /**
     * Sends a message for all members to apply. The message is held back while this process is briefly out of the
     * group, and between a membership change and the end of the exchange, so that all members order it the same way.
     *
     * @param body must not be modified afterwards
     * @param caller receives the result within the {@linkplain #setAnswerWithin call timeout}. The result is EBUSY if the
     *     message was never sent, and EIO if it was sent and may still be applied
     */
    public void send(int subtype, byte[] body, ClockReading time, Consumer<Result> caller) {
        setTime(time);
        send(new PendingWriteCallers.Call(subtype, body, time.elapsed(), caller));
    }

    private void send(PendingWriteCallers.Call call) {
        if (machine.mode().isFinal()) {
            call.caller().accept(Result.refused(Errno.EBUSY));
        } else if (!isMember() || !machine.maySend()) {
            calls.hold(call);
            if (isMember()) {
                machine.policy().wake();
            }
        } else {
            long count = calls.nextCount();
            calls.sent(count, call);
            PmxcfsMessage.Normal message = new PmxcfsMessage.Normal(
                    call.subtype(), group.protocolVersion(), clockReading.clock(), count, call.body());
            if (!connection.multicast(message.encode())) {
                calls.answer(count, Result.refused(Errno.EBUSY));
            }
        }
    }

    /**
     * Reports a membership change.
     *
     * @param present the members, in the group's order
     * @param somebodyJoined whether there is a new member
     */
    public void configurationChanged(List<CpgProcessId> present, boolean somebodyJoined, ClockReading time) {
        setTime(time);
        lastConfiguration = time.elapsed();
        boolean isEvicted = isAdmitted() && !present.contains(machine.self());
        machine.configurationChanged(present, somebodyJoined);
        if (isEvicted) {
            // A process delivers each of its messages that any member delivers, and does so before its own leave.
            calls.holdUndelivered();
            machine.policy().left(true);
        }
        if (machine.mode().isOut() && !present.contains(machine.self())) {
            endConnection();
            if (machine.mode() == SyncMode.LEAVE
                    && (isEvicted || machine.verifier().takeImmediateRejoin())
                    && mayJoin()) {
                tryToJoin();
            }
        }
        leaveIfOut();
    }

    /** Handles a delivered message, which may be this member's own. */
    public void deliver(CpgProcessId sender, byte[] bytes, ClockReading time) {
        setTime(time);
        if (!machine.mode().isOut()) {
            machine.receive(sender, bytes);
            leaveIfOut();
        }
    }

    /**
     * Handles several messages that were delivered at once. Their changes are acknowledged with the last one, before what that message
     * commits is applied.
     */
    public void deliver(List<DeliveredMessage> batch, ClockReading time) {
        int left = batch.size();
        for (DeliveredMessage each : batch) {
            machine.policy().setMoreInBatch(--left > 0);
            deliver(each.sender(), each.message(), time);
        }
        machine.policy().endBatch();
        leaveIfOut();
    }

    private void leaveIfOut() {
        if (machine.mode().isOut() && joined && !leaving) {
            leaving = true;
            machine.policy().left(false);
            connection.leave();
        }
        if (machine.mode().isFinal()) {
            calls.abort();
        } else if (machine.mode().isOut()) {
            refuseWaiting();
        }
    }

    /** Returns whether this process is in the group or is joining it. */
    public boolean isMember() {
        return joined && !machine.mode().isOut();
    }

    /** Returns whether corosync has taken this process into the group. */
    boolean isAdmitted() {
        return isMember() && machine.mode() != SyncMode.START;
    }

    private boolean isReady() {
        return isMember() && (machine.maySend() || machine.policy().isDormant());
    }

    /**
     * Returns whether writes get through. It changes nothing.
     *
     * @param lastChange when the tree last changed, by the monotonic clock
     */
    public ReplicationProgress progress(ClockReading time, long lastChange) {
        long now = time.elapsed();
        // A busy member is often unable to send at the moment of a tick, but its tree keeps changing.
        long blockedSince = isReady() ? now : Math.max(lastReady, lastChange);
        long stalled = now - Math.min(blockedSince, calls.oldestSince(now));
        List<Integer> newerFilesOn = isMember() ? machine.policy().newerFilesOn() : List.of();
        WaitReason reason =
                stalled > 0 || !newerFilesOn.isEmpty() ? machine.waitReason() : new WaitReason("", List.of());
        return new ReplicationProgress(
                machine.mode(),
                isMember(),
                stalled,
                reason.text(),
                reason.nodeIds(),
                reason.waitsForCorosync(),
                now - Math.max(lastChange, lastConfiguration),
                newerFilesOn);
    }

    /** Returns this member's synchronization mode. */
    public SyncMode mode() {
        return machine.mode();
    }

    /** Returns the members in ascending order, or an empty list before the first configuration. */
    public List<CpgProcessId> members() {
        return machine.members().all();
    }

    private final class Owner implements ReplicationStateMachine.Owner {
        @Override
        public void applied(long count, Result result) {
            calls.answer(count, result);
        }

        @Override
        public void delivered(long count) {
            calls.delivered(count);
        }

        @Override
        public boolean hasCallers() {
            return !calls.isEmpty();
        }

        @Override
        public void maySend() {
            if (machine.maySend()) {
                calls.takeUnsent().forEach(GroupReplicator.this::send);
            }
        }

        @Override
        public void send(int subtype, byte[] body) {
            GroupReplicator.this.send(
                    new PendingWriteCallers.Call(subtype, body, clockReading.elapsed(), result -> {}));
        }
    }
}
