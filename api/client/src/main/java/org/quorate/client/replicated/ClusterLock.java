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
 * A lock that one in the cluster has at a time; the others wait in the order of asking.
 *
 * <pre>{@code
 * try (ClusterLock lock = ClusterLock.join(cluster, "backup");
 *         ClusterLock.Grant grant = lock.acquire(Duration.ofMinutes(1))) {
 *     storage.write(data, grant.token());
 * }
 * }</pre>
 *
 * <p>It is granted in the part of the cluster that has quorum only. Who is cut off, dies or loses quorum has lost it, and the next one gets it; that the
 * former holder learns of it at the same moment no lock can promise, as its process may stand still. So the resource has to refuse it: each
 * grant has a greater {@link FencingToken}, and a {@link FencingGate} keeps out older ones. If all members leave and others
 * come while the ring stays the same, this rests on clocks: the newcomers' must show a later time than those of the others did.
 *
 * <p>Any thread may call; threads of one process exclude each other as well.
 */
public final class ClusterLock implements AutoCloseable {
    private final Claims claims = new Claims();
    private final Replica replica;
    private final Telling telling;
    /** Those that wait and the one that has it. Under the replica's lock. */
    private final List<Grant> wanted = new ArrayList<>();

    private long numbers;

    private ClusterLock(Cluster cluster, String name) {
        this.replica = new Replica(cluster, "lock", name, claims, this::onNews);
        replica.awaitState();
        this.telling = new Telling(replica.scheduling(), "quorate-lock-listener");
    }

    /**
     * Becomes one of those who may have the lock.
     *
     * @param name of the lock, up to 100 bytes of UTF-8
     * @throws ClusterTimeoutException if another of them does not say what it knows; names it
     */
    public static ClusterLock join(Cluster cluster, String name) {
        return new ClusterLock(cluster, name);
    }

    /**
     * Waits for the lock.
     *
     * @throws ClusterTimeoutException if it is not granted in time; says who has it, or what else is in the way
     * @throws ClusterException if this has been closed
     */
    public Grant acquire(Duration patience) {
        long end = replica.end(patience);
        Grant grant = replica.locked(() -> {
            Grant made = new Grant(new OwnClaim(replica, ++numbers));
            wanted.add(made);
            return made;
        });
        boolean done = false;
        try {
            replica.await(() -> grant.token != null, end, "it was granted", this::holder);
            done = true;
            return grant;
        } finally {
            if (!done) {
                grant.close();
            }
        }
    }

    private String holder() {
        return claims.holder()
                .map(holder -> holder.claim().session().member() + " has it, token " + holder.token())
                .orElse("nobody has it");
    }

    private void onNews(Replica now) {
        for (Grant grant : List.copyOf(wanted)) {
            if (grant.token == null) {
                grant.see(now);
            } else if (grant.isOver(now)) {
                grant.lose();
            }
        }
    }

    /** The lock, for as long as it lasts. */
    public final class Grant implements AutoCloseable {
        private final OwnClaim claim;
        private final List<Runnable> listeners = new ArrayList<>();
        private volatile @Nullable FencingToken token;
        private volatile boolean isOver;
        private boolean isLost;

        private Grant(OwnClaim claim) {
            this.claim = claim;
        }

        private void see(Replica now) {
            if (now.phase() != Replica.Phase.QUORATE) {
                return;
            }
            claim.keepUp(now, claims);
            claims.holder()
                    .filter(holder -> claim.is(holder.claim()) && now.isConfirmed(holder.token()))
                    .ifPresent(holder -> token = holder.token());
        }

        /** While the members compare what they have nothing is lost: mostly somebody has just joined. */
        private boolean isOver(Replica now) {
            return switch (now.phase()) {
                case FORMING -> false;
                case NO_QUORUM -> true;
                case QUORATE ->
                    claims.holder()
                            .filter(holder ->
                                    claim.is(holder.claim()) && holder.token().equals(token))
                            .isEmpty();
            };
        }

        private void lose() {
            isLost = true;
            end(); // first, so that a listener does not find the lock still held
            listeners.forEach(telling::tell);
        }

        private void end() {
            isOver = true;
            wanted.remove(this);
            claim.giveBack(replica);
        }

        /** Proves to a resource that this grant is newer than all before. */
        public FencingToken token() {
            FencingToken granted = token;
            if (granted == null) {
                throw new IllegalStateException("not granted yet");
            }
            return granted;
        }

        /** Whether the lock is still held, as far as this process knows. Before something that cannot be undone show the {@link #token}. */
        public boolean isHeld() {
            return !isOver;
        }

        /** Has the listener called, by a thread of the lock's own, when the lock is lost; at once if it is already. Not after {@link #close}. */
        public void onLost(Runnable listener) {
            boolean _ = replica.locked(() -> {
                if (isLost) {
                    telling.tell(listener);
                }
                return listeners.add(listener);
            });
        }

        /** Gives the lock back; does nothing if it has been lost. */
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

    /** Leaves. What this process had is free, and {@link Grant#onLost} is not called for it. */
    @Override
    public void close() {
        List<Grant> open = replica.locked(() -> List.copyOf(wanted));
        open.forEach(Grant::close);
        replica.close();
        telling.close();
    }
}
