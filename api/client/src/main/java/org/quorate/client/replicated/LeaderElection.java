package org.quorate.client.replicated;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;

/**
 * Has one of the members lead until it leaves, dies or is cut off from quorum; then the one that has been there longest leads.
 *
 * <pre>{@code
 * try (LeaderElection election = LeaderElection.join(cluster, "scheduler", leadership -> {
 *     if (leadership.isOwn()) { begin(leadership.term()); } else { end(); }
 * })) { … }
 * }</pre>
 *
 * <p>In a part of the cluster without quorum nobody leads. A leader whose process stands still does not know yet that another one leads; what it acts
 * on has to refuse it by the term, a {@link FencingToken}, as with {@link ClusterLock}.
 */
public final class LeaderElection implements AutoCloseable {
    private final Claims claims = new Claims();
    private final Replica replica;
    private final Telling telling;
    private final Consumer<Leadership> listener;
    private final Member self;
    private @Nullable OwnClaim candidacy;
    private volatile Leadership now = Leadership.NOBODY;

    /**
     * Who leads.
     *
     * @param leader nobody while there is no quorum, and between two leaders
     * @param term greater for each new leader; {@link FencingToken#NONE} if there is none
     * @param isOwn whether it is this member
     */
    public record Leadership(Optional<Member> leader, FencingToken term, boolean isOwn) {
        static final Leadership NOBODY = new Leadership(Optional.empty(), FencingToken.NONE, false);
    }

    private LeaderElection(Cluster cluster, String name, Consumer<Leadership> listener) {
        this.listener = listener;
        this.self = Replica.connected(cluster, "election").self();
        this.telling = new Telling(Replica.connected(cluster, "election").scheduling(), "quorate-election-listener");
        boolean done = false;
        try {
            this.replica = new Replica(cluster, "election", name, claims, this::onNews);
            replica.awaitState();
            this.candidacy = replica.locked(() -> new OwnClaim(replica, 1));
            done = true;
        } finally {
            if (!done) {
                telling.close();
            }
        }
    }

    /**
     * Becomes a candidate.
     *
     * @param name of what is to be led, up to 100 bytes of UTF-8
     * @param listener called with each change, in order, by a thread of the election's own
     * @throws ClusterTimeoutException if another member does not say what it knows; names it
     */
    public static LeaderElection join(Cluster cluster, String name, Consumer<Leadership> listener) {
        return new LeaderElection(cluster, name, listener);
    }

    /** Who leads, as far as this member knows. */
    public Leadership now() {
        return now;
    }

    private void onNews(Replica replica) {
        if (replica.phase() == Replica.Phase.FORMING) {
            return; // mostly somebody has just joined
        }
        OwnClaim own = candidacy;
        if (own != null && replica.phase() == Replica.Phase.QUORATE) {
            own.keepUp(replica, claims);
        }
        Leadership next = claims.holder()
                .filter(holder -> replica.phase() == Replica.Phase.QUORATE)
                .filter(holder -> holder.token().equals(now.term()) || replica.isConfirmed(holder.token()))
                .map(holder -> of(holder))
                .orElse(Leadership.NOBODY);
        if (!next.equals(now)) {
            now = next;
            telling.tell(() -> listener.accept(next));
        }
    }

    private Leadership of(Claims.Holder holder) {
        Member leader = holder.claim().session().member();
        return new Leadership(Optional.of(leader), holder.token(), leader.equals(self));
    }

    /** Leaves; another member leads then. The listener is told that this one does not. */
    @Override
    public void close() {
        replica.close();
        Leadership last = now;
        now = Leadership.NOBODY;
        if (!last.equals(Leadership.NOBODY)) {
            telling.tell(() -> listener.accept(Leadership.NOBODY));
        }
        telling.close();
    }
}
