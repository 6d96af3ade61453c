package org.quorate.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * The cluster, as seen from one of its nodes.
 *
 * <pre>{@code
 * try (Cluster cluster = Cluster.connect()) {
 *     cluster.awaitQuorate(Duration.ofSeconds(30));
 *     try (Group group = cluster.join("orders", listener)) {
 *         group.send("hello".getBytes(UTF_8));
 *     }
 * }
 * }</pre>
 *
 * Everything may be called by any thread, virtual ones too: a call that waits does not occupy their carrier. Services are
 * connected to when first used. Node ids are unsigned.
 */
public interface Cluster extends AutoCloseable {
    /** Environment variable with a directory for {@link #connect(Path, ConnectOptions)}, for programs that do not name one. */
    String SOCKETS_VARIABLE = "QUORATE_CLIENT_SOCKETS";

    /**
     * Connects to the daemon of this machine, Quorate or corosync, or to that of {@value #SOCKETS_VARIABLE} if it is set.
     *
     * @throws ClusterUnavailableException if none is running
     * @throws AccessDeniedException if it does not serve this user
     */
    static Cluster connect() {
        return connect(ConnectOptions.DEFAULT);
    }

    /** As {@link #connect()}. */
    static Cluster connect(ConnectOptions options) {
        String sockets = System.getenv(SOCKETS_VARIABLE);
        return connector().connect(sockets == null || sockets.isEmpty() ? null : Path.of(sockets), options);
    }

    /**
     * Connects to one of several daemons of this machine, such as {@code quorate up} starts.
     *
     * @param sockets the directory that the daemon was given with {@code --client-sockets}
     */
    static Cluster connect(Path sockets, ConnectOptions options) {
        return connector().connect(sockets, options);
    }

    private static DaemonConnector connector() {
        return ServiceLoader.load(DaemonConnector.class, Cluster.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new ClusterException(
                        "quorate-client was packed without its META-INF/services; keep that folder"));
    }

    /** Id of the local node. */
    int localNode();

    /** Whether the local node's partition has quorum, as far as known. */
    Quorum quorum();

    /**
     * Waits until the partition is quorate.
     *
     * @throws ClusterTimeoutException if it is not in time
     */
    Quorum awaitQuorate(Duration patience);

    /**
     * Calls the listener with how things are, and at each change of quorum or ring. When the connection is lost nothing comes, and after
     * that how things are then. What the listener throws later is logged, and it is called again at the next change.
     *
     * <p>One thread calls all listeners of this connection, so {@link #quorum} may already give a later state. A listener
     * that blocks delays the others, but not queries, locks or elections; of more than 1024 changes that wait for it, the oldest
     * are dropped.
     *
     * <p>These calls are in no order with those of a {@link GroupListener}. A state applies to a group's messages only if
     * {@link Quorum#ring} is the ring of the group's last {@link GroupListener#onRing}.
     */
    Subscription watchQuorum(Consumer<Quorum> listener);

    /**
     * Joins a group; returns when this process is in it.
     *
     * @param name up to {@value Group#MAX_NAME_BYTES} bytes of UTF-8
     * @throws IllegalArgumentException if the name is empty or too long
     * @throws RequestRefusedException with {@code EXIST} if this process is in the group already
     */
    Group join(String name, GroupListener listener);

    /** The members of any group; none if there is no such group. */
    List<Member> members(String group);

    /** The node's configuration and run-time values. */
    ClusterMap configuration();

    /** The node's statistics, which are read-only. */
    ClusterMap statistics();

    /** The votes of the nodes. */
    Votes votes();

    /** What an operator does with the local node. */
    Administration administration();

    /** Leaves all groups and disconnects. Closing again does nothing. */
    @Override
    void close();
}
