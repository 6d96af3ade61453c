package org.quorate.client.replicated;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;

/**
 * Elects one member as the leader until it leaves, crashes or is partitioned from the quorum. The longest-standing
 * candidate then takes over.
 *
 * <pre>{@code
 * try (LeaderElection election = LeaderElection.join(cluster, "scheduler", leadership -> {
 *     if (leadership.isOwn()) { begin(leadership.term()); } else { end(); }
 * })) { … }
 * }</pre>
 *
 * <p>A partition without quorum has no leader. A leader whose process is stalled does not yet know that it has been
 * replaced. The resources that it acts on must therefore reject it by its term, which is a {@link FencingToken}, as
 * with {@link ClusterLock}.
 */
public final class LeaderElection implements AutoCloseable {
    private final LockQueueStateMachine lockQueueStateMachine = new LockQueueStateMachine();
    private final StateMachineReplica replica;
    private final ListenerDispatcher listenerDispatcher;
    private final Consumer<Leadership> listener;
    private final Member self;
    private @Nullable LocalLockClaim candidacy;
    private volatile Leadership now = Leadership.NOBODY;

    /**
     * The current leader and its term.
     *
     * @param leader the leader; empty while there is no quorum, and between two leaders
     * @param term a token that is greater for each new leader, or {@link FencingToken#NONE} if there is no leader
     * @param isOwn whether this member is the leader
     */
    public record Leadership(Optional<Member> leader, FencingToken term, boolean isOwn) {
        static final Leadership NOBODY = new Leadership(Optional.empty(), FencingToken.NONE, false);
    }

    private LeaderElection(Cluster cluster, String name, Consumer<Leadership> listener) {
        this.listener = listener;
        this.self = StateMachineReplica.connected(cluster, "election").self();
        this.listenerDispatcher = new ListenerDispatcher(
                StateMachineReplica.connected(cluster, "election").scheduling(), "quorate-election-listener");
        boolean done = false;
        try {
            this.replica = new StateMachineReplica(cluster, "election", name, lockQueueStateMachine, this::onNews);
            replica.awaitState();
            this.candidacy = replica.locked(() -> new LocalLockClaim(replica, 1));
            done = true;
        } finally {
            if (!done) {
                listenerDispatcher.close();
            }
        }
    }

    /**
     * Joins the election as a candidate.
     *
     * @param name the name of the election, up to 100 bytes of UTF-8
     * @param listener called with each change, in order, on a thread that belongs to the election
     * @throws ClusterTimeoutException if another member does not report its state within 30 s; the message names that
     *     member
     */
    public static LeaderElection join(Cluster cluster, String name, Consumer<Leadership> listener) {
        return new LeaderElection(cluster, name, listener);
    }

    /** Returns the current leadership, as far as this member knows. */
    public Leadership now() {
        return now;
    }

    private void onNews(StateMachineReplica replica) {
        if (replica.phase() == StateMachineReplica.Phase.FORMING) {
            return; // This usually means only that a member has joined.
        }
        LocalLockClaim own = candidacy;
        if (own != null && replica.phase() == StateMachineReplica.Phase.QUORATE) {
            own.renew(replica, lockQueueStateMachine);
        }
        Leadership next = lockQueueStateMachine
                .holder()
                .filter(holder -> replica.phase() == StateMachineReplica.Phase.QUORATE)
                .filter(holder -> holder.token().equals(now.term()) || replica.isConfirmed(holder.token()))
                .map(holder -> of(holder))
                .orElse(Leadership.NOBODY);
        if (!next.equals(now)) {
            now = next;
            listenerDispatcher.dispatch(() -> listener.accept(next));
        }
    }

    private Leadership of(LockQueueStateMachine.Holder holder) {
        Member leader = holder.claim().session().member();
        return new Leadership(Optional.of(leader), holder.token(), leader.equals(self));
    }

    /**
     * Leaves the election. If this member was the leader, another member takes over. The listener is notified that this
     * member does not lead.
     */
    @Override
    public void close() {
        replica.close();
        Leadership last = now;
        now = Leadership.NOBODY;
        if (!last.equals(Leadership.NOBODY)) {
            listenerDispatcher.dispatch(() -> listener.accept(Leadership.NOBODY));
        }
        listenerDispatcher.close();
    }
}
