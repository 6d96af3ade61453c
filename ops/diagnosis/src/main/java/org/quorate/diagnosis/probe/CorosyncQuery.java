package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.client.AccessDeniedException;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

/**
 * Queries a node's daemon through corosync's IPC services, so the daemon may be Quorate or corosync. Each key takes one
 * or two round trips, which are slow on a busy machine. The probes therefore run in parallel, each on its own
 * connection.
 */
final class CorosyncQuery {
    /** A query to run on a connection. */
    @FunctionalInterface
    interface Query<T> {
        T ask(Cluster cluster) throws InterruptedException;
    }

    private CorosyncQuery() {}

    /** Runs the query, or returns an empty result if no daemon is listening. */
    static <T> Optional<T> ask(NodePaths nodePaths, ProbeDeadline probeDeadline, Query<T> query)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return askOnce(nodePaths, probeDeadline.expected(), query);
            } catch (ClusterTimeoutException | ProbeDeadline.DeadlineExceededException late) {
                // The timeout of a connection is fixed, whereas the deadline moves if the load rises.
                if (probeDeadline.isOver()) {
                    throw probeDeadline.exceeded();
                }
            }
        }
    }

    private static <T> Optional<T> askOnce(NodePaths nodePaths, Duration timeout, Query<T> query)
            throws IOException, InterruptedException {
        ConnectOptions options = ConnectOptions.DEFAULT
                .withReconnect(ReconnectPolicy.NEVER)
                .withConnectTimeout(Duration.ofMillis(1))
                .withCallTimeout(timeout);
        NodePaths.LocalClusterNode localClusterNode = nodePaths.localNode();
        try (Cluster cluster = localClusterNode == null
                ? Cluster.connect(options)
                : Cluster.connect(localClusterNode.sockets(), options)) {
            return Optional.of(query.ask(cluster));
        } catch (AccessDeniedException denied) {
            throw new IOException("querying corosync requires root", denied);

        } catch (ClusterUnavailableException none) {
            if (none.getCause() instanceof PosixException cause && cause.errno() == Errno.ETIMEDOUT) {
                throw new ProbeDeadline.DeadlineExceededException();
            }
            return Optional.empty();
        }
    }
}
