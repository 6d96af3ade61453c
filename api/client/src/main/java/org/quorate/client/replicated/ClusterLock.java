package org.quorate.client.replicated;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.FencingGate;
import org.quorate.client.FencingToken;

/**
 * A cluster-wide exclusive lock. Waiters acquire it in the order of their requests.
 *
 * <pre>{@code
 * try (ClusterLock lock = ClusterLock.join(cluster, "backup");
 *         ClusterLock.Grant grant = lock.acquire(Duration.ofMinutes(1))) {
 *     storage.write(data, grant.token());
 * }
 * }</pre>
 *
 * <p>The lock is granted only in the quorate partition. A holder that is partitioned, crashes or loses quorum loses the
 * lock, and the next waiter acquires it. No lock can guarantee that the former holder notices this at the same moment,
 * because its process may be stalled. The resource must therefore reject the former holder: each grant has a greater
 * {@link FencingToken}, and a {@link FencingGate} rejects older tokens. If all members leave and others join while the
 * ring stays the same, the order of the tokens depends on wall clocks: the clocks of the new members must show a later
 * time than those of the old members did.
 *
 * <p>This class is thread-safe. Threads of the same process also exclude each other.
 */
public final class ClusterLock implements AutoCloseable {
    private final LockQueueStateMachine lockQueueStateMachine = new LockQueueStateMachine();
    private final StateMachineReplica replica;
    private final ListenerDispatcher listenerDispatcher;
    /** The grants that are waiting for the lock or holding it. The replica's lock guards this list. */
    private final List<Grant> wanted = new ArrayList<>();

    private long numbers;

    private ClusterLock(Cluster cluster, String name) {
        this.replica = new StateMachineReplica(cluster, "lock", name, lockQueueStateMachine, this::onNews);
        replica.awaitState();
        this.listenerDispatcher = new ListenerDispatcher(replica.scheduling(), "quorate-lock-listener");
    }

    /**
     * Joins the group of processes that may acquire the lock.
     *
     * @param name the name of the lock, up to 100 bytes of UTF-8
     * @throws ClusterTimeoutException if another member does not report its state within 30 s; the message names that
     *     member
     */
    public static ClusterLock join(Cluster cluster, String name) {
        return new ClusterLock(cluster, name);
    }

    /**
     * Waits for the lock and acquires it.
     *
     * @param patience the maximum time to wait
     * @throws ClusterTimeoutException if the lock is not granted in time; the message names the holder or whatever else
     *     prevents the grant
     * @throws ClusterException if this lock has been closed
     */
    public Grant acquire(Duration patience) {
        long end = replica.end(patience);
        Grant grant = replica.locked(() -> {
            Grant made = new Grant(new LocalLockClaim(replica, ++numbers));
            wanted.add(made);
            return made;
        });
        boolean done = false;
        try {
            replica.await(() -> grant.token != null, end, "the lock was granted", this::holder);
            done = true;
            return grant;
        } finally {
            if (!done) {
                grant.close();
            }
        }
    }

    private String holder() {
        return lockQueueStateMachine
                .holder()
                .map(holder ->
                        "the lock is held by " + holder.claim().session().member() + " with token " + holder.token())
                .orElse("the lock has no holder");
    }

    private void onNews(StateMachineReplica now) {
        for (Grant grant : List.copyOf(wanted)) {
            if (grant.token == null) {
                grant.see(now);
            } else if (grant.isOver(now)) {
                grant.lose();
            }
        }
    }

    /** Represents ownership of the lock until it is released or lost. */
    public final class Grant implements AutoCloseable {
        private final LocalLockClaim claim;
        private final List<Runnable> listeners = new ArrayList<>();
        private volatile @Nullable FencingToken token;
        private volatile boolean isOver;
        private boolean isLost;

        private Grant(LocalLockClaim claim) {
            this.claim = claim;
        }

        private void see(StateMachineReplica now) {
            if (now.phase() != StateMachineReplica.Phase.QUORATE) {
                return;
            }
            claim.renew(now, lockQueueStateMachine);
            lockQueueStateMachine
                    .holder()
                    .filter(holder -> claim.is(holder.claim()) && now.isConfirmed(holder.token()))
                    .ifPresent(holder -> token = holder.token());
        }

        /**
         * Returns whether the grant is lost. It is not lost while the members compare their states, which usually means
         * only that a member has joined.
         */
        private boolean isOver(StateMachineReplica now) {
            return switch (now.phase()) {
                case FORMING -> false;
                case NO_QUORUM -> true;
                case QUORATE ->
                    lockQueueStateMachine
                            .holder()
                            .filter(holder ->
                                    claim.is(holder.claim()) && holder.token().equals(token))
                            .isEmpty();
            };
        }

        private void lose() {
            isLost = true;
            end(); // This comes first, so that no listener sees the lock as still held.
            listeners.forEach(listenerDispatcher::dispatch);
        }

        private void end() {
            isOver = true;
            wanted.remove(this);
            claim.release(replica);
        }

        /** Returns the token that proves to a resource that this grant is newer than all earlier ones. */
        public FencingToken token() {
            FencingToken granted = token;
            if (granted == null) {
                throw new IllegalStateException("not granted yet");
            }
            return granted;
        }

        /**
         * Returns whether the lock is still held, as far as this process knows. Before an irreversible action, present
         * the {@link #token} to the resource.
         */
        public boolean isHeld() {
            return !isOver;
        }

        /**
         * Registers a listener that is called when the lock is lost, or immediately if it is already lost. The listener
         * runs on a thread that belongs to the lock. It is not called after {@link #close}.
         */
        public void onLost(Runnable listener) {
            boolean _ = replica.locked(() -> {
                if (isLost) {
                    listenerDispatcher.dispatch(listener);
                }
                return listeners.add(listener);
            });
        }

        /** Releases the lock. This has no effect if the lock has been lost. */
        @Override
        public void close() {
            boolean _ = replica.locked(() -> {
                if (!isOver) {
                    end();
                }
                return isOver;
            });
        }
    }

    /**
     * Leaves the lock's group. If this process holds the lock, it is released, and the {@link Grant#onLost} listeners
     * are not called.
     */
    @Override
    public void close() {
        List<Grant> open = replica.locked(() -> List.copyOf(wanted));
        open.forEach(Grant::close);
        replica.close();
        listenerDispatcher.close();
    }
}
