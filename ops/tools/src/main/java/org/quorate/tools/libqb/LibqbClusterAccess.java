package org.quorate.tools.libqb;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.client.oneshot.ClientExceptionFactory;
import org.quorate.client.oneshot.CpgGroupEntry;
import org.quorate.client.oneshot.OneShotClient;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.DaemonInfo;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.ipc.message.QuorumMessages;
import org.quorate.services.quorum.QuorumListener;
import org.quorate.services.report.VoteSummary;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * Implements {@link ClusterAccess} over libqb's sockets. It is used with corosync itself, and with Quorate's daemon for
 * the users in the {@code uidgid} section. The connection to each service is opened on first use.
 */
public final class LibqbClusterAccess implements ClusterAccess {
    private static final ClientExceptionFactory<ClusterAccessException> FAILURES = new ClientExceptionFactory<>() {
        @Override
        public Class<ClusterAccessException> type() {
            return ClusterAccessException.class;
        }

        @Override
        public ClusterAccessException create(StatusCode status, String message, @Nullable Throwable cause) {
            return cause == null
                    ? new ClusterAccessException(status, message)
                    : new ClusterAccessException(status, message, cause);
        }
    };

    private final OneShotClient<ClusterAccessException> client;
    private volatile @Nullable ClusterAccessException trackingEnd;

    /** Connects to the daemon on demand. */
    @FunctionalInterface
    public interface Connector {
        LibqbClusterAccess connect(Duration budget) throws ClusterAccessException;
    }

    private LibqbClusterAccess(@Nullable Path directory, Duration budget) {
        client = new OneShotClient<>(directory, budget, FAILURES);
    }

    /** Connects to the daemon that C programs on this machine connect to. */
    public static LibqbClusterAccess connect(Duration budget) throws ClusterAccessException {
        return new LibqbClusterAccess(null, budget).connected();
    }

    /** Connects to the daemon with this {@code --client-sockets} directory. */
    public static LibqbClusterAccess connect(Path directory, Duration budget) throws ClusterAccessException {
        return new LibqbClusterAccess(directory, budget).connected();
    }

    /**
     * Returns false if it is certain that no such daemon is running. This is much faster than a connection attempt,
     * which has to link native functions.
     */
    public static boolean mayBeServed() {
        return OneShotClient.mayBeServed();
    }

    private LibqbClusterAccess connected() throws ClusterAccessException {
        CmapRequests<ClusterAccessException> _ = map(CmapMap.ICMAP);
        return this;
    }

    public CmapRequests<ClusterAccessException> map(CmapMap map) throws ClusterAccessException {
        return client.map(which(map));
    }

    private static CmapRequests.MapKind which(CmapMap map) {
        return map == CmapMap.STATS ? CmapRequests.MapKind.STATISTICS : CmapRequests.MapKind.CONFIGURATION;
    }

    /**
     * Returns the map on a new connection, whose thread reports changes to the tracked keys and finally the end of the
     * connection.
     */
    public CmapRequests<ClusterAccessException> watch(
            CmapMap which, Cmap.Tracker tracker, Consumer<ClusterAccessException> ended) throws ClusterAccessException {
        return client.watchMap(which(which), tracker, ended);
    }

    /** Reports whether the node is quorate, now and with every notification from the quorum provider. */
    public void watchQuorate(Consumer<Boolean> listener, Consumer<ClusterAccessException> ended)
            throws ClusterAccessException {
        client.watchQuorum(view -> listener.accept(view.quorate()), ended);
    }

    public int localNodeId() throws ClusterAccessException {
        return client.nodes().localId();
    }

    /** Returns a node's numeric addresses in link order. */
    public List<String> addresses(int nodeId) throws ClusterAccessException {
        return client.nodes().addresses(nodeId);
    }

    /** Returns all groups of the cluster, in the daemon's order. */
    public List<CpgGroupEntry> groups(boolean namesOnly) throws ClusterAccessException {
        return client.groups(namesOnly);
    }

    /**
     * Returns the daemon's identity without the product or the configuration file, which these sockets do not report.
     * It throws once a subscription has ended, because that has no other way to report its end.
     */
    @Override
    public DaemonInfo info() throws ClusterAccessException {
        ClusterAccessException end = trackingEnd;
        if (end != null) {
            throw end;
        }
        return new DaemonInfo("", client.serverPid(), localNodeId(), "", false);
    }

    @Override
    public QuorumStatus quorumStatus() throws ClusterAccessException {
        return status(client.quorum());
    }

    @Override
    public void quorumTrack(QuorumListener listener) throws ClusterAccessException {
        client.watchQuorum(view -> listener.onQuorum(status(view)), end -> trackingEnd = end);
    }

    private QuorumStatus status(QuorumMessages.QuorumV1 view) throws ClusterAccessException {
        boolean voting = map(CmapMap.ICMAP).text("quorum.provider", "").equals(VotequorumReader.PROVIDER);
        LibqbNodeReader nodes = nodes();
        List<QuorumStatus.Member> members = new ArrayList<>();
        for (int id : view.view()) {
            VotequorumInfo info = voting ? votes().ofMember(id) : null;
            members.add(new QuorumStatus.Member(
                    id,
                    info == null ? 0 : info.votes(),
                    nodes.name(id),
                    nodes.addresses(id),
                    info == null ? Set.of() : VotequorumReader.deviceFlags(info)));
        }
        members.sort((a, b) -> Integer.compareUnsigned(a.nodeId(), b.nodeId()));
        return new QuorumStatus(
                voting ? VotequorumReader.PROVIDER : null,
                nodes.localId(),
                view.ringId(),
                view.quorate(),
                members,
                voting ? VoteSummary.of(votes().ofMember(nodes.localId())) : null);
    }

    private LibqbNodeReader nodes() throws ClusterAccessException {
        return new LibqbNodeReader(client.nodes(), map(CmapMap.ICMAP));
    }

    private VotequorumReader votes() throws ClusterAccessException {
        return new VotequorumReader(client.votes());
    }

    @Override
    public LinkStatus linkStatus() throws ClusterAccessException {
        return nodes().links(map(CmapMap.STATS));
    }

    @Override
    public LinkStatus.Node nodeStatus(int nodeId) throws ClusterAccessException {
        for (LinkStatus.Node node : linkStatus().nodes()) {
            if (node.nodeId() == nodeId) {
                return node;
            }
        }
        throw new ClusterAccessException(StatusCode.NOT_EXIST, "there is no node " + Integer.toUnsignedString(nodeId));
    }

    @Override
    public @Nullable CmapValue cmapGet(CmapMap map, String key) throws ClusterAccessException {
        return map(map).get(key);
    }

    @Override
    public SortedMap<String, CmapValue> cmapList(CmapMap map, String prefix) throws ClusterAccessException {
        return map(map).entries(prefix);
    }

    @Override
    public void cmapSet(String key, CmapValue value) throws ClusterAccessException {
        map(CmapMap.ICMAP).set(key, value);
    }

    @Override
    public void cmapDelete(String key) throws ClusterAccessException {
        map(CmapMap.ICMAP).delete(key);
    }

    @Override
    public void shutdown(boolean force) throws ClusterAccessException {
        client.nodes().shutDown(force);
    }

    @Override
    public void reload() throws ClusterAccessException {
        client.nodes().reload();
    }

    @Override
    public void reopenLogs() throws ClusterAccessException {
        client.nodes().reopenLogs();
    }

    @Override
    public void kill(int nodeId, String reason) throws ClusterAccessException {
        client.nodes().kill(nodeId, reason);
    }

    @Override
    public void setExpectedVotes(int expectedVotes) throws ClusterAccessException {
        client.votes().setExpected(expectedVotes);
    }

    @Override
    public void setVotes(int nodeId, int votes) throws ClusterAccessException {
        client.votes().set(nodeId, votes);
    }

    @Override
    public void unregisterQuorumDevice() throws ClusterAccessException {
        votes().unregisterDevice(localNodeId());
    }

    @Override
    public String record() throws ClusterAccessException {
        throw new ClusterAccessException(
                StatusCode.NOT_SUPPORTED,
                "a recording needs Quorate's control socket: the daemon is corosync, or this user may not use the socket");
    }

    @Override
    public void close() {
        client.close();
    }
}
