package org.quorate.pmxcfs.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.RingChange;
import org.quorate.client.service.EvictableGroupListener;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.DcdbExtensionMessage;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.replication.DeliveredMessage;

/**
 * One membership in a CPG group, from the join until it ends. Messages that corosync does not accept at once are sent
 * in order by a separate thread, because the owner thread must not wait for a ring to form.
 *
 * <p>The send queue holds at most one message for each waiting caller, plus the updates of an exchange, which share their
 * content with the tree until they are sent.
 */
final class CpgGroupSession implements EvictableGroupListener {
    /** The marker that stops the sender thread. No real message is empty. */
    private static final byte[] END = {};

    /**
     * The limit on messages in flight that are sent directly. It is far below what would fill the socket to a stopped
     * corosync and block the caller.
     */
    private static final int MOST_SENT_AT_ONCE = 32;

    /** The maximum size of a batch. Messages are handed over in batches, so that one acknowledgement covers them. */
    private static final int MOST_IN_BATCH = 64;

    private static final int MOST_BYTES_IN_BATCH = 256 << 10;

    private static final Duration RESEND_PAUSE = Duration.ofMillis(10);

    /** Receives the group's events, in order, on the group's own thread. */
    interface Events {
        void membersChanged(CpgGroupSession membership, List<CpgProcessId> members, boolean somebodyJoined);

        void ringChanged(CpgGroupSession membership, RingId ring);

        void delivered(CpgGroupSession membership, List<DeliveredMessage> batch);

        /** Reports that the membership has ended. */
        void lost(CpgGroupSession membership, String reason);
    }

    private final PmxcfsGroup group;
    private final Events events;
    private final BlockingQueue<Supplier<byte[]>> outgoing = new LinkedBlockingQueue<>();
    private final Thread sender;
    private volatile org.quorate.client.@Nullable Group joined;
    private volatile @Nullable CpgProcessId self;
    private volatile @Nullable Runnable leaveRequest;
    private volatile boolean isEvictable;
    private volatile boolean isAdmitted;
    private volatile boolean isLeaving;

    /** Whether the daemon is known to have ended the membership, so that nothing more can be sent. */
    private volatile boolean isOut;

    /** Whether the group's thread has passed on this process's own leave. corosync delivers events even after it. */
    private boolean isLeaveDelivered;

    private final AtomicBoolean wasBehind = new AtomicBoolean();

    /** The number of messages that the sender thread has yet to send. */
    private final AtomicInteger unsent = new AtomicInteger();

    /** The number of this member's messages that are still to be delivered back. */
    private final AtomicInteger underWay = new AtomicInteger();

    /** The current batch, which belongs to the group's thread. */
    private final List<DeliveredMessage> batch = new ArrayList<>();

    private int batchBytes;

    CpgGroupSession(PmxcfsGroup group, Events events) {
        this.group = group;
        this.events = events;
        this.sender =
                Thread.ofPlatform().daemon().name("sender of " + group.title()).unstarted(this::send);
    }

    PmxcfsGroup group() {
        return group;
    }

    /**
     * Asks to join the group. It does not wait for the ring, because the calling thread also passes on the quorum verdicts.
     *
     * @throws ClusterException if the daemon does not accept the join
     */
    void join(Cluster cluster, int pid) {
        self = new CpgProcessId(cluster.localNode(), pid);
        joined = cluster.join(new String(group.cpgName(), StandardCharsets.US_ASCII), this);
        sender.start();
    }

    @Override
    public void onJoining(Runnable leave) {
        leaveRequest = leave;
    }

    @Override
    public void onEvictionEnabled() {
        isEvictable = true;
    }

    /** Returns whether the daemon evicts this member if it does not answer a probe. */
    boolean isEvictable() {
        return isEvictable;
    }

    /** Returns whether the join has completed, and the membership is not known to have ended. */
    boolean isMember() {
        return isAdmitted && !isOut;
    }

    /** Notes that this process makes progress, but has events that it cannot handle yet. */
    void noteBehind() {
        wasBehind.set(true);
    }

    /** Returns whether the process has been {@linkplain #noteBehind behind} since the last call. */
    boolean takeWasBehind() {
        return wasBehind.getAndSet(false);
    }

    /**
     * Ends the membership as the daemon's eviction would: the remaining events still arrive, followed by the leave.
     *
     * @throws ClusterException if the daemon does not accept the leave
     */
    void evict() {
        Objects.requireNonNull(leaveRequest, "only a member can be evicted").run();
        isOut = true;
    }

    /** Sends a message from any thread, unless others are still waiting to be sent. */
    void enqueueUnlessSending(byte[] message) {
        if (unsent.get() == 0) {
            enqueue(message);
        }
    }

    /** Sends a message, or queues it for the sender thread. */
    void enqueue(byte[] message) {
        int inFlight = DcdbExtensionMessage.isDeliveredAsSent(message) ? underWay.incrementAndGet() : underWay.get();
        if (inFlight > MOST_SENT_AT_ONCE || unsent.get() > 0 || !isTakenAtOnce(message)) {
            queue(() -> message);
        }
    }

    /** Queues a message that the sender thread encodes. */
    void enqueueLazily(Supplier<byte[]> message) {
        underWay.incrementAndGet();
        queue(message);
    }

    private void queue(Supplier<byte[]> message) {
        unsent.incrementAndGet();
        outgoing.add(message);
    }

    private boolean isTakenAtOnce(byte[] message) {
        org.quorate.client.Group to = joined;
        try {
            return isOut || (to != null && to.trySend(message));
        } catch (ClusterException over) {
            // The sender thread will get the same error, and it may report it to the owner thread.
            return false;
        }
    }

    private void send() {
        org.quorate.client.Group to = joined;
        try {
            while (to != null && !isOut && sendNext(to)) {
                unsent.decrementAndGet();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        } catch (ClusterException e) {
            // After a leave, the connection is intact, and the state machine learns of the end from its events.
            boolean hasLeft =
                    isOut || (e instanceof RequestRefusedException refused && refused.status() == StatusCode.NOT_EXIST);
            if (!hasLeft) {
                events.lost(this, "cpg_send_message failed: " + e.getMessage());
            }
        }
    }

    /** Waits for the next message and sends it. Returns false at the end of the queue. */
    private boolean sendNext(org.quorate.client.Group to) throws InterruptedException {
        byte[] message = outgoing.take().get();
        if (message.length > 0) {
            sendWhole(to, message);
        }
        return message.length > 0;
    }

    /**
     * Sends a message, retrying if it is interrupted. A large message is sent in fragments, and if a ring change
     * interrupts it, no member has received it.
     */
    private static void sendWhole(org.quorate.client.Group to, byte[] message) throws InterruptedException {
        while (true) {
            try {
                to.send(message);
                return;
            } catch (RequestRefusedException e) {
                if (e.status() != StatusCode.INTERRUPT) {
                    throw e;
                }
                Thread.sleep(RESEND_PAUSE);
            }
        }
    }

    /** Ends the sender thread after the queued messages. No message that is enqueued later is sent. */
    void stopSending() {
        queue(() -> END);
    }

    /** Works like {@link #stopSending}, and waits for at most this long until the daemon has the queued messages. */
    void flush(Duration timeout) throws InterruptedException {
        stopSending();
        sender.join(timeout.toMillis());
    }

    /** Returns whether {@link #leave} has been called, which waits for the group's thread. */
    boolean isLeaving() {
        return isLeaving;
    }

    /** Leaves the group. A membership change follows, unless the connection is lost. */
    void leave() {
        isLeaving = true;
        stopSending();
        org.quorate.client.Group left = joined;
        if (left != null) {
            left.close();
        }
    }

    private static CpgProcessId process(Member member) {
        return new CpgProcessId(member.nodeId(), member.pid());
    }

    @Override
    public void onMessage(GroupMessage message) {
        if (isLeaveDelivered) {
            return;
        }
        byte[] content = message.content();
        CpgProcessId sender = process(message.sender());
        if (sender.equals(self) && DcdbExtensionMessage.isDeliveredAsSent(content)) {
            underWay.decrementAndGet();
        }
        batch.add(new DeliveredMessage(sender, content));
        batchBytes += content.length;
        if (batch.size() >= MOST_IN_BATCH || batchBytes >= MOST_BYTES_IN_BATCH) {
            noteBehind();
            endBatch();
        }
    }

    @Override
    public void onCaughtUp() {
        endBatch();
    }

    private void endBatch() {
        if (!batch.isEmpty()) {
            List<DeliveredMessage> whole = List.copyOf(batch);
            batch.clear();
            batchBytes = 0;
            events.delivered(this, whole);
        }
    }

    @Override
    public void onChange(GroupChange change) {
        if (isLeaveDelivered) {
            return;
        }
        if (change.members().stream().anyMatch(member -> process(member).equals(self))) {
            isAdmitted = true;
        } else if (isAdmitted) {
            isLeaveDelivered = true;
            isOut = true;
        }
        endBatch();
        events.membersChanged(
                this,
                change.members().stream().map(CpgGroupSession::process).toList(),
                !change.joined().isEmpty());
    }

    @Override
    public void onRing(RingChange change) {
        if (isLeaveDelivered) {
            return;
        }
        endBatch();
        events.ringChanged(this, change.ring());
    }

    @Override
    public void onLost(ClusterException cause) {
        isOut = true;
        outgoing.add(() -> END);
        endBatch();
        events.lost(this, "cpg_dispatch failed: " + cause.getMessage());
    }
}
