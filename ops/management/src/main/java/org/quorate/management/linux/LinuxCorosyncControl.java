package org.quorate.management.linux;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterException;
import org.quorate.client.ClusterUnavailableException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.PeerLinks;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.VoteInfo;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.TotemKeys;
import org.quorate.management.OperationException;
import org.quorate.management.spi.CorosyncControl;

/** Reaches corosync through its client sockets. Each call has a connection of its own, because corosync is restarted in between. */
final class LinuxCorosyncControl implements CorosyncControl {
    @Override
    public boolean isRunning() throws OperationException {
        try (Cluster cluster = connect()) {
            return cluster.localNode() != 0;
        } catch (ClusterUnavailableException notRunning) {
            return false;
        } catch (ClusterException e) {
            throw new OperationException("corosync: " + e.getMessage());
        }
    }

    @Override
    public boolean isQuorate() throws OperationException {
        return query(cluster -> cluster.quorum().quorate());
    }

    @Override
    public List<Integer> members() throws OperationException {
        return query(cluster -> cluster.quorum().nodes());
    }

    @Override
    public VoteInfo votes() throws OperationException {
        return query(cluster -> cluster.votes().local());
    }

    @Override
    public List<VoteInfo> memberVotes() throws OperationException {
        return query(cluster -> cluster.quorum().nodes().stream()
                .map(id -> cluster.votes().of(id))
                .toList());
    }

    @Override
    public Map<Integer, List<Integer>> connectedLinks() throws OperationException {
        return query(cluster -> {
            Map<Integer, List<Integer>> links = new LinkedHashMap<>();
            for (int id : cluster.quorum().nodes()) {
                links.put(
                        id,
                        cluster.administration().links(id).links().stream()
                                .filter(PeerLinks.Link::connected)
                                .map(PeerLinks.Link::number)
                                .toList());
            }
            return links;
        });
    }

    @Override
    public Optional<Long> number(String key) throws OperationException {
        return query(cluster -> cluster.configuration()
                .get(key)
                .filter(value -> value.type().isInteger())
                .map(CmapValue::asLong));
    }

    @Override
    public boolean hasSecondaryKey() throws OperationException {
        return query(cluster -> cluster.configuration()
                .get("runtime.config." + TotemKeys.SECONDARY_KEYFILE.path())
                .isPresent());
    }

    @Override
    public void setVotes(int node, int votes) throws OperationException {
        send(cluster -> cluster.votes().set(node, votes));
    }

    @Override
    public void setExpectedVotes(int votes) throws OperationException {
        send(cluster -> cluster.votes().setExpected(votes));
    }

    @Override
    public void kill(int node, String reason) throws OperationException {
        send(cluster -> cluster.administration().kill(node, reason));
    }

    private static Cluster connect() {
        return Cluster.connect(
                ConnectOptions.DEFAULT.withReconnect(ReconnectPolicy.NEVER).withCallTimeout(Duration.ofSeconds(15)));
    }

    private static <T> T query(Function<Cluster, T> question) throws OperationException {
        try (Cluster cluster = connect()) {
            return question.apply(cluster);
        } catch (ClusterException e) {
            throw new OperationException("corosync: " + e.getMessage());
        }
    }

    private static void send(Consumer<Cluster> request) throws OperationException {
        boolean _ = query(cluster -> {
            request.accept(cluster);
            return true;
        });
    }
}
