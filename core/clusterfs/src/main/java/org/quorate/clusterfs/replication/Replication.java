package org.quorate.clusterfs.replication;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.Message;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreeArchive;

/**
 * A node's participation in one of the two groups (spec 60 §4). It joins the group, rejoins after it had to leave, and
 * answers callers. Its inputs are {@link #start}, {@link #configurationChanged}, {@link #deliver},
 * {@link #connectionLost}, {@link #tick} about once a second, and {@link #send} for callers.
 */
public final class Replication {
    private final Group group;
    private final GroupConnection connection;
    private final Settings settings;
    private final Application application;
    private final StateMachine machine;
    private final Calls calls = new Calls();

    private Now now = new Now(0, 0);
    private boolean joined;
    private boolean leaving;
    private long lastTry;

    /**
     * Creates a member that applies each message on delivery, as pmxcfs does. It has not joined its group yet.
     *
     * @param self the node ID and pid that the group shows for this process
     */
    public Replication(
            Group group,
            ProcessId self,
            Application application,
            GroupConnection connection,
            LogSink log,
            Settings settings) {
        this(
                group,
                self,
                application,
                connection,
                log,
                settings,
                machine -> DeliveryPolicy.agreed(machine, application));
    }

    /**
     * Creates a member of the DCDB group that applies a change only when it is committed, if all other members do the
     * same.
     *
     * @param archive saves this node's tree if it loses a merge
     */
    public static Replication withCommitLog(
            ProcessId self,
            TreeReplication files,
            CommitLog commits,
            TreeArchive archive,
            GroupConnection connection,
            LogSink log,
            Settings settings) {
        return new Replication(
                Group.DCDB,
                self,
                files,
                connection,
                log,
                settings,
                machine -> new SafeDelivery(machine, files, commits, archive));
    }

    private Replication(
            Group group,
            ProcessId self,
            Application application,
            GroupConnection connection,
            LogSink log,
            Settings settings,
            Function<StateMachine, DeliveryPolicy> policy) {
        this.group = group;
        this.connection = connection;
        this.settings = settings;
        this.application = application;
        this.machine = new StateMachine(group, self, application, connection, new Owner(), log, settings, policy);
    }

    private boolean mayJoin() {
        return machine.policy().mayJoin() && application.mayJoin();
    }

    private void setTime(Now time) {
        now = time;
        machine.setTime(time);
    }

    /** Joins the group for the first time. */
    public void start(Now time) {
        setTime(time);
        machine.verifier().start(time);
        lastTry = now.elapsed();
        if (mayJoin()) {
            tryToJoin();
        }
    }

    private void tryToJoin() {
        boolean _ = machine.verifier().takeMending();
        machine.restart();
        calls.abortSent();
        lastTry = now.elapsed();
        joined = true;
        leaving = false;
        connection.join();
    }

    /** Reports that the group is unreachable or could not be joined. The join is retried later. */
    public void connectionLost(Now time) {
        setTime(time);
        endConnection();
    }

    private void endConnection() {
        joined = false;
        calls.abortSent();
    }

    /** Reports that corosync is reachable again. The group is joined without the usual pause after a failure. */
    public void connectionRestored(Now time) {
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
    public void quorumDecided(Now time) {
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
    public void quorumLost(Now time) {
        setTime(time);
        machine.giveUpHeld();
        refuseWaiting();
    }

    /** Gives the callers whose messages were not sent the same error that a new caller would get. */
    private void refuseWaiting() {
        Errno reason = application.refusal();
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
    public void tick(Now time) {
        setTime(time);
        if (!joined && !machine.mode().isFinal() && now.elapsed() - lastTry > settings.rejoinAfter()) {
            lastTry = now.elapsed();
            if (mayJoin()) {
                tryToJoin();
            }
        }
        int expired = calls.expire(now.elapsed() - settings.answerWithin());
        if (expired > 0) {
            Awaited awaited = Awaited.by(machine, application);
            machine.log(
                    new ReplicationEvent.CallersTimedOut(awaited.nodeIds()),
                    Level.WARNING,
                    "returned EBUSY to %d requests after waiting %d s: %s"
                            .formatted(expired, settings.answerWithin(), awaited.text()));
        }
        if (joined) {
            machine.verifier().tick(time);
            machine.policy().tick();
        }
        leaveIfOut();
    }

    /**
     * Sends a message for all members to apply. The message is held back while this process is briefly out of the
     * group, and between a membership change and the end of the exchange, so that all members order it the same way.
     *
     * @param body must not be modified afterwards
     * @param caller receives the result within {@link Settings#answerWithin} seconds. The result is EBUSY if the
     *     message was not seen to be applied; a message that was already sent may still be applied
     */
    public void send(int subtype, byte[] body, Now time, Consumer<Result> caller) {
        setTime(time);
        send(new Calls.Call(subtype, body, time.elapsed(), caller));
    }

    private void send(Calls.Call call) {
        if (machine.mode().isFinal()) {
            call.caller().accept(Result.refused(Errno.EBUSY));
        } else if (!isMember() || !machine.maySend()) {
            calls.hold(call);
        } else {
            long count = calls.nextCount();
            calls.sent(count, call);
            Message.Normal message =
                    new Message.Normal(call.subtype(), group.protocolVersion(), now.clock(), count, call.body());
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
    public void configurationChanged(List<ProcessId> present, boolean somebodyJoined, Now time) {
        setTime(time);
        machine.configurationChanged(present, somebodyJoined);
        if (machine.mode().isOut() && !present.contains(machine.self())) {
            endConnection();
            if (machine.mode() == Mode.LEAVE && machine.verifier().takeMending() && mayJoin()) {
                tryToJoin();
            }
        }
        leaveIfOut();
    }

    /** Handles a delivered message, which may be this member's own. */
    public void deliver(ProcessId sender, byte[] bytes, Now time) {
        setTime(time);
        if (!machine.mode().isOut()) {
            machine.receive(sender, bytes);
            leaveIfOut();
        }
    }

    /** Handles several messages that were delivered at once. Their changes are acknowledged after the last one. */
    public void deliver(List<Delivered> batch, Now time) {
        machine.policy().beginBatch();
        batch.forEach(each -> deliver(each.sender(), each.message(), time));
        machine.policy().endBatch();
        leaveIfOut();
    }

    private void leaveIfOut() {
        if (machine.mode().isOut() && joined && !leaving) {
            leaving = true;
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

    /** Returns this member's synchronization mode. */
    public Mode mode() {
        return machine.mode();
    }

    /** Returns the members in ascending order, or an empty list before the first configuration. */
    public List<ProcessId> members() {
        return machine.members().all();
    }

    private final class Owner implements StateMachine.Owner {
        @Override
        public void applied(long count, Result result) {
            calls.answer(count, result);
        }

        @Override
        public void maySend() {
            if (machine.maySend()) {
                calls.takeUnsent().forEach(Replication.this::send);
            }
        }

        @Override
        public void send(int subtype, byte[] body) {
            Replication.this.send(new Calls.Call(subtype, body, now.elapsed(), result -> {}));
        }
    }
}
