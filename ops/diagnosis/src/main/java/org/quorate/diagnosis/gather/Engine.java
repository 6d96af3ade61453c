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
 * The way to a node's engine, through corosync's services, so it may be Quorate or corosync. Each key takes a round trip or two, which on a busy
 * machine are slow: so sources ask side by side, each by a connection of its own.
 */
final class Engine {
    /** What is asked. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Cluster cluster) throws InterruptedException;
    }

    private Engine() {}

    /** Empty if no engine listens. */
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
            throw new IOException("the engine tells it only to root", denied);
        } catch (ClusterTimeoutException late) {
            throw new Budget.Late();
        } catch (ClusterUnavailableException none) {
            return Optional.empty();
        }
    }
}
