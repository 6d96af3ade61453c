package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.client.AccessDeniedException;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;

/**
 * Queries a node's daemon through corosync's IPC services, so the daemon may be Quorate or corosync. Each key takes one
 * or two round trips, which are slow on a busy machine. The probes therefore run in parallel, each on its own
 * connection.
 */
final class Engine {
    /** A query to run on a connection. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Cluster cluster) throws InterruptedException;
    }

    private Engine() {}

    /** Runs the query, or returns an empty result if no daemon is listening. */
    static <T> Optional<T> ask(Site site, Budget budget, Question<T> question)
            throws IOException, InterruptedException {
        ConnectOptions options = ConnectOptions.DEFAULT
                .withReconnect(ReconnectPolicy.NEVER)
                .withConnectTimeout(Duration.ofMillis(1))
                .withCallTimeout(budget.left());
        Site.Practice practice = site.practice();
        try (Cluster cluster =
                practice == null ? Cluster.connect(options) : Cluster.connect(practice.sockets(), options)) {
            return Optional.of(question.ask(cluster));
        } catch (AccessDeniedException denied) {
            throw new IOException("querying corosync requires root", denied);
        } catch (ClusterTimeoutException late) {
            throw new Budget.Late();
        } catch (ClusterUnavailableException none) {
            return Optional.empty();
        }
    }
}
