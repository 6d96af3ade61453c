package org.quorate.services.cpg;

import static org.quorate.base.BrokenInvariantException.require;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.base.time.Timers;
import org.quorate.base.wire.Endian;
import org.quorate.services.framework.ClientFlowControl;
import org.quorate.services.framework.NodeAddressLookup;
import org.quorate.services.framework.NodeIdArrays;
import org.quorate.services.framework.OriginatingClientId;
import org.quorate.services.framework.ServiceEngine;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.framework.SyncParticipant;
import org.quorate.services.framework.SyncProgress;

/**
 * Implements closed process groups (spec 30 §3). It tracks which client processes on which nodes are in which groups,
 * and delivers their messages to all members in the same order.
 */
public final class CpgService implements ServiceEngine, SyncParticipant {
    /** The maximum size of an unfragmented message. The client fragments larger ones (§3.7). */
    public static final int MAX_WHOLE_MESSAGE = 1024 * 1024 - 1024;

    /** The join flag that requests the ring's configuration right after the first membership change. */
    public static final int INITIAL_TOTEM_CONF = 1;

    /** The join flag with which pmxcfs agrees to be evicted, before it can send its first message (§3.9). */
    public static final int EVICTABLE = 1 << 30;

    private static final int[] NOBODY = {};

    private final int localNodeId;
    private final NodeAddressLookup addresses;
    private final Log log;
    private final ServiceMessageSender channel;
    private final UnresponsiveClientDetector detector;
    private final PmxcfsAckCollector ackCollector;
    private final CpgProcessTable processes = new CpgProcessTable();
    /** The clients, newest first. Notifications are sent in this order. */
    private final List<CpgConnection> connections = new ArrayList<>();

    private final CpgMulticastMessage received = new CpgMulticastMessage();
    private final byte[] fragmentHeader = new byte[CpgMulticastMessage.FRAGMENT_HEADER_BYTES];
    private long connectionsEver;

    private int[] oldMembers = NOBODY;
    private int[] members = NOBODY;
    private int[] left = NOBODY;
    /** The members of the last completed round that have been in every transitional configuration since. */
    private int[] together = NOBODY;

    private RingId ringId = RingId.NONE;
    private boolean downListSent;
    /** The entries of this round's join lists, in reverse order of arrival. */
    private final ArrayDeque<CpgProcess> collected = new ArrayDeque<>();
    /**
     * The processes that exited during the current synchronisation. A join list from before the exit must not add them
     * again, wherever it is in the message order.
     */
    private final Set<CpgProcess> ended = new HashSet<>();

    private boolean synchronizing;

    public CpgService(
            int localNodeId,
            NodeAddressLookup addresses,
            Timers timers,
            Log log,
            ServiceMessageSender channel,
            ClientFlowControl flowControl) {
        this.localNodeId = localNodeId;
        this.addresses = addresses;
        this.log = log;
        this.channel = channel;
        this.detector = new UnresponsiveClientDetector(timers, flowControl, this::evict);
        this.ackCollector = new PmxcfsAckCollector(
                localNodeId, channel, (member, message) -> sendWhole(member, message, 0, message.length));
        channel.carryAcksFor(ackCollector);
    }

    @Override
    public ServiceId id() {
        return ServiceId.CPG;
    }

    @Override
    public void stop() {
        List.copyOf(connections).forEach(this::disconnect);
    }

    // --- client requests (§3.2, §3.8)
    // -----------------------------------------------------------------------------------

    public CpgConnection connect(CpgListener listener) {
        CpgConnection connection = new CpgConnection(++connectionsEver, listener);
        connections.addFirst(connection);
        debug("lib_init_fn: conn=%s, cpd=%s", connection, connection);
        return connection;
    }

    /**
     * Handles a client that has exited or closed its connection. Unless it left first, its group is notified that the
     * process is down.
     */
    public void disconnect(CpgConnection connection) {
        debug("exit_fn for conn=%s", connection);
        finish(connection);
    }

    /** Stops all events for a client that is about to close. Always returns {@link StatusCode#OK}. */
    public StatusCode finalizeConnection(CpgConnection connection) {
        debug("cpg finalize for conn=%s", connection);
        finish(connection);
        return StatusCode.OK;
    }

    private void finish(CpgConnection connection) {
        connections.remove(connection);
        removeFromGroup(connection);
    }

    private void removeFromGroup(CpgConnection connection) {
        detector.cancel(connection);
        ackCollector.remove(connection);
        GroupName group = connection.group;
        if (group != null && connection.state != CpgConnection.State.LEAVE_STARTED) {
            connection.state = CpgConnection.State.LEAVE_STARTED;
            sendProcessDown(group, connection.pid);
        }
    }

    private void sendProcessDown(GroupName group, int pid) {
        send(
                CpgJoinLeaveMessage.LEAVE_FUNCTION,
                new CpgJoinLeaveMessage(group, pid, CpgChangeReason.PROCESS_DOWN)
                        .encode(CpgJoinLeaveMessage.LEAVE_FUNCTION));
    }

    /**
     * Joins a group. The join takes effect with the first configuration change.
     *
     * @param pid the pid of the client process
     * @param flags any of {@link #INITIAL_TOTEM_CONF} and {@link #EVICTABLE}
     * @return {@link StatusCode#OK}, {@link StatusCode#EXIST}, {@link StatusCode#TRY_AGAIN} or {@link StatusCode#BUSY}
     */
    public StatusCode join(CpgConnection connection, GroupName group, int pid, int flags) {
        for (CpgConnection other : connections) {
            if (other.pid == pid && group.equals(other.group) && !other.isEvicted) {
                return StatusCode.EXIST;
            }
        }
        if (processes.contains(new CpgProcess(localNodeId, pid, group))) {
            return StatusCode.TRY_AGAIN;
        }
        return switch (connection.state) {
            case UNJOINED -> {
                connection.state = CpgConnection.State.JOIN_STARTED;
                connection.group = group;
                connection.pid = pid;
                connection.wantsTotemConfiguration = (flags & INITIAL_TOTEM_CONF) != 0;
                connection.isEvictable = (flags & EVICTABLE) != 0 && group.isPmxcfsDatabase();
                connection.isEvicted = false;
                if (group.isPmxcfsDatabase()) {
                    ackCollector.add(connection);
                }
                send(
                        CpgJoinLeaveMessage.JOIN_FUNCTION,
                        new CpgJoinLeaveMessage(group, pid, CpgChangeReason.JOIN)
                                .encode(CpgJoinLeaveMessage.JOIN_FUNCTION));
                yield StatusCode.OK;
            }
            case LEAVE_STARTED -> StatusCode.BUSY;
            case JOIN_STARTED, JOIN_COMPLETED -> StatusCode.EXIST;
        };
    }

    /** Leaves the group. Returns {@link StatusCode#OK}, {@link StatusCode#NOT_EXIST} or {@link StatusCode#BUSY}. */
    public StatusCode leave(CpgConnection connection) {
        debug("got leave request on %s", connection);
        GroupName group = connection.group;
        return switch (connection.state) {
            case JOIN_STARTED -> StatusCode.BUSY;
            case UNJOINED, LEAVE_STARTED -> StatusCode.NOT_EXIST;
            case JOIN_COMPLETED -> {
                if (group == null) {
                    yield StatusCode.NOT_EXIST;
                }
                detector.cancel(connection);
                ackCollector.remove(connection);
                connection.state = CpgConnection.State.LEAVE_STARTED;
                send(
                        CpgJoinLeaveMessage.LEAVE_FUNCTION,
                        new CpgJoinLeaveMessage(group, connection.pid, CpgChangeReason.LEAVE)
                                .encode(CpgJoinLeaveMessage.LEAVE_FUNCTION));
                yield StatusCode.OK;
            }
        };
    }

    /** Counts an attempt to send as a sign of life. A caller that refuses the message itself must report it here. */
    public void onSendAttempt(CpgConnection connection) {
        detector.cancel(connection);
    }

    /**
     * Sends a message to the client's group. The message of an evicted client is accepted and discarded, because the
     * client learns of its eviction only when it has read the events before it.
     *
     * @return {@link StatusCode#OK}; {@link StatusCode#NOT_EXIST}, which is also logged, if the client is in no group;
     *     {@link StatusCode#TRY_AGAIN} if the queue is full; {@link StatusCode#TOO_BIG} if the message exceeds
     *     {@link #MAX_WHOLE_MESSAGE}
     */
    public StatusCode multicast(CpgConnection connection, byte[] payload, int offset, int length) {
        onSendAttempt(connection);
        if (connection.isEvicted) {
            return StatusCode.OK;
        }
        GroupName group = connection.group;
        if (group == null || !maySend(connection)) {
            log(
                    Level.ERROR,
                    "*** %s can't mcast to group %s state:%d, error:%d",
                    connection,
                    group == null ? "" : group,
                    connection.state.number,
                    StatusCode.NOT_EXIST.number());
            return StatusCode.NOT_EXIST;
        }
        if (length > MAX_WHOLE_MESSAGE) {
            return StatusCode.TOO_BIG;
        }
        boolean isPmxcfs = group.isPmxcfsDatabase();
        if (isPmxcfs && connection.readsAckBundles && PmxcfsMessageClassifier.isAlive(payload, offset, length)) {
            // Only this node needs a repeated sign of life. In an exchange, every member answers the probes of all
            // others.
            return StatusCode.OK;
        }
        boolean sent = (isPmxcfs && ackCollector.carry(connection, payload, offset, length))
                || sendWhole(connection, payload, offset, length);
        if (sent && isPmxcfs) {
            PmxcfsMessageClassifier.queued(payload, offset, length).ifPresent(channel::onCommitStep);
            if (PmxcfsMessageClassifier.isAlive(payload, offset, length)) {
                connection.isEvictable = true;
                ackCollector.onAlive(connection, payload, offset, length);
            }
        }
        return sent ? StatusCode.OK : StatusCode.TRY_AGAIN;
    }

    private boolean sendWhole(CpgConnection member, byte[] payload, int offset, int length) {
        byte[] header = member.messageHeader;
        CpgMulticastMessage.putWhole(
                header,
                Objects.requireNonNull(member.group),
                member.pid,
                new OriginatingClientId(localNodeId, member.number),
                length);
        return channel.trySend(ServiceId.CPG, CpgMulticastMessage.WHOLE_FUNCTION, header, payload, offset, length);
    }

    /**
     * Sends one fragment of a large message (§3.7).
     *
     * @param type 1 first, 2 continued, 3 last
     * @param totalLength the length of the whole message, in bytes
     * @return the same as {@link #multicast}, or {@link StatusCode#INTERRUPT} if the membership has changed since the
     *     first fragment, in which case the whole message must be sent again
     */
    public StatusCode multicastFragment(
            CpgConnection connection, int type, int totalLength, byte[] payload, int offset, int length) {
        onSendAttempt(connection);
        if (connection.isEvicted) {
            return StatusCode.OK;
        }
        GroupName group = connection.group;
        if (group == null || !maySend(connection)) {
            return StatusCode.NOT_EXIST;
        }
        if (length > MAX_WHOLE_MESSAGE
                || totalLength < length
                || type < CpgMulticastMessage.FIRST
                || type > CpgMulticastMessage.LAST) {
            return StatusCode.INVALID_PARAM;
        }
        debug("Sending fragmented message size = %d bytes", length);
        if (type == CpgMulticastMessage.FIRST) {
            connection.transitionsAtFirstFragment = connection.transitions;
        }
        if (connection.transitions != connection.transitionsAtFirstFragment) {
            return StatusCode.INTERRUPT;
        }
        CpgMulticastMessage.putFragment(
                fragmentHeader,
                group,
                connection.pid,
                new OriginatingClientId(localNodeId, connection.number),
                type,
                totalLength,
                length);
        boolean sent = channel.trySend(
                ServiceId.CPG, CpgMulticastMessage.FRAGMENT_FUNCTION, fragmentHeader, payload, offset, length);
        Arrays.fill(fragmentHeader, (byte) 0);
        return sent ? StatusCode.OK : StatusCode.TRY_AGAIN;
    }

    private static boolean maySend(CpgConnection connection) {
        return connection.state == CpgConnection.State.JOIN_STARTED
                || connection.state == CpgConnection.State.JOIN_COMPLETED;
    }

    /** Returns all processes of a group in sorted order, or an empty list for an unknown group. */
    public List<CpgMember> membership(GroupName group) {
        return membersOf(group, List.of());
    }

    /** Returns the id of this node. */
    public int localGet() {
        return localNodeId;
    }

    /**
     * Begins an iteration.
     *
     * @param type {@link CpgIteration#NAME_ONLY}, {@link CpgIteration#ONE_GROUP} or {@link CpgIteration#ALL}
     * @param group only for ONE_GROUP
     */
    public CpgIteration iterate(int type, @Nullable GroupName group) {
        debug("cpg iteration initialize");
        return CpgIteration.over(processes, type, group);
    }

    // --- messages (§3.3)
    // ------------------------------------------------------------------------------------------------

    @Override
    public boolean onMessage(int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        return switch (function) {
            case CpgJoinLeaveMessage.JOIN_FUNCTION ->
                onJoin(senderNodeId, CpgJoinLeaveMessage.decode(order, buffer, offset, length));
            case CpgJoinLeaveMessage.LEAVE_FUNCTION ->
                onLeave(senderNodeId, CpgJoinLeaveMessage.decode(order, buffer, offset, length));
            case CpgJoinListMessage.FUNCTION ->
                onJoinList(senderNodeId, CpgJoinListMessage.decode(order, buffer, offset, length));
            case CpgDownListMessage.FUNCTION ->
                onDownList(senderNodeId, CpgDownListMessage.decode(order, buffer, offset, length));
            case CpgDownListMessage.OLD_FUNCTION -> {
                debug("downlist OLD from node %s", unsigned(senderNodeId));
                yield true;
            }
            case CpgMulticastMessage.WHOLE_FUNCTION, CpgMulticastMessage.FRAGMENT_FUNCTION ->
                onGroupMessage(function, senderNodeId, order, buffer, offset, length);
            default -> false;
        };
    }

    private boolean onJoin(int senderNodeId, @Nullable CpgJoinLeaveMessage message) {
        if (message == null) {
            return false;
        }
        logProcess("procjoin", senderNodeId, message.pid());
        CpgProcess process = new CpgProcess(senderNodeId, message.pid(), message.group());
        ended.remove(process);
        if (processes.add(process)) {
            notifyGroup(message.group(), List.of(), List.of(process.asMember(CpgChangeReason.JOIN)));
        }
        if (senderNodeId == localNodeId && !hasClient(process)) {
            // The client exited while its join was queued behind a synchronisation, and the leave, sent during that
            // synchronisation, overtook the join.
            sendProcessDown(message.group(), message.pid());
        }
        return true;
    }

    private boolean hasClient(CpgProcess process) {
        return clientsOf(process).anyMatch(connection -> connection.state != CpgConnection.State.UNJOINED);
    }

    /** Returns whether a client with this pid is in the group or is joining it. */
    private boolean isWanted(CpgProcess process) {
        return clientsOf(process).anyMatch(CpgService::maySend);
    }

    private Stream<CpgConnection> clientsOf(CpgProcess process) {
        return connections.stream()
                .filter(connection ->
                        connection.pid == process.pid() && process.group().equals(connection.group));
    }

    private boolean onLeave(int senderNodeId, @Nullable CpgJoinLeaveMessage message) {
        if (message == null) {
            return false;
        }
        logProcess("procleave", senderNodeId, message.pid());
        CpgProcess process = new CpgProcess(senderNodeId, message.pid(), message.group());
        removeProcess(process, message.reason());
        if (synchronizing && ended.size() < CpgProcessTable.MAX_PROCESSES) {
            ended.add(process);
        }
        return true;
    }

    private void removeProcess(CpgProcess process, int reason) {
        notifyGroup(process.group(), List.of(process.asMember(reason)), List.of());
        processes.remove(process);
        if (process.nodeId() == localNodeId) {
            clientsOf(process).filter(client -> client.isEvicted).forEach(CpgService::completeEviction);
        }
    }

    private boolean onGroupMessage(
            int function, int senderNodeId, Endian order, byte[] buffer, int offset, int length) {
        if (!received.wrap(function, order, buffer, offset, length)) {
            return false;
        }
        boolean whole = function == CpgMulticastMessage.WHOLE_FUNCTION;
        if (!whole) {
            debug(
                    "Got fragmented message from node %s, size = %d bytes",
                    unsigned(senderNodeId), received.payloadLength());
        }
        boolean senderKnown = false;
        for (int i = 0; i < connections.size(); i++) {
            CpgConnection connection = connections.get(i);
            GroupName group = connection.group;
            if (group == null
                    || !connection.isReceiving()
                    || !group.isAt(order, buffer, offset + CpgMulticastMessage.GROUP)) {
                continue;
            }
            if (!senderKnown && !processes.hasSender(senderNodeId, order, buffer, offset + CpgMulticastMessage.GROUP)) {
                log(Level.WARNING, "Unknown node -> we will not deliver message");
                return true;
            }
            senderKnown = true;
            deliver(connection, group, whole, senderNodeId, buffer);
        }
        return true;
    }

    private void deliver(CpgConnection connection, GroupName group, boolean whole, int senderNodeId, byte[] buffer) {
        if (whole) {
            if (group.isPmxcfsDatabase()) {
                PmxcfsMessageClassifier.delivered(
                                buffer, received.payloadOffset(), received.payloadLength(), senderNodeId == localNodeId)
                        .ifPresent(channel::onCommitStep);
                noteProbe(connection, senderNodeId, buffer);
            }
            connection.listener.onMessage(
                    group, senderNodeId, received.pid(), buffer, received.payloadOffset(), received.payloadLength());
        } else {
            connection.listener.onFragment(
                    group,
                    senderNodeId,
                    received.pid(),
                    received.totalLength(),
                    received.fragmentType(),
                    buffer,
                    received.payloadOffset(),
                    received.payloadLength());
        }
    }

    /**
     * Handles a down list, which is a node's first message in a synchronisation. An earlier join list from that node is
     * discarded: it was still queued when the ring changed, and may name processes that have exited and would never be
     * removed.
     */
    private boolean onDownList(int senderNodeId, @Nullable CpgDownListMessage list) {
        if (list == null) {
            return false;
        }
        debug("downlist left_list: %d received", list.leftNodes().length);
        collected.removeIf(process -> process.nodeId() == senderNodeId);
        return true;
    }

    private boolean onJoinList(int senderNodeId, @Nullable CpgJoinListMessage list) {
        if (list == null) {
            return false;
        }
        debug("got joinlist message from node %s", unsigned(senderNodeId));
        for (CpgJoinListMessage.Entry entry : list.entries()) {
            if (collected.size() < CpgProcessTable.MAX_PROCESSES) {
                collected.addFirst(new CpgProcess(senderNodeId, entry.pid(), entry.group()));
            }
        }
        return true;
    }

    // --- eviction (§3.9)

    private void noteProbe(CpgConnection connection, int senderNodeId, byte[] buffer) {
        if (connection.isEvictable
                && connection.state == CpgConnection.State.JOIN_COMPLETED
                && PmxcfsMessageClassifier.probes(
                        buffer, received.payloadOffset(), received.payloadLength(), localNodeId, connection.pid)) {
            detector.onProbe(connection, senderNodeId);
        }
    }

    /** Takes the client's process out of both groups of pmxcfs. For the other members, it has exited. */
    private void evict(CpgConnection silent) {
        long millis = UnresponsiveClientDetector.TIMEOUT_NANOS / 1_000_000;
        log.log(
                EventData.of(EventCode.PMXCFS_EVICTED)
                        .withNode(silent.probingNodeId)
                        .withAmount(millis),
                LogSubsystem.CPG,
                Level.WARNING,
                "Evicting pmxcfs (pid %s) from its groups: node %s waits for it, and it has not responded for %d ms."
                        + " It rejoins as soon as it runs again. Check this node for a hanging disk, a stopped process"
                        + " or a shortage of memory (quorate doctor).",
                unsigned(silent.pid),
                unsigned(silent.probingNodeId),
                millis);
        for (CpgConnection connection : connections) {
            GroupName group = connection.group;
            if (connection.pid == silent.pid
                    && connection.state == CpgConnection.State.JOIN_COMPLETED
                    && group != null
                    && group.isPmxcfs()) {
                connection.isEvicted = true;
                removeFromGroup(connection);
            }
        }
    }

    /** Unlike a client that leaves, an evicted one gets no messages after its leave, because they would pile up. */
    private static void completeEviction(CpgConnection connection) {
        connection.state = CpgConnection.State.UNJOINED;
        connection.group = null;
    }

    // --- synchronisation (§3.4)
    // -----------------------------------------------------------------------------------------

    @Override
    public void syncInit(int[] transitional, int[] newMembers, RingId newRingId) {
        members = newMembers;
        ringId = newRingId;
        downListSent = false;
        // A round that was aborted before it reached this service did not notify it, and that round's members may have
        // left since.
        collected.clear();
        ended.clear();
        synchronizing = true;
        left = without(oldMembers, transitional);
        together = Arrays.stream(together)
                .filter(node -> NodeIdArrays.contains(transitional, node))
                .toArray();
    }

    private static int[] without(int[] nodes, int[] others) {
        return Arrays.stream(nodes)
                .filter(node -> !NodeIdArrays.contains(others, node))
                .toArray();
    }

    @Override
    public SyncProgress syncProcess() {
        if (!downListSent) {
            byte[] downList = new CpgDownListMessage(oldMembers.length, left).encode();
            if (!channel.trySend(ServiceId.CPG, CpgDownListMessage.FUNCTION, downList)) {
                return SyncProgress.UNSENT;
            }
            downListSent = true;
        }
        List<CpgJoinListMessage.Entry> local = new ArrayList<>();
        for (CpgProcess process : processes.all()) {
            if (process.nodeId() == localNodeId) {
                local.add(new CpgJoinListMessage.Entry(process.pid(), process.group()));
            }
        }
        boolean sent = local.isEmpty()
                || channel.trySend(ServiceId.CPG, CpgJoinListMessage.FUNCTION, new CpgJoinListMessage(local).encode());
        return sent ? SyncProgress.DONE : SyncProgress.UNSENT;
    }

    @Override
    public void syncActivate() {
        int oldCount = oldMembers.length;
        int[] lost = without(oldMembers, together);
        oldMembers = members;
        together = members;
        debug("my downlist: members(old:%d left:%d)", oldCount, left.length);
        removeExited();
        removeNodes(lost);
        addCollected();
        removeZombies();
        endRound();
        for (CpgConnection connection : List.copyOf(connections)) {
            connection.listener.onTotemConfiguration(ringId, oldMembers.clone());
        }
    }

    @Override
    public void syncAbort() {
        endRound();
    }

    private void endRound() {
        collected.clear();
        ended.clear();
        synchronizing = false;
    }

    /**
     * Removes the processes that have exited since their join list was sent. corosync would resurrect them from the
     * join lists (spec 30 §3.4), and any corosync nodes in this ring do so. Each node therefore announces the exit of
     * its own processes again, now that all lists have been delivered.
     */
    private void removeExited() {
        for (CpgProcess process : List.copyOf(collected)) {
            if (ended.contains(process)) {
                collected.remove(process);
                if (process.nodeId() == localNodeId && !isWanted(process)) {
                    sendProcessDown(process.group(), process.pid());
                }
            }
        }
    }

    /**
     * Removes the processes of the lost nodes. These include nodes that are back, but were absent from a ring that
     * changed again before it had synchronised: they have missed messages or delivered different ones, and their
     * clients have been notified of a change.
     */
    private void removeNodes(int[] lost) {
        List<CpgProcess> removed = processes.removeIf(process -> NodeIdArrays.contains(lost, process.nodeId()));
        Map<GroupName, List<CpgMember>> groups = new TreeMap<>(GroupName::compareAsText);
        for (CpgProcess process : removed) {
            groups.computeIfAbsent(process.group(), group -> new ArrayList<>())
                    .add(process.asMember(CpgChangeReason.NODE_DOWN));
        }
        groups.forEach((group, gone) -> {
            debug("left_list_entries:%d", gone.size());
            int index = 0;
            for (CpgMember member : gone) {
                logEntry("left_list", index++, group, member.nodeId(), member.pid());
            }
            notifyGroup(group, gone, List.of());
        });
    }

    private void addCollected() {
        Map<GroupName, List<CpgMember>> groups = new TreeMap<>(GroupName::compareAsText);
        int index = 0;
        for (CpgProcess process : collected) {
            logEntry("joinlist_messages", index++, process.group(), process.nodeId(), process.pid());
            if (process.nodeId() != localNodeId && processes.add(process)) {
                groups.computeIfAbsent(process.group(), group -> new ArrayList<>())
                        .add(process.asMember(CpgChangeReason.NODE_UP));
            }
        }
        groups.forEach((group, joined) -> notifyGroup(group, List.of(), joined));
    }

    /**
     * Removes the remote processes that their own node no longer lists, because they exited while that node was outside
     * the ring.
     */
    private void removeZombies() {
        Set<CpgProcess> alive = new HashSet<>(collected);
        for (CpgProcess process : List.copyOf(processes.all())) {
            if (process.nodeId() != localNodeId && !alive.contains(process)) {
                removeProcess(process, CpgChangeReason.PROCESS_DOWN);
            }
        }
    }

    // --- notifications (§3.5)
    // -------------------------------------------------------------------------------------------

    private void notifyGroup(GroupName group, List<CpgMember> gone, List<CpgMember> joined) {
        List<CpgMember> membersNow = membersOf(group, gone);
        for (CpgMember member : joined) {
            if (member.nodeId() == localNodeId) {
                completeJoin(group, member.pid());
            }
        }
        List<CpgConnection> current = List.copyOf(connections);
        for (CpgConnection connection : current) {
            if (connection.receives(group)) {
                connection.transitions++;
                connection.listener.onConfigurationChange(group, membersNow, gone, joined);
            }
        }
        for (CpgConnection connection : current) {
            if (connection.wantsTotemConfiguration && !connection.gotTotemConfiguration) {
                connection.gotTotemConfiguration = true;
                connection.listener.onTotemConfiguration(ringId, oldMembers.clone());
            }
        }
    }

    private void completeJoin(GroupName group, int pid) {
        for (CpgConnection connection : connections) {
            if (connection.pid == pid
                    && group.equals(connection.group)
                    && connection.state == CpgConnection.State.JOIN_STARTED) {
                connection.state = CpgConnection.State.JOIN_COMPLETED;
            }
        }
    }

    private List<CpgMember> membersOf(GroupName group, List<CpgMember> gone) {
        List<CpgMember> found = new ArrayList<>();
        for (CpgProcess process : processes.all()) {
            if (process.group().equals(group) && !isIn(gone, process)) {
                found.add(process.asMember(CpgChangeReason.UNDEFINED));
            }
        }
        return List.copyOf(found);
    }

    private static boolean isIn(List<CpgMember> list, CpgProcess process) {
        for (CpgMember member : list) {
            if (member.nodeId() == process.nodeId() && member.pid() == process.pid()) {
                return true;
            }
        }
        return false;
    }

    // --- invariants

    /** Checks the cheap invariants. */
    public void check() {
        require(synchronizing || ended.isEmpty(), "process exits are remembered only during a synchronisation", ended);
    }

    /** Checks the remaining invariants. */
    public void audit() {
        processes.audit();
        if (!synchronizing && Arrays.equals(members, oldMembers)) {
            for (CpgProcess process : processes.all()) {
                require(
                        NodeIdArrays.contains(members, process.nodeId()),
                        "members of groups are on nodes of the ring",
                        process);
            }
        }
        for (CpgConnection connection : connections) {
            GroupName group = connection.group;
            require(
                    (group == null) == (connection.state == CpgConnection.State.UNJOINED),
                    "a client has a group from its join on",
                    connection);
            if (group != null && connection.state == CpgConnection.State.JOIN_COMPLETED) {
                CpgProcess process = new CpgProcess(localNodeId, connection.pid, group);
                require(processes.contains(process), "a client that has joined is in its group", process);
            }
        }
    }

    // --- helpers
    // --------------------------------------------------------------------------------------------------------

    private void send(int function, byte[] message) {
        channel.send(ServiceId.CPG, function, message);
    }

    private static String unsigned(int number) {
        return Integer.toUnsignedString(number);
    }

    private void logProcess(String what, int nodeId, int pid) {
        debug(
                "got %s message from cluster node %s (%s) for pid %s",
                what, unsigned(nodeId), addresses.addressText(nodeId), unsigned(pid));
    }

    private void logEntry(String list, int index, GroupName group, int nodeId, int pid) {
        debug("%s[%d] group:%s, ip:%s, pid:%s", list, index, group, addresses.addressText(nodeId), unsigned(pid));
    }

    private void debug(String template, Object... arguments) {
        log(Level.DEBUG, template, arguments);
    }

    private void log(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.CPG, level, template, arguments);
    }
}
