package org.quorate.client.service;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.CpgMessageReassembler;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Group;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.ListenerFailedException;
import org.quorate.client.Member;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.RingChange;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.ipc.message.CpgDataMessages;
import org.quorate.ipc.message.CpgMessages;

/** Implements the membership in one CPG group (spec 40 §15). */
final class GroupSession implements Group, ServiceListener {
    /** The join flag that requests an initial ring event. */
    private static final int INITIAL_RING = 1;
    /** The join flag of an {@link EvictableGroupListener}. A daemon that does not know it ignores it. */
    private static final int EVICTABLE = 1 << 30;
    /** The guarantee for agreed order, which every message gets regardless of what it requests. */
    private static final int AGREED = 2;
    /**
     * The bytes of the message buffer that are reserved for the client's and the node's headers. A message that does
     * not fit into the rest is fragmented.
     */
    private static final int HEAD_BYTES = 1024;

    /**
     * The time to wait for the leave event. A leave is ordered like a message, and nothing is ordered without a token.
     */
    private static final long LEAVE_NANOS = 5_000_000_000L;

    private final String name;
    /** The description of a send in error messages. */
    private final String sending;

    private final byte[] nameBytes;
    private final int localNode;
    private final ConnectOptions options;
    private final GroupListener listener;
    private final ServiceSession session;

    /**
     * Reassembles fragmented messages. The application's heap limits their size; a quarter of it is left free for
     * reporting a message that is too large.
     */
    private final CpgMessageReassembler fragments = new CpgMessageReassembler(
            new CpgMessageReassembler.MemoryBudget(Runtime.getRuntime().maxMemory() / 4 * 3));

    private final ClientScheduler.ConditionWaiter changes;
    private volatile boolean joined;
    /**
     * Whether the membership has ended. {@link #close} waits for this, so that the listener receives all events that
     * precede the leave.
     */
    private volatile boolean gone;

    /** Prevents the fragments of different messages from being interleaved. */
    private final Lock sendingParts;

    private volatile List<Member> members = List.of();
    private volatile boolean closed;

    GroupSession(NodeEndpoint endpoint, ConnectOptions options, int localNode, String name, GroupListener listener) {
        this.name = name;
        this.sending = "sending to group '" + name + "'";
        this.nameBytes = name.getBytes(StandardCharsets.UTF_8);
        if (nameBytes.length == 0 || nameBytes.length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("a group name must have 1 to " + MAX_NAME_BYTES + " bytes, not "
                    + nameBytes.length + ": '" + name + "'");
        }
        this.localNode = localNode;
        this.options = options;
        this.listener = listener;
        this.changes = endpoint.scheduling().newGate();
        this.sendingParts = endpoint.scheduling().newLock();
        this.session = new ServiceSession(endpoint, CorosyncService.CPG, options, this);
    }

    /** Joins the group, and returns when this process is a member. An {@link EvictableGroupListener} does not wait for that. */
    GroupSession open() {
        boolean done = false;
        try {
            session.open();
            if (!(listener instanceof EvictableGroupListener)) {
                awaitMembership();
            }
            done = true;
            return this;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while joining group '" + name + "'", e);
        } finally {
            if (!done) {
                session.close();
            }
        }
    }

    private void awaitMembership() throws InterruptedException {
        if (!changes.await(
                () -> joined || session.isClosed(), options.callTimeout().toNanos())) {
            throw new ClusterTimeoutException("joining group '" + name + "': not a member after "
                    + options.callTimeout().toMillis() + " ms; a new ring may be forming");
        }
        if (!joined) {
            int _ = session.bufferBytes(); // This throws the reason why the session was closed.
        }
    }

    @Override
    public void connected() {
        int flags = INITIAL_RING;
        if (listener instanceof EvictableGroupListener evictable) {
            flags |= EVICTABLE;
            evictable.onJoining(leaveRequest());
        }
        session.call("joining group '" + name + "'", new CpgMessages.Join(nameBytes, options.pid(), flags));
    }

    /** Prepares the request, so that sending it later loads no class from a disk that may hang by then. */
    private Runnable leaveRequest() {
        String what = "leaving group '" + name + "'";
        CpgMessages.Leave request = new CpgMessages.Leave(nameBytes, options.pid());
        return () -> session.call(what, request);
    }

    // ---- Events

    @Override
    public void event(int id, byte[] buffer, int length) {
        switch (id) {
            case CpgMessages.DELIVER -> onMessage(buffer, length);
            case CpgMessages.PARTIAL_DELIVER -> onPart(buffer, length);
            case CpgMessages.CONFIGURATION_CHANGE ->
                onChange(whole(CpgMessages.ConfigurationChange.decode(buffer, 0, length), length));
            case CpgMessages.TOTEM_CONFIGURATION ->
                onRing(whole(CpgMessages.TotemConfiguration.decode(buffer, 0, length), length));
            case CpgMessages.EVICTION_ENABLED -> {
                if (listener instanceof EvictableGroupListener evictable) {
                    callListener(evictable::onEvictionEnabled);
                }
            }
            default -> {
                // A newer node may send unknown events.
            }
        }
    }

    @Override
    public void caughtUp() {
        try {
            listener.onCaughtUp();
        } catch (RuntimeException | Error e) {
            throw listenerFailed(e);
        }
    }

    private void onMessage(byte[] buffer, int length) {
        int bytes = CpgDataMessages.Deliver.payloadLength(buffer, 0, length);
        if (bytes < 0) {
            throw malformed(length);
        }
        Member sender = new Member(CpgDataMessages.Deliver.nodeId(buffer, 0), CpgDataMessages.Deliver.pid(buffer, 0));
        int start = CpgDataMessages.Deliver.PAYLOAD;
        GroupMessage message = new GroupMessage(sender, Arrays.copyOfRange(buffer, start, start + bytes));
        try {
            listener.onMessage(message);
        } catch (RuntimeException | Error e) {
            throw listenerFailed(e);
        }
    }

    private void onPart(byte[] buffer, int length) {
        int bytes = CpgDataMessages.PartialDeliver.payloadLength(buffer, 0, length);
        if (bytes < 0) {
            throw malformed(length);
        }
        Member sender = new Member(
                CpgDataMessages.PartialDeliver.nodeId(buffer, 0), CpgDataMessages.PartialDeliver.pid(buffer, 0));
        try {
            byte[] content = fragments.add(
                    sender.nodeId(),
                    sender.pid(),
                    CpgDataMessages.PartialDeliver.totalLength(buffer, 0),
                    CpgDataMessages.PartialDeliver.type(buffer, 0),
                    buffer,
                    CpgDataMessages.PartialDeliver.PAYLOAD,
                    bytes);
            if (content != null) {
                callListener(() -> listener.onMessage(new GroupMessage(sender, content)));
            }
        } catch (CpgMessageReassembler.BudgetExceededException full) {
            throw new ClusterException(
                    "group '" + name + "': " + full.getMessage() + ", the last from " + sender
                            + "; increase the JVM's heap size",
                    full);
        }
    }

    private void callListener(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            throw listenerFailed(e);
        }
    }

    private ListenerFailedException listenerFailed(Throwable e) {
        return new ListenerFailedException("the listener of group '" + name + "' failed: " + e, e);
    }

    private void onChange(CpgMessages.ConfigurationChange event) {
        List<GroupChange.Part> left = parts(event.left());
        GroupChange change = new GroupChange(
                event.members().stream().map(GroupSession::member).toList(), left, parts(event.joined()));
        left.forEach(
                part -> fragments.forget(part.member().nodeId(), part.member().pid()));
        members = change.members();
        callListener(() -> listener.onChange(change));
        if (members.contains(self())) {
            joined = true;
            changes.signal();
        } else if (closed) {
            over();
        }
    }

    private void onRing(CpgMessages.TotemConfiguration event) {
        RingChange change = new RingChange(
                new RingId(event.ringId().rep(), event.ringId().seq()),
                Arrays.stream(event.nodes()).boxed().toList());
        callListener(() -> listener.onRing(change));
    }

    private static List<GroupChange.Part> parts(List<CpgMessages.Member> list) {
        return list.stream()
                .map(one -> new GroupChange.Part(member(one), GroupChange.Reason.ofNumber(one.reason())))
                .toList();
    }

    static Member member(CpgMessages.Member member) {
        return new Member(member.nodeId(), member.pid());
    }

    private static <T> T whole(@Nullable T event, int length) {
        if (event == null) {
            throw malformed(length);
        }
        return event;
    }

    private static ClusterException malformed(int length) {
        return new ClusterException("the node sent a malformed group event of " + length + " bytes");
    }

    @Override
    public void lost(ClusterException cause) {
        fragments.clear();
        members = List.of();
        over();
        callListener(() -> listener.onLost(cause));
    }

    private void over() {
        gone = true;
        changes.signal();
    }

    // ---- Requests

    @Override
    public String name() {
        return name;
    }

    @Override
    public Member self() {
        return new Member(localNode, options.pid());
    }

    @Override
    public List<Member> members() {
        return members;
    }

    @Override
    public void send(byte[] content) {
        if (closed) {
            throw new ClusterException("group '" + name + "' has been left");
        }
        int most = session.bufferBytes() - HEAD_BYTES;
        if (content.length <= most) {
            session.send(sending, CpgDataMessages.Multicast.encode(AGREED, content));
        } else {
            sendInParts(content, most);
        }
    }

    @Override
    public boolean trySend(byte[] content) {
        if (closed) {
            throw new ClusterException("group '" + name + "' has been left");
        }
        return content.length <= session.bufferBytes() - HEAD_BYTES
                && session.trySend(sending, CpgDataMessages.Multicast.encode(AGREED, content));
    }

    private void sendInParts(byte[] content, int most) {
        sendingParts.lock();
        try {
            for (int at = 0; at < content.length; at += most) {
                int end = (int) Math.min(content.length, at + (long) most);
                int type = at == 0
                        ? CpgDataMessages.PartialMulticast.FIRST
                        : end == content.length
                                ? CpgDataMessages.PartialMulticast.LAST
                                : CpgMessageReassembler.CONTINUED;
                byte[] part = CpgDataMessages.PartialMulticast.encode(
                        AGREED, content.length, type, Arrays.copyOfRange(content, at, end));
                session.call("sending a fragment to group '" + name + "'", () -> part);
                if (end == content.length) {
                    return;
                }
            }
        } finally {
            sendingParts.unlock();
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (!members.contains(self()) && !joined) {
            // The node refuses a leave until the join has been delivered, but the end of the connection undoes it.
            session.close();
            return;
        }
        try {
            leaveRequest().run();
            if (!session.isReader()) {
                boolean _ = changes.await(() -> gone, LEAVE_NANOS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RequestRefusedException e) {
            if (e.status() != StatusCode.NOT_EXIST) {
                throw e;
            }
        } catch (ClusterUnavailableException lost) {
            // The membership ended with the connection.
        } catch (ClusterException e) {
            if (!session.isClosed()) {
                throw e;
            }
        } finally {
            session.close();
        }
    }
}
