package org.quorate.client.service;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Quorum;
import org.quorate.client.Subscription;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.QuorumRequests;
import org.quorate.ipc.message.QuorumMessages;

/** Tracks the quorum state with the quorum service (spec 40 §12, model 1). */
final class QuorumSession implements ServiceListener, AutoCloseable {

    private final ServiceSession session;
    private final QuorumListenerDispatcher listeners;
    private final List<Consumer<Optional<Quorum>>> followers = new CopyOnWriteArrayList<>();
    /** The lock that is held while followers are called, so that each receives the states in order. */
    private final Lock delivery;

    /** Detects missed losses of quorum. It is used under {@link #delivery}, and only while there are followers. */
    private final MissedQuorumLossDetector continuity;

    private final ClientScheduler clientScheduler;
    private final ClientScheduler.ConditionWaiter told;
    private volatile KnownState known = new KnownState(null, null);

    /** The known quorum state. The state is {@code null} initially and while the connection is lost. */
    private record KnownState(
            @Nullable Quorum quorum, @Nullable ClusterException lost) {
        @Override
        public String toString() {
            return quorum != null
                    ? quorum.toString()
                    : lost != null ? String.valueOf(lost.getMessage()) : "nothing is known yet";
        }
    }

    QuorumSession(NodeEndpoint endpoint, ConnectOptions options) {
        clientScheduler = endpoint.scheduling();
        delivery = clientScheduler.newLock();
        told = clientScheduler.newGate();
        continuity = new MissedQuorumLossDetector(endpoint, options);
        listeners = new QuorumListenerDispatcher(clientScheduler, () -> known.quorum);
        session = new ServiceSession(endpoint, CorosyncService.QUORUM, options, this);
    }

    QuorumSession open() {
        session.open();
        return this;
    }

    @Override
    public void connected() {
        new QuorumRequests<>(session).track(QuorumRequests.CURRENT | QuorumRequests.CHANGES);
    }

    @Override
    public void event(int id, byte[] buffer, int length) {
        if (id != QuorumMessages.QUORUM_V1) {
            return; // The node list event adds nothing to the quorum event.
        }
        QuorumMessages.QuorumV1 event = QuorumMessages.QuorumV1.decode(buffer, 0, length);
        if (event == null) {
            throw new ClusterException("the node sent a malformed quorum event of " + length + " bytes");
        }
        Quorum now = new Quorum(
                event.quorate(),
                new RingId(event.ringId().rep(), event.ringId().seq()),
                Arrays.stream(event.view()).boxed().toList());
        put(new KnownState(now, null));
    }

    private void put(KnownState now) {
        delivery.lock();
        try {
            known = now;
            if (now.quorum != null) {
                listeners.publish(now.quorum);
            }
            if (!followers.isEmpty()) {
                notifyFollowers(now.quorum);
            }
        } finally {
            delivery.unlock();
        }
        told.signal();
    }

    private void notifyFollowers(@Nullable Quorum now) {
        if (now == null || !now.quorate()) {
            continuity.interrupt();
        } else if (!continuity.extendsTo(now)) {
            followers.forEach(follower -> follower.accept(Optional.empty()));
            continuity.restartAt(now);
        }
        followers.forEach(follower -> follower.accept(Optional.ofNullable(now)));
    }

    @Override
    public void lost(ClusterException cause) {
        put(new KnownState(null, cause));
    }

    /** Returns the latest state. In a session that has just started, it waits for the first one. */
    Quorum latest(Duration patience) {
        return await(patience, false);
    }

    Quorum awaitQuorate(Duration patience) {
        return await(patience, true);
    }

    @SuppressWarnings("ReferenceEquality") // A different object is a later state, even if it is equal.
    private Quorum await(Duration patience, boolean quorate) {
        // The conversion saturates, and the subtraction below cancels an overflow of the sum.
        long end = clientScheduler.nanoTime() + TimeUnit.NANOSECONDS.convert(patience);
        try {
            while (true) {
                KnownState now = known;
                if (now.quorum != null && (now.quorum.quorate() || !quorate)) {
                    return now.quorum;
                }
                if (now.lost != null && !quorate) {
                    throw new ClusterUnavailableException("quorum is unknown: " + now.lost.getMessage(), now.lost);
                }
                if (!told.await(() -> known != now, end - clientScheduler.nanoTime())) {
                    throw new ClusterTimeoutException("not quorate after " + patience + ": " + now);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for quorum", e);
        }
    }

    Subscription watch(Consumer<Quorum> listener) {
        return listeners.add(listener);
    }

    /** Implements {@link ConnectedCluster#followQuorum}. */
    Subscription follow(Consumer<Optional<Quorum>> follower) {
        delivery.lock();
        try {
            Quorum now = known.quorum;
            if (followers.isEmpty()) {
                continuity.interrupt();
                if (now != null && now.quorate()) {
                    continuity.restartAt(now);
                }
            }
            follower.accept(Optional.ofNullable(now));
            followers.add(follower);
        } finally {
            delivery.unlock();
        }
        return () -> followers.remove(follower);
    }

    @Override
    public void close() {
        // The reader thread may be blocked in a call of the continuity check, and may reconnect the check before it
        // exits.
        continuity.disconnect();
        session.close();
        continuity.disconnect();
        listeners.close();
    }
}
