package org.quorate.pmxcfs.cluster;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.GroupChange;
import org.quorate.client.GroupListener;
import org.quorate.client.GroupMessage;
import org.quorate.client.Member;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.RingChange;
import org.quorate.clusterfs.message.Group;
import org.quorate.clusterfs.message.ProcessId;
import org.quorate.clusterfs.replication.Delivered;

/**
 * One stay in one group, from a join to its end. What the engine does not take at once is sent by a thread of its own, in order: the
 * owner of the tree must not wait for a ring that is forming.
 *
 * <p>What waits to be sent is at most one message for each caller that waits, and the tree once for an exchange.
 */
final class GroupMembership implements GroupListener {
    /** Ends the sender: no message is empty. */
    private static final byte[] END = {};

    /** Far fewer than fill the socket to an engine that is stopped, which would hold the caller up. */
    private static final int MOST_SENT_AT_ONCE = 32;

    /** Messages are handed over together, so that one acknowledgement covers them. A batch ends at these limits, too. */
    private static final int MOST_IN_BATCH = 64;

    private static final int MOST_BYTES_IN_BATCH = 256 << 10;

    /** What happens in the group, told in its order by a thread of the group's own. */
    interface Events {
        void membersChanged(GroupMembership membership, List<ProcessId> members, boolean somebodyJoined);

        void ringChanged(GroupMembership membership, RingId ring);

        void delivered(GroupMembership membership, List<Delivered> batch);

        /** It is over. */
        void lost(GroupMembership membership, String reason);
    }

    private final Group group;
    private final Events events;
    private final BlockingQueue<byte[]> outgoing = new LinkedBlockingQueue<>();
    private final Thread sender;
    private volatile org.quorate.client.@Nullable Group joined;

    /** Messages that the sender has not got rid of. */
    private final AtomicInteger unsent = new AtomicInteger();

    /** Own messages that have not come back. */
    private final AtomicInteger underWay = new AtomicInteger();

    /** The group's thread owns these. */
    private final List<Delivered> batch = new ArrayList<>();

    private int batchBytes;

    GroupMembership(Group group, Events events) {
        this.group = group;
        this.events = events;
        this.sender =
                Thread.ofPlatform().daemon().name("sender of " + group.title()).unstarted(this::send);
    }

    Group group() {
        return group;
    }

    /**
     * Joins, and waits until this process is a member.
     *
     * @throws ClusterException if it cannot
     */
    void join(Cluster cluster) {
        joined = cluster.join(new String(group.cpgName(), StandardCharsets.US_ASCII), this);
        sender.start();
    }

    /** Has a message sent. */
    void enqueue(byte[] message) {
        if (underWay.incrementAndGet() > MOST_SENT_AT_ONCE || unsent.get() > 0 || !isTakenAtOnce(message)) {
            unsent.incrementAndGet();
            outgoing.add(message);
        }
    }

    private boolean isTakenAtOnce(byte[] message) {
        org.quorate.client.Group to = joined;
        try {
            return to != null && to.trySend(message);
        } catch (ClusterException over) {
            // The sender meets the same, and may tell the owner of it.
            return false;
        }
    }

    private void send() {
        org.quorate.client.Group to = joined;
        try {
            for (byte[] message = outgoing.take(); message.length > 0 && to != null; message = outgoing.take()) {
                sendWhole(to, message);
                unsent.decrementAndGet();
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        } catch (ClusterException e) {
            events.lost(this, "cpg_send_message failed: " + e.getMessage());
        }
    }

    /** A large message goes in parts, which a change of the ring tears apart: nobody has got it then. */
    private static void sendWhole(org.quorate.client.Group to, byte[] message) {
        while (true) {
            try {
                to.send(message);
                return;
            } catch (RequestRefusedException e) {
                if (e.status() != StatusCode.INTERRUPT) {
                    throw e;
                }
            }
        }
    }

    /** Leaves; that shows as a change of the members, unless the connection is lost. */
    void leave() {
        // nothing is sent from now on
        unsent.incrementAndGet();
        outgoing.add(END);
        org.quorate.client.Group left = joined;
        if (left != null) {
            left.close();
        }
    }

    private static ProcessId process(Member member) {
        return new ProcessId(member.nodeId(), member.pid());
    }

    @Override
    public void onMessage(GroupMessage message) {
        org.quorate.client.Group from = joined;
        if (from != null && message.sender().equals(from.self())) {
            underWay.decrementAndGet();
        }
        byte[] content = message.content();
        batch.add(new Delivered(process(message.sender()), content));
        batchBytes += content.length;
        if (batch.size() >= MOST_IN_BATCH || batchBytes >= MOST_BYTES_IN_BATCH) {
            endBatch();
        }
    }

    @Override
    public void onCaughtUp() {
        endBatch();
    }

    private void endBatch() {
        if (!batch.isEmpty()) {
            List<Delivered> whole = List.copyOf(batch);
            batch.clear();
            batchBytes = 0;
            events.delivered(this, whole);
        }
    }

    @Override
    public void onChange(GroupChange change) {
        endBatch();
        events.membersChanged(
                this,
                change.members().stream().map(GroupMembership::process).toList(),
                !change.joined().isEmpty());
    }

    @Override
    public void onRing(RingChange change) {
        endBatch();
        events.ringChanged(this, change.ring());
    }

    @Override
    public void onLost(ClusterException cause) {
        outgoing.add(END);
        endBatch();
        events.lost(this, "cpg_dispatch failed: " + cause.getMessage());
    }
}
