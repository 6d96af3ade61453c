package org.quorate.clusterfs.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.log.ReplicationEvent;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.Decoded;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.message.PmxcfsMessage;
import org.quorate.clusterfs.message.SyncEpoch;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/** Handles each message according to the member's mode, following the tables of spec 60 §4.3 and §4.5. */
final class ReplicationStateMachine {
    /** The callbacks to the object that owns this state machine. */
    interface Owner {
        /** Reports that one of this member's messages was applied or abandoned. */
        void applied(long count, Result result);

        /** Reports that the group has delivered one of this member's messages. */
        void delivered(long count);

        boolean hasCallers();

        /** Reports that held-back messages may be sent now. */
        void maySend();

        /** Sends a message on behalf of the replicated state. */
        void send(int subtype, byte[] body);
    }

    private final PmxcfsGroup group;
    private final CpgProcessId self;
    private final ReplicatedState replicatedState;
    private final CpgGroupConnection connection;
    private final Owner owner;
    private final LogSink log;

    private final GroupMemberTable members = new GroupMemberTable();
    private final SyncMessageQueue held = new SyncMessageQueue();
    private final SyncRequests syncRequests = new SyncRequests(this);
    private final ChecksumVerifier verifier;
    private final View view = new View();

    private final DeliveryPolicy policy;

    private SyncMode mode = SyncMode.START;

    /** The last mode that was logged. The exchange of a member that is alone is not logged, because pmxcfs has none. */
    private SyncMode loggedMode = SyncMode.START;

    private ClockReading clockReading = new ClockReading(0, 0);
    private SyncEpoch epoch = SyncEpoch.NONE;
    private int epochCounter;
    /** Whether states have been requested since the last membership change. */
    private boolean isCollecting;

    ReplicationStateMachine(
            PmxcfsGroup group,
            CpgProcessId self,
            ReplicatedState replicatedState,
            CpgGroupConnection connection,
            Owner owner,
            LogSink log,
            ReplicationSettings settings,
            Function<ReplicationStateMachine, DeliveryPolicy> policy) {
        this.group = group;
        this.self = self;
        this.replicatedState = replicatedState;
        this.connection = connection;
        this.owner = owner;
        this.log = log;
        this.verifier = new ChecksumVerifier(this, replicatedState, settings);
        this.policy = policy.apply(this);
    }

    DeliveryPolicy policy() {
        return policy;
    }

    SyncEpoch epoch() {
        return epoch;
    }

    ReplicatedState.GroupContext view() {
        return view;
    }

    void setTime(ClockReading time) {
        clockReading = time;
    }

    /** Returns the seconds of the monotonic clock at the current input. */
    long elapsed() {
        return clockReading.elapsed();
    }

    WaitReason waitReason() {
        return WaitReason.by(this, replicatedState);
    }

    ChecksumVerifier verifier() {
        return verifier;
    }

    /** Returns whether the members verify this group's state. */
    boolean isVerified() {
        return group == PmxcfsGroup.DCDB;
    }

    SyncMode mode() {
        return mode;
    }

    GroupMemberTable members() {
        return members;
    }

    CpgProcessId self() {
        return self;
    }

    /**
     * Returns whether messages may be sent. All members must be synced as far as this one knows, so that they order a
     * message the same way, and there must be enough of them to preserve it.
     */
    boolean maySend() {
        return mode == SyncMode.SYNCED
                && members.areAllSynced()
                && replicatedState.isAcknowledged(members.all())
                && policy.maySend();
    }

    boolean hasCallers() {
        return owner.hasCallers();
    }

    boolean isCollecting() {
        return isCollecting;
    }

    boolean isLowest() {
        return !members.all().isEmpty() && members.lowestNodeId() == self.nodeId();
    }

    void tick() {
        syncRequests.tick();
        verifier.tick(clockReading);
        policy.tick();
    }

    /** Resets to the state of a process that is joining. */
    void restart() {
        held.take();
        syncRequests.reset();
        policy.membersChanged();
        setMode(SyncMode.START);
    }

    /** Handles a membership change, whether or not this process is among the new members. */
    void configurationChanged(List<CpgProcessId> present, boolean somebodyJoined) {
        epoch = new SyncEpoch(++epochCounter, clockReading.clock(), self);
        isCollecting = false;
        syncRequests.membersChanged();
        verifier.reset();
        held.dropSyncQueue();
        policy.membersChanged();
        if (mode.isOut()) {
            return;
        }
        boolean isMember = present.contains(self);
        if (isMember || mode != SyncMode.START) {
            log(Level.NOTICE, "members: " + joined(present));
        }
        held.membersChanged(members.all(), present);
        replicatedState.dropExchange();
        members.reset(present);
        if (isMember) {
            boolean isAdmission = mode == SyncMode.START;
            begin(present, somebodyJoined);
            policy.groupFormed(isAdmission);
            replicatedState.membersChanged(present, view);
        } else if (mode != SyncMode.START) {
            log(Level.NOTICE, "we (%s) left the process group".formatted(self));
            setMode(SyncMode.LEAVE);
        }
    }

    private static String joined(Collection<CpgProcessId> processes) {
        return processes.stream().map(CpgProcessId::toString).collect(Collectors.joining(", "));
    }

    private void begin(List<CpgProcessId> present, boolean somebodyJoined) {
        if (present.size() == 1 && !policy.exchangesAlone()) {
            syncAlone();
            return;
        }
        if (somebodyJoined && held.size() > 0 && !resend()) {
            log(Level.CRIT, "dfsm_resend_queue failed");
            leave();
            return;
        }
        setMode(SyncMode.START_SYNC);
        if (isLowest()) {
            syncRequests.request(epoch);
        }
    }

    void sendSyncStart(SyncEpoch next) {
        if (!connection.multicast(new PmxcfsMessage.Exchange(
                        PmxcfsMessage.SYNC_START, group.protocolVersion(), clockReading.clock(), next, new byte[0])
                .encode())) {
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
            sendSyncStart(new SyncEpoch(++epochCounter, clockReading.clock(), self));
        }
    }

    void sendState(byte[] state) {
        if (!sendExchange(PmxcfsMessage.STATE, state)) {
            leave();
        }
    }

    void sendExtension(int type, byte[] body) {
        send(new DcdbExtensionMessage(type, epoch, body).encode(clockReading.clock()));
    }

    /** Sends a message that is encoded with this member's clock. */
    void send(IntFunction<byte[]> encoder) {
        send(encoder.apply(clockReading.clock()));
    }

    private void send(byte[] message) {
        if (!connection.multicast(message)) {
            leave();
        }
    }

    /**
     * Resends this member's queued messages, which a new member has not seen. Messages are not resent if a member that
     * left, and may be back, could have applied them: applying them twice would undo what others wrote in between.
     * Their callers get EIO, because the outcome is unknown.
     */
    private boolean resend() {
        if (held.mayBeAppliedElsewhere()) {
            log(
                    Level.NOTICE,
                    "queue not empty - not resending %d messages that another node may have applied"
                            .formatted(held.size()));
            for (SyncMessageQueue.Held message : held.take()) {
                if (message.sender().equals(self)) {
                    owner.applied(message.message().count(), Result.refused(Errno.EIO));
                }
            }
            return true;
        }
        log(Level.NOTICE, "queue not emtpy - resening %d messages".formatted(held.size()));
        boolean sent = true;
        for (SyncMessageQueue.Held message : held.take()) {
            sent &= !message.sender().equals(self) || connection.multicast(message.bytes());
        }
        return sent;
    }

    /** Handles a message that the group delivered. */
    void receive(CpgProcessId sender, byte[] bytes) {
        if (PmxcfsMessage.hasHeader(bytes)) {
            int version = PmxcfsMessage.protocolVersion(bytes);
            if (Integer.compareUnsigned(version, group.protocolVersion()) > 0) {
                log(Level.CRIT, "received message with protocol version " + version);
                setMode(SyncMode.VERSION_ERROR);
                return;
            }
            if (version != group.protocolVersion()) {
                log(Level.NOTICE, "ignore message with wrong protocol version " + version);
                return;
            }
        }
        Decoded<PmxcfsMessage> decoded = PmxcfsMessage.decode(bytes);
        if (decoded instanceof Decoded.Malformed<PmxcfsMessage>(String reason)) {
            log(Level.CRIT, reason);
            leave();
        } else if (decoded.orThrow() instanceof PmxcfsMessage.Normal message) {
            receiveNormal(new SyncMessageQueue.Held(sender, message, bytes));
        } else if (decoded.orThrow() instanceof PmxcfsMessage.Exchange message) {
            if (DcdbExtensionMessage.isIn(message)) {
                receiveExtension(sender, DcdbExtensionMessage.of(message));
            } else if (message.type() == PmxcfsMessage.SYNC_START
                    || message.epoch().equals(epoch)) {
                receiveExchange(sender, message);
            }
        }
    }

    private void receiveExtension(CpgProcessId sender, DcdbExtensionMessage message) {
        if (message.isOfAnyExchange() || message.epoch().equals(epoch)) {
            policy.extensionReceived(sender, message);
        }
    }

    private void receiveNormal(SyncMessageQueue.Held message) {
        if (message.sender().equals(self)) {
            owner.delivered(message.message().count());
        }
        if (mode == SyncMode.SYNCED) {
            policy.deliver(message);
        } else if (!members.contains(message.sender())) {
            log(Level.CRIT, "dfsm_node_info_lookup failed");
            leave();
        } else {
            if (mode == SyncMode.UPDATE && members.isSynced(message.sender())) {
                held.append(message);
            } else {
                held.insert(message);
            }
            if (replicatedState.refusal() != null) {
                giveUpHeld();
            }
        }
    }

    /**
     * Answers the callers of this member's held-back messages with EIO. Without quorum the outcome of those messages
     * is unknown.
     */
    void giveUpHeld() {
        held.from(self).forEach(message -> owner.applied(message.message().count(), Result.refused(Errno.EIO)));
        policy.giveUp();
    }

    /** Applies a message without waiting until other members have it. */
    void applyNow(SyncMessageQueue.Held message) {
        DeliveryOutcome delivery = replicatedState.deliver(message.sender(), message.message(), view);
        boolean isKept = !delivery.result().isOk() || replicatedState.isAcknowledged(members.synced());
        answer(message, isKept ? delivery.result() : Result.refused(Errno.EIO));
        end(delivery.next());
    }

    /** Answers the caller of a message, if this member has sent it. */
    void answer(SyncMessageQueue.Held message, Result result) {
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

    void end(DeliveryOutcome.Next next) {
        switch (next) {
            case CONTINUE -> {}
            case REJOIN -> leave();
            case STOP -> {
                setMode(SyncMode.ERROR);
                replicatedState.dropExchange();
            }
        }
    }

    private void receiveExchange(CpgProcessId sender, PmxcfsMessage.Exchange message) {
        if (message.type() == PmxcfsMessage.SYNC_START) {
            syncRequests.flush();
            if (mode.isOut()) {
                return;
            }
        }
        if (message.type() == PmxcfsMessage.SYNC_START && mode != SyncMode.START_SYNC && policy.mayRestartExchange()) {
            verifier.reset();
            held.dropSyncQueue();
            replicatedState.dropExchange();
            members.reset(members.all());
            setMode(SyncMode.START_SYNC);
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

    private void receiveSynced(CpgProcessId sender, PmxcfsMessage.Exchange message) {
        switch (message.type()) {
            case PmxcfsMessage.UPDATE_COMPLETE -> {
                members.setAllSynced();
                deliverHeld();
                allSynced();
                owner.maySend();
                verifier.exchangeEnded();
            }
            case PmxcfsMessage.VERIFY_REQUEST -> verifier.requested(sender, message);
            case PmxcfsMessage.VERIFY -> verifier.received(sender, message);
            default -> {}
        }
    }

    private void receiveCollecting(CpgProcessId sender, PmxcfsMessage.Exchange message) {
        switch (message.type()) {
            case PmxcfsMessage.SYNC_START -> startCollecting(sender, message);
            case PmxcfsMessage.STATE -> collect(sender, message.body());
            default -> receiveOutOfPlace(message);
        }
    }

    private void startCollecting(CpgProcessId sender, PmxcfsMessage.Exchange message) {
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

    private void collect(CpgProcessId sender, byte[] state) {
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
        Optional<Set<CpgProcessId>> synced = replicatedState.processStates(members.states(), view);
        members.dropStates();
        if (synced.isEmpty()) {
            end(replicatedState.isOver() ? DeliveryOutcome.Next.STOP : DeliveryOutcome.Next.REJOIN);
            return;
        }
        members.setSynced(synced.get());
        if (members.isSynced(self)) {
            replicatedState.dropExchange();
            policy.adoptLeader();
            becomeSynced();
        } else {
            setMode(SyncMode.UPDATE);
            deliverHeld();
        }
    }

    private void receiveUpdating(PmxcfsMessage.Exchange message) {
        switch (message.type()) {
            case PmxcfsMessage.UPDATE -> {
                if (!replicatedState.processUpdate(message.body())) {
                    leave();
                }
            }
            case PmxcfsMessage.UPDATE_COMPLETE -> takeOver();
            default -> receiveOutOfPlace(message);
        }
    }

    private void takeOver() {
        policy.prepareTakeover();
        if (!mode.isOut()) {
            end(replicatedState.commitUpdates(view));
        }
        if (!mode.isOut()) {
            policy.adoptLeader();
        }
        if (mode.isOut()) {
            return;
        }
        members.setAllSynced();
        setMode(SyncMode.SYNCED);
        owner.maySend();
        replicatedState.synced(view);
        List<SyncMessageQueue.Held> waiting = held.takeSyncQueue();
        if (!waiting.isEmpty()) {
            log(Level.NOTICE, "dfsm_deliver_sync_queue: queue length " + waiting.size());
        }
        for (SyncMessageQueue.Held each : waiting) {
            if (mode == SyncMode.SYNCED) {
                policy.deliver(each);
            }
        }
        deliverHeld();
        allSynced();
        replicatedState.dropExchange();
        verifier.exchangeEnded();
    }

    private void allSynced() {
        if (mode == SyncMode.SYNCED && members.areAllSynced()) {
            policy.allSynced();
        }
    }

    private void receiveOutOfPlace(PmxcfsMessage.Exchange message) {
        if (message.type() != PmxcfsMessage.VERIFY_REQUEST && message.type() != PmxcfsMessage.VERIFY) {
            log(
                    Level.CRIT,
                    "received unknown state message type (type = %d, %d bytes)"
                            .formatted(message.type(), message.body().length + PmxcfsMessage.STATE_HEADER));
            leave();
        }
    }

    private void becomeSynced() {
        if (mode.isOut()) {
            return;
        }
        if (mode != SyncMode.SYNCED) {
            setMode(SyncMode.SYNCED);
            owner.maySend();
            replicatedState.synced(view);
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
        List<SyncMessageQueue.Held> waiting = new ArrayList<>();
        for (SyncMessageQueue.Held each : held.take()) {
            if (!members.contains(each.sender())) {
                log(Level.NOTICE, "remove message from non-member " + each.sender());
            } else if (!members.isSynced(each.sender()) || mode.isOut()) {
                waiting.add(each);
            } else if (mode == SyncMode.SYNCED) {
                policy.deliver(each);
            } else {
                held.append(each);
            }
        }
        held.putBack(waiting);
    }

    boolean sendExchange(int type, byte[] body) {
        return connection.multicast(
                new PmxcfsMessage.Exchange(type, group.protocolVersion(), clockReading.clock(), epoch, body).encode());
    }

    private void setMode(SyncMode next) {
        if (next == mode || (mode.isOut() && next.isOut() && next.compareTo(mode) < 0)) {
            return;
        }
        mode = next;
        if (next != loggedMode && !(next == SyncMode.START_SYNC && members.isAlone())) {
            loggedMode = next;
            log(next.level(), next.text());
        }
    }

    void leave() {
        setMode(SyncMode.LEAVE);
        replicatedState.dropExchange();
    }

    void log(Level level, String text) {
        log.log(group.domain(), level, text);
    }

    void log(EventData data, Level level, String text) {
        log.log(data, group.domain(), level, text);
    }

    void log(ReplicationEvent event, Level level, String text) {
        log.log(event, group.domain(), level, text);
    }

    LogSink sink() {
        return log;
    }

    /** The services that this state machine offers to the replicated state. */
    private final class View implements ReplicatedState.GroupContext {
        @Override
        public CpgProcessId self() {
            return self;
        }

        @Override
        public List<CpgProcessId> members() {
            return members.all();
        }

        @Override
        public int lowestNodeId() {
            return members.lowestNodeId();
        }

        @Override
        public boolean sendUpdate(Supplier<byte[]> body) {
            // An update that is encoded after a membership change must still name the exchange that it belongs to.
            SyncEpoch exchange = epoch;
            int time = clockReading.clock();
            return connection.multicastLazily(() -> new PmxcfsMessage.Exchange(
                            PmxcfsMessage.UPDATE, group.protocolVersion(), time, exchange, body.get())
                    .encode());
        }

        @Override
        public boolean sendUpdateComplete() {
            return sendExchange(PmxcfsMessage.UPDATE_COMPLETE, new byte[0]);
        }

        @Override
        public void send(int subtype, byte[] body) {
            owner.send(subtype, body);
        }

        @Override
        public ClockReading now() {
            return clockReading;
        }
    }
}
