package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.Epoch;
import org.quorate.clusterfs.message.Extension;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.Message;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/** Handles each message according to the member's mode, following the tables of spec 60 §4.3 and §4.5. */
final class StateMachine {
    /** The callbacks to the object that owns this state machine. */
    interface Owner {
        /** Reports that one of this member's messages was applied or abandoned. */
        void applied(long count, Result result);

        /** Reports that held-back messages may be sent now. */
        void maySend();

        /** Sends a message on behalf of the replicated state. */
        void send(int subtype, byte[] body);
    }

    private final Group group;
    private final ProcessId self;
    private final Application application;
    private final GroupConnection connection;
    private final Owner owner;
    private final LogSink log;

    private final Members members = new Members();
    private final HeldMessages held = new HeldMessages();
    private final Verifier verifier;
    private final View view = new View();

    private final DeliveryPolicy policy;

    private Mode mode = Mode.START;

    /** The last mode that was logged. The exchange of a member that is alone is not logged, because pmxcfs has none. */
    private Mode loggedMode = Mode.START;

    private Now now = new Now(0, 0);
    private Epoch epoch = Epoch.NONE;
    private int epochCounter;
    /** Whether states have been requested since the last membership change. */
    private boolean isCollecting;

    StateMachine(
            Group group,
            ProcessId self,
            Application application,
            GroupConnection connection,
            Owner owner,
            LogSink log,
            Settings settings,
            Function<StateMachine, DeliveryPolicy> policy) {
        this.group = group;
        this.self = self;
        this.application = application;
        this.connection = connection;
        this.owner = owner;
        this.log = log;
        this.verifier = new Verifier(this, application, settings);
        this.policy = policy.apply(this);
    }

    DeliveryPolicy policy() {
        return policy;
    }

    Epoch epoch() {
        return epoch;
    }

    Application.Group view() {
        return view;
    }

    void setTime(Now time) {
        now = time;
    }

    Verifier verifier() {
        return verifier;
    }

    /** Returns whether the members verify this group's state. */
    boolean isVerified() {
        return group == Group.DCDB;
    }

    Mode mode() {
        return mode;
    }

    Members members() {
        return members;
    }

    ProcessId self() {
        return self;
    }

    /**
     * Returns whether messages may be sent. All members must be synced as far as this one knows, so that they order a
     * message the same way, and there must be enough of them to preserve it.
     */
    boolean maySend() {
        return mode == Mode.SYNCED
                && members.areAllSynced()
                && application.isAcknowledged(members.all())
                && policy.maySend();
    }

    boolean isCollecting() {
        return isCollecting;
    }

    boolean isLowest() {
        return !members.all().isEmpty() && members.lowestNodeId() == self.nodeId();
    }

    /** Resets to the state of a process that is joining. */
    void restart() {
        held.take();
        policy.membersChanged();
        setMode(Mode.START);
    }

    /** Handles a membership change, whether or not this process is among the new members. */
    void configurationChanged(List<ProcessId> present, boolean somebodyJoined) {
        epoch = new Epoch(++epochCounter, now.clock(), self);
        isCollecting = false;
        verifier.reset();
        held.dropSyncQueue();
        policy.membersChanged();
        if (mode.isOut()) {
            return;
        }
        boolean isMember = present.contains(self);
        if (isMember || mode != Mode.START) {
            log(Level.NOTICE, "members: " + joined(present));
        }
        held.membersChanged(members.all(), present);
        application.dropExchange();
        members.reset(present);
        if (isMember) {
            begin(present, somebodyJoined);
            application.membersChanged(present, view);
        } else if (mode != Mode.START) {
            log(Level.NOTICE, "we (%s) left the process group".formatted(self));
            setMode(Mode.LEAVE);
        }
    }

    private static String joined(Collection<ProcessId> processes) {
        return processes.stream().map(ProcessId::toString).collect(Collectors.joining(", "));
    }

    private void begin(List<ProcessId> present, boolean somebodyJoined) {
        if (present.size() == 1 && !policy.exchangesAlone()) {
            syncAlone();
            return;
        }
        if (somebodyJoined && held.size() > 0 && !resend()) {
            log(Level.CRIT, "dfsm_resend_queue failed");
            leave();
            return;
        }
        setMode(Mode.START_SYNC);
        if (members.lowestNodeId() == self.nodeId() && !sendExchange(Message.SYNC_START, new byte[0])) {
            log(Level.CRIT, "failed to send SYNC_START message");
            leave();
        }
    }

    /** Becomes synced at once, because a member that is alone has no other state to compare with. */
    void syncAlone() {
        members.setAllSynced();
        policy.adoptLeader();
        becomeSynced();
    }

    /**
     * Requests a new exchange among the same members. It may be called only if
     * {@link DeliveryPolicy#mayRestartExchange} is true.
     */
    void restartExchange() {
        if (!mode.isOut()) {
            Epoch next = new Epoch(++epochCounter, now.clock(), self);
            send(new Message.Exchange(Message.SYNC_START, group.protocolVersion(), now.clock(), next, new byte[0])
                    .encode());
        }
    }

    void sendState(byte[] state) {
        if (!sendExchange(Message.STATE, state)) {
            leave();
        }
    }

    void sendExtension(int type, byte[] body) {
        send(new Extension(type, epoch, body).encode(now.clock()));
    }

    private void send(byte[] message) {
        if (!connection.multicast(message)) {
            leave();
        }
    }

    /**
     * Resends this member's queued messages, which a new member has not seen. Messages are not resent if a member that
     * left, and may be back, could have applied them: applying them twice would undo what others wrote in between.
     * Their callers get EBUSY, because the outcome is unknown.
     */
    private boolean resend() {
        if (held.mayBeAppliedElsewhere()) {
            log(
                    Level.NOTICE,
                    "queue not empty - not resending %d messages that another node may have applied"
                            .formatted(held.size()));
            for (HeldMessages.Held message : held.take()) {
                if (message.sender().equals(self)) {
                    owner.applied(message.message().count(), Result.refused(Errno.EBUSY));
                }
            }
            return true;
        }
        log(Level.NOTICE, "queue not emtpy - resening %d messages".formatted(held.size()));
        boolean sent = true;
        for (HeldMessages.Held message : held.take()) {
            sent &= !message.sender().equals(self) || connection.multicast(message.bytes());
        }
        return sent;
    }

    /** Handles a message that the group delivered. */
    void receive(ProcessId sender, byte[] bytes) {
        if (Message.hasHeader(bytes)) {
            int version = Message.protocolVersion(bytes);
            if (Integer.compareUnsigned(version, group.protocolVersion()) > 0) {
                log(Level.CRIT, "received message with protocol version " + version);
                setMode(Mode.VERSION_ERROR);
                return;
            }
            if (version != group.protocolVersion()) {
                log(Level.NOTICE, "ignore message with wrong protocol version " + version);
                return;
            }
        }
        switch (Message.decode(bytes)) {
            case Decoded.Malformed<Message>(String reason) -> {
                log(Level.CRIT, reason);
                leave();
            }
            case Decoded.Value<Message>(Message.Normal message) ->
                receiveNormal(new HeldMessages.Held(sender, message, bytes));
            case Decoded.Value<Message>(Message.Exchange message) -> {
                if (Extension.isIn(message)) {
                    receiveExtension(sender, Extension.of(message));
                } else if (message.type() == Message.SYNC_START
                        || message.epoch().equals(epoch)) {
                    receiveExchange(sender, message);
                }
            }
        }
    }

    private void receiveExtension(ProcessId sender, Extension message) {
        if (message.epoch().equals(epoch)) {
            policy.extensionReceived(sender, message);
        }
    }

    private void receiveNormal(HeldMessages.Held message) {
        if (mode == Mode.SYNCED) {
            policy.deliver(message);
        } else if (!members.contains(message.sender())) {
            log(Level.CRIT, "dfsm_node_info_lookup failed");
            leave();
        } else {
            if (mode == Mode.UPDATE && members.isSynced(message.sender())) {
                held.append(message);
            } else {
                held.insert(message);
            }
            if (application.refusal() != null) {
                giveUpHeld();
            }
        }
    }

    /**
     * Answers the callers of this member's held-back messages with EBUSY. Without quorum the outcome of those messages
     * is unknown.
     */
    void giveUpHeld() {
        held.from(self).forEach(message -> owner.applied(message.message().count(), Result.refused(Errno.EBUSY)));
        policy.giveUp();
    }

    /** Applies a message without waiting until other members have it. */
    void applyNow(HeldMessages.Held message) {
        Delivery delivery = application.deliver(message.sender(), message.message(), view);
        boolean isKept = !delivery.result().isOk() || application.isAcknowledged(members.synced());
        answer(message, isKept ? delivery.result() : Result.refused(Errno.EBUSY));
        end(delivery.next());
    }

    /** Answers the caller of a message, if this member has sent it. */
    void answer(HeldMessages.Held message, Result result) {
        if (message.sender().equals(self)) {
            answer(message.message().count(), result);
        }
    }

    void answer(long count, Result result) {
        owner.applied(count, result);
    }

    /** Sends the messages of waiting callers, if that is possible now. */
    void sendWaiting() {
        owner.maySend();
    }

    void end(Delivery.Next next) {
        switch (next) {
            case CONTINUE -> {}
            case REJOIN -> leave();
            case STOP -> {
                setMode(Mode.ERROR);
                application.dropExchange();
            }
        }
    }

    private void receiveExchange(ProcessId sender, Message.Exchange message) {
        if (message.type() == Message.SYNC_START && mode != Mode.START_SYNC && policy.mayRestartExchange()) {
            verifier.reset();
            held.dropSyncQueue();
            application.dropExchange();
            members.reset(members.all());
            setMode(Mode.START_SYNC);
        }
        switch (mode) {
            case SYNCED -> receiveSynced(sender, message);
            case START_SYNC -> receiveCollecting(sender, message);
            case UPDATE -> receiveUpdating(message);
            default -> {
                log(Level.CRIT, "internal error - unknown mode 0");
                leave();
            }
        }
    }

    private void receiveSynced(ProcessId sender, Message.Exchange message) {
        switch (message.type()) {
            case Message.UPDATE_COMPLETE -> {
                members.setAllSynced();
                deliverHeld();
                allSynced();
                owner.maySend();
                verifier.exchangeEnded();
            }
            case Message.VERIFY_REQUEST -> verifier.requested(sender, message);
            case Message.VERIFY -> verifier.received(message);
            default -> {}
        }
    }

    private void receiveCollecting(ProcessId sender, Message.Exchange message) {
        switch (message.type()) {
            case Message.SYNC_START -> startCollecting(sender, message);
            case Message.STATE -> collect(sender, message.body());
            default -> receiveOutOfPlace(message);
        }
    }

    private void startCollecting(ProcessId sender, Message.Exchange message) {
        if (sender.nodeId() != members.lowestNodeId() && !policy.mayRestartExchange()) {
            log(Level.CRIT, "ignore sync request from wrong member " + sender);
        }
        epoch = message.epoch();
        isCollecting = true;
        if (!members.isAlone()) {
            log(Level.NOTICE, "received sync request (epoch %s/%08X)".formatted(epoch.maker(), epoch.number()));
        }
        members.dropStates();
        policy.exchangeBegins();
    }

    private void collect(ProcessId sender, byte[] state) {
        if (!members.contains(sender)) {
            log(Level.CRIT, "received state for non-member " + sender);
            leave();
            return;
        }
        if (members.hasState(sender)) {
            log(Level.CRIT, "received duplicate state for member " + sender);
            leave();
            return;
        }
        members.setState(sender, state);
        policy.stateReceived(sender, state);
        if (mode.isOut() || !members.haveAllStates()) {
            return;
        }
        log(Level.NOTICE, "received all states");
        Optional<Set<ProcessId>> synced = application.processStates(members.states(), view);
        members.dropStates();
        if (synced.isEmpty()) {
            end(application.isOver() ? Delivery.Next.STOP : Delivery.Next.REJOIN);
            return;
        }
        members.setSynced(synced.get());
        if (members.isSynced(self)) {
            application.dropExchange();
            policy.adoptLeader();
            becomeSynced();
        } else {
            setMode(Mode.UPDATE);
            deliverHeld();
        }
    }

    private void receiveUpdating(Message.Exchange message) {
        switch (message.type()) {
            case Message.UPDATE -> {
                if (!application.processUpdate(message.body())) {
                    leave();
                }
            }
            case Message.UPDATE_COMPLETE -> takeOver();
            default -> receiveOutOfPlace(message);
        }
    }

    private void takeOver() {
        policy.prepareTakeover();
        if (!mode.isOut()) {
            end(application.commitUpdates(view));
        }
        if (!mode.isOut()) {
            policy.adoptLeader();
        }
        if (mode.isOut()) {
            return;
        }
        members.setAllSynced();
        setMode(Mode.SYNCED);
        owner.maySend();
        application.synced(view);
        List<HeldMessages.Held> waiting = held.takeSyncQueue();
        if (!waiting.isEmpty()) {
            log(Level.NOTICE, "dfsm_deliver_sync_queue: queue length " + waiting.size());
        }
        for (HeldMessages.Held each : waiting) {
            if (mode == Mode.SYNCED) {
                policy.deliver(each);
            }
        }
        deliverHeld();
        allSynced();
        application.dropExchange();
        verifier.exchangeEnded();
    }

    private void allSynced() {
        if (mode == Mode.SYNCED && members.areAllSynced()) {
            policy.allSynced();
        }
    }

    private void receiveOutOfPlace(Message.Exchange message) {
        if (message.type() != Message.VERIFY_REQUEST && message.type() != Message.VERIFY) {
            log(
                    Level.CRIT,
                    "received unknown state message type (type = %d, %d bytes)"
                            .formatted(message.type(), message.body().length + Message.STATE_HEADER));
            leave();
        }
    }

    private void becomeSynced() {
        if (mode.isOut()) {
            return;
        }
        if (mode != Mode.SYNCED) {
            setMode(Mode.SYNCED);
            owner.maySend();
            application.synced(view);
        }
        deliverHeld();
        allSynced();
    }

    /**
     * Delivers the queued messages. Those of unsynced members keep waiting, because their base is unknown until the
     * update is complete.
     */
    private void deliverHeld() {
        if (held.size() > 0) {
            log(Level.NOTICE, "dfsm_deliver_queue: queue length " + held.size());
        }
        List<HeldMessages.Held> waiting = new ArrayList<>();
        for (HeldMessages.Held each : held.take()) {
            if (!members.contains(each.sender())) {
                log(Level.NOTICE, "remove message from non-member " + each.sender());
            } else if (!members.isSynced(each.sender()) || mode.isOut()) {
                waiting.add(each);
            } else if (mode == Mode.SYNCED) {
                policy.deliver(each);
            } else {
                held.append(each);
            }
        }
        held.putBack(waiting);
    }

    boolean sendExchange(int type, byte[] body) {
        return connection.multicast(
                new Message.Exchange(type, group.protocolVersion(), now.clock(), epoch, body).encode());
    }

    private void setMode(Mode next) {
        if (next == mode || (mode.isOut() && next.isOut() && next.compareTo(mode) < 0)) {
            return;
        }
        mode = next;
        if (next != loggedMode && !(next == Mode.START_SYNC && members.isAlone())) {
            loggedMode = next;
            log(next.level(), next.text());
        }
    }

    void leave() {
        setMode(Mode.LEAVE);
        application.dropExchange();
    }

    void log(Level level, String text) {
        log.log(group.domain(), level, text);
    }

    void log(ReplicationEvent event, Level level, String text) {
        log.log(event, group.domain(), level, text);
    }

    LogSink sink() {
        return log;
    }

    /** The services that this state machine offers to the replicated state. */
    private final class View implements Application.Group {
        @Override
        public ProcessId self() {
            return self;
        }

        @Override
        public List<ProcessId> members() {
            return members.all();
        }

        @Override
        public int lowestNodeId() {
            return members.lowestNodeId();
        }

        @Override
        public boolean sendUpdate(byte[] body) {
            return sendExchange(Message.UPDATE, body);
        }

        @Override
        public boolean sendUpdateComplete() {
            return sendExchange(Message.UPDATE_COMPLETE, new byte[0]);
        }

        @Override
        public void send(int subtype, byte[] body) {
            owner.send(subtype, body);
        }

        @Override
        public Now now() {
            return now;
        }
    }
}
