package org.quorate.client.service;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.client.Administration;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterMap;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Group;
import org.quorate.client.GroupListener;
import org.quorate.client.Member;
import org.quorate.client.Quorum;
import org.quorate.client.Subscription;
import org.quorate.client.Votes;
import org.quorate.client.connection.ClientScheduler;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.CmapRequests;

/** Implements {@link Cluster} with the services of one node. The connection to each service is opened on first use. */
public final class ConnectedCluster implements Cluster {
    private final NodeEndpoint endpoint;
    private final ConnectOptions options;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Lock lock;
    private final int localNode;

    private final AdministrationSession administration;
    private @Nullable QuorumSession quorum;
    private @Nullable VotequorumSession votes;
    private @Nullable CmapSession configuration;
    private @Nullable CmapSession statistics;
    private @Nullable GroupMembersQuery directory;
    private boolean closed;

    public ConnectedCluster(NodeEndpoint endpoint, ConnectOptions options) {
        this.endpoint = endpoint;
        this.options = options;
        this.lock = endpoint.scheduling().newLock();
        this.administration = new AdministrationSession(endpoint, options).open();
        opened.push(administration);
        boolean done = false;
        try {
            this.localNode = administration.localNode();
            done = true;
        } finally {
            if (!done) {
                administration.close();
            }
        }
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private <T extends AutoCloseable> T opened(Supplier<T> open) {
        if (closed) {
            throw new ClusterException("this connection to the cluster has been closed");
        }
        T made = open.get();
        opened.push(made);
        return made;
    }

    @Override
    public int localNode() {
        return localNode;
    }

    /** Returns the identity of this process as the members of its groups see it. */
    public Member self() {
        return new Member(localNode, options.pid());
    }

    /**
     * Returns the process id of the daemon, or 0 if it is unknown.
     *
     * @throws ClusterException if the connection is lost
     */
    public int daemonPid() {
        return administration.daemonPid();
    }

    /** Returns the clock and the threads that this connection's sessions use. */
    public ClientScheduler scheduling() {
        return endpoint.scheduling();
    }

    private QuorumSession quorumSession() {
        return locked(() -> {
            if (quorum == null) {
                quorum = opened(() -> new QuorumSession(endpoint, options).open());
            }
            return quorum;
        });
    }

    @Override
    public Quorum quorum() {
        return quorumSession().latest(options.callTimeout());
    }

    @Override
    public Quorum awaitQuorate(Duration patience) {
        return quorumSession().awaitQuorate(patience);
    }

    @Override
    public Subscription watchQuorum(Consumer<Quorum> listener) {
        return quorumSession().watch(listener);
    }

    /**
     * Works like {@link #watchQuorum}, for this module's internal use. The follower is called on the thread that reads
     * quorum events, independently of the application's listeners, and it receives an empty value while there is no
     * connection. It also receives an empty value before a quorate ring if other nodes may have had quorum without this
     * node since the previous ring. The follower must neither block nor throw.
     */
    public Subscription followQuorum(Consumer<Optional<Quorum>> follower) {
        return quorumSession().follow(follower);
    }

    @Override
    public Group join(String name, GroupListener listener) {
        GroupSession group = new GroupSession(endpoint, options, localNode, name, listener).open();
        boolean kept = locked(() -> {
            if (!closed) {
                // A process that rejoins many times must not keep the buffers of its earlier memberships.
                opened.removeIf(service -> service instanceof GroupSession earlier && earlier.isClosed());
                opened.push(group);
            }
            return !closed;
        });
        if (kept) {
            return group;
        }
        group.close();
        throw new ClusterException("this connection to the cluster has been closed");
    }

    @Override
    public List<Member> members(String group) {
        return locked(() -> {
            if (directory == null) {
                directory = opened(() -> new GroupMembersQuery(endpoint, options).open());
            }
            return directory.members(group.getBytes(StandardCharsets.UTF_8));
        });
    }

    @Override
    public ClusterMap configuration() {
        return locked(() -> {
            if (configuration == null) {
                configuration =
                        opened(() -> new CmapSession(endpoint, options, CmapRequests.MapKind.CONFIGURATION).open());
            }
            return configuration;
        });
    }

    @Override
    public ClusterMap statistics() {
        return locked(() -> {
            if (statistics == null) {
                statistics = opened(() -> new CmapSession(endpoint, options, CmapRequests.MapKind.STATISTICS).open());
            }
            return statistics;
        });
    }

    @Override
    public Votes votes() {
        return locked(() -> {
            if (votes == null) {
                votes = opened(() -> new VotequorumSession(endpoint, options).open());
            }
            return votes;
        });
    }

    @Override
    public Administration administration() {
        return administration;
    }

    @Override
    public void close() {
        locked(() -> closed = true);
        // A running listener may call a method of this class, so the lock is not held while waiting for it.
        for (AutoCloseable service = next(); service != null; service = next()) {
            try {
                service.close();
            } catch (Exception e) {
                throw new ClusterException("cannot close the connection: " + e.getMessage(), e);
            }
        }
    }

    private @Nullable AutoCloseable next() {
        lock.lock();
        try {
            return opened.poll();
        } finally {
            lock.unlock();
        }
    }
}
