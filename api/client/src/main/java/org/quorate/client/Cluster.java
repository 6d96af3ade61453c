package org.quorate.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * Represents the cluster as seen from one of its nodes.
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
 * <p>All methods may be called from any thread, including virtual threads: a blocking call does not pin the carrier
 * thread. The connection to each service is opened on first use. Node IDs are unsigned.
 */
public interface Cluster extends AutoCloseable {
    /**
     * The environment variable that names a socket directory as for {@link #connect(Path, ConnectOptions)}. It applies
     * to programs that do not pass a directory.
     */
    String SOCKETS_VARIABLE = "QUORATE_CLIENT_SOCKETS";

    /**
     * Connects to this machine's daemon, which may be Quorate or corosync. If {@value #SOCKETS_VARIABLE} is set, it
     * connects to the daemon whose sockets are in that directory instead.
     *
     * @throws ClusterUnavailableException if no daemon is running
     * @throws AccessDeniedException if the daemon denies access to this user
     */
    static Cluster connect() {
        return connect(ConnectOptions.DEFAULT);
    }

    /** Connects like {@link #connect()}, with the given options. */
    static Cluster connect(ConnectOptions options) {
        String sockets = System.getenv(SOCKETS_VARIABLE);
        return connector().connect(sockets == null || sockets.isEmpty() ? null : Path.of(sockets), options);
    }

    /**
     * Connects to one of several daemons on this machine, such as those that {@code quorate up} starts.
     *
     * @param sockets the directory that the daemon was given with {@code --client-sockets}
     * @throws ClusterUnavailableException if no daemon is listening there
     * @throws AccessDeniedException if the daemon denies access to this user
     */
    static Cluster connect(Path sockets, ConnectOptions options) {
        return connector().connect(sockets, options);
    }

    private static DaemonConnector connector() {
        return ServiceLoader.load(DaemonConnector.class, Cluster.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new ClusterException(
                        "quorate-client was repackaged without META-INF/services; include that directory in the JAR"));
    }

    /** Returns the ID of the local node. */
    int localNode();

    /**
     * Returns the last known quorum state of the local node's partition.
     *
     * @throws ClusterUnavailableException if the connection to the node is lost
     */
    Quorum quorum();

    /**
     * Waits until the local node's partition is quorate, and returns that state.
     *
     * @param patience the maximum time to wait
     * @throws ClusterTimeoutException if the partition does not become quorate in time
     */
    Quorum awaitQuorate(Duration patience);

    /**
     * Calls the listener with the current state, and again whenever quorum or the ring changes. The listener is not
     * called while the connection is lost; after a reconnect it receives the state at that time. If a later call
     * throws, the exception is logged and the listener is called again at the next change.
     *
     * <p>One thread calls all listeners of this connection, so {@link #quorum} may already return a later state. A
     * listener that blocks delays the other listeners, but not queries, locks or elections. If more than 1024 changes
     * are waiting for it, the oldest are dropped.
     *
     * <p>These calls are not ordered relative to those of a {@link GroupListener}. A state applies to a group's
     * messages only if {@link Quorum#ring} is the ring of the group's last {@link GroupListener#onRing}.
     */
    Subscription watchQuorum(Consumer<Quorum> listener);

    /**
     * Joins a group, and returns when this process is a member.
     *
     * @param name the group's name, 1 to {@value Group#MAX_NAME_BYTES} bytes of UTF-8
     * @throws IllegalArgumentException if the name is empty or too long
     * @throws RequestRefusedException with {@code EXIST} if this process is already in the group
     * @throws ClusterTimeoutException if the join does not complete within {@link ConnectOptions#callTimeout}
     */
    Group join(String name, GroupListener listener);

    /**
     * Returns the members of a group, which this process need not have joined. The list is empty if there is no such
     * group.
     */
    List<Member> members(String group);

    /** Returns the node's configuration and runtime values. */
    ClusterMap configuration();

    /** Returns the node's statistics, which are read-only. */
    ClusterMap statistics();

    /** Returns the interface for reading and setting the votes of the nodes. */
    Votes votes();

    /** Returns the interface for administrative operations on the local node. */
    Administration administration();

    /** Leaves all groups and disconnects. Closing again has no effect. */
    @Override
    void close();
}
