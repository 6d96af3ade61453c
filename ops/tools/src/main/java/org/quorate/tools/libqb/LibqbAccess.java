package org.quorate.tools.libqb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.CpgConnection;
import org.quorate.daemon.control.CpgListener;
import org.quorate.daemon.control.DaemonInfo;
import org.quorate.daemon.control.LinkStatus;
import org.quorate.daemon.control.QuorumStatus;
import org.quorate.ipc.libqb.SocketFiles;
import org.quorate.ipc.message.CfgMessages;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.PlainRequest;
import org.quorate.ipc.message.QuorumMessages;
import org.quorate.services.framework.TrackFlags;
import org.quorate.services.quorum.QuorumListener;
import org.quorate.services.report.VoteSummary;
import org.quorate.services.votequorum.VotequorumInfo;

/**
 * {@link ClusterAccess} by the sockets of corosync's libraries: to corosync itself, and to our daemon for the users of the section {@code
 * uidgid}. A service is connected to when it is first needed.
 */
public final class LibqbAccess implements ClusterAccess {
    private static final int QUORUM_MODEL = 1;
    private static final int GROUP_NAMES = 1;
    private static final int ALL_GROUPS = 3;
    private static final int SHUTDOWN_ASKING = 0;
    private static final int SHUTDOWN_REGARDLESS = 1;

    private final @Nullable String directory;
    private final Duration budget;
    private final Map<String, ServiceChannel> channels = new HashMap<>();
    private final Map<CmapMap, RemoteMap> maps = new HashMap<>();
    private final List<ServiceChannel> listening = new ArrayList<>();
    private volatile @Nullable ClusterAccessException trackingEnd;

    /** Finds the daemon when it is wanted. */
    @FunctionalInterface
    public interface Connector {
        LibqbAccess connect(Duration budget) throws ClusterAccessException;
    }

    private LibqbAccess(@Nullable String directory, Duration budget) {
        this.directory = directory;
        this.budget = budget;
    }

    /** To the daemon that the machine's C programs find. */
    public static LibqbAccess connect(Duration budget) throws ClusterAccessException {
        return new LibqbAccess(SocketFiles.directory(), budget).connected();
    }

    /** To the daemon with these {@code --client-sockets}. */
    public static LibqbAccess connect(Path directory, Duration budget) throws ClusterAccessException {
        return new LibqbAccess(directory.toString(), budget).connected();
    }

    /** False if the machine surely has no such daemon; much quicker than a try, for which native calls have to be linked. */
    public static boolean mayBeServed() {
        try {
            return SocketFiles.directory() != null
                    || Files.readString(Path.of("/proc/net/unix"), StandardCharsets.ISO_8859_1)
                            .contains(" @cmap");
        } catch (IOException hidden) {
            return true;
        }
    }

    private LibqbAccess connected() throws ClusterAccessException {
        RemoteMap _ = map(CmapMap.ICMAP);
        return this;
    }

    private ServiceChannel channel(String service) throws ClusterAccessException {
        return channel(service, service);
    }

    private synchronized ServiceChannel channel(String service, String purpose) throws ClusterAccessException {
        ServiceChannel channel = channels.get(purpose);
        if (channel == null) {
            channel = ServiceChannel.open(service, directory, budget);
            channels.put(purpose, channel);
        }
        return channel;
    }

    private ServiceChannel forEvents(String service) throws ClusterAccessException {
        ServiceChannel channel = ServiceChannel.open(service, directory, budget);
        listening.add(channel);
        return channel;
    }

    public synchronized RemoteMap map(CmapMap which) throws ClusterAccessException {
        RemoteMap map = maps.get(which);
        if (map == null) {
            map = new RemoteMap(channel("cmap", which.name()), which);
            maps.put(which, map);
        }
        return map;
    }

    /** The map over a new connection, whose thread tells of the keys that are tracked with it, and of its end. */
    public RemoteMap watch(CmapMap which, Cmap.Tracker tracker, Consumer<ClusterAccessException> ended)
            throws ClusterAccessException {
        RemoteMap map = new RemoteMap(forEvents("cmap"), which);
        map.listen(tracker, ended);
        return map;
    }

    /** Tells whether the node is quorate, now and with every report of the provider. */
    public void watchQuorate(Consumer<Boolean> listener, Consumer<ClusterAccessException> ended)
            throws ClusterAccessException {
        tracking(forEvents("quorum"), TrackFlags.CHANGES)
                .listen(
                        QuorumMessages.QUORUM_V1,
                        QuorumMessages.QuorumV1::decode,
                        view -> listener.accept(view.quorate()),
                        ended);
    }

    public int localNodeId() throws ClusterAccessException {
        return RemoteNodes.localId(channel("cfg"));
    }

    /** Numeric, in the order of the links. */
    public List<String> addresses(int nodeId) throws ClusterAccessException {
        return RemoteNodes.addresses(channel("cfg"), nodeId);
    }

    /** All groups of the cluster, in the daemon's order. */
    public List<GroupEntry> groups(boolean namesOnly) throws ClusterAccessException {
        ServiceChannel cpg = channel("cpg");
        long handle = cpg.call(
                        new CpgMessages.IterationInitialize(namesOnly ? GROUP_NAMES : ALL_GROUPS, new byte[0]),
                        CpgMessages.IterationInitializeResponse::decode)
                .handle();
        List<GroupEntry> entries = new ArrayList<>();
        while (true) {
            CpgMessages.IterationNextResponse next = cpg.callUnless(
                    StatusCode.NO_SECTIONS,
                    new CpgMessages.HandleRequest(CpgMessages.ITERATION_NEXT, handle),
                    CpgMessages.IterationNextResponse::decode);
            if (next == null) {
                cpg.call(new CpgMessages.HandleRequest(CpgMessages.ITERATION_FINALIZE, handle));
                return entries;
            }
            byte[] name = next.group();
            if (name == null) {
                throw new ClusterAccessException(StatusCode.MESSAGE_ERROR, "the name of a group is too long");
            }
            entries.add(new GroupEntry(
                    SurrogateEscape.decode(name),
                    next.pid(),
                    next.nodeId(),
                    namesOnly ? List.of() : addresses(next.nodeId())));
        }
    }

    /** These sockets tell neither product nor file. Fails once a tracking has ended, which has no other way to say so. */
    @Override
    public DaemonInfo info() throws ClusterAccessException {
        ClusterAccessException end = trackingEnd;
        if (end != null) {
            throw end;
        }
        return new DaemonInfo("", channel("cfg").serverPid(), localNodeId(), "", false);
    }

    @Override
    public QuorumStatus quorumStatus() throws ClusterAccessException {
        return status(tracking(channel("quorum"), TrackFlags.CURRENT)
                .event(QuorumMessages.QUORUM_V1, QuorumMessages.QuorumV1::decode));
    }

    @Override
    public void quorumTrack(QuorumListener listener) throws ClusterAccessException {
        tracking(forEvents("quorum"), TrackFlags.CHANGES)
                .listen(
                        QuorumMessages.QUORUM_V1,
                        QuorumMessages.QuorumV1::decode,
                        view -> listener.onQuorum(status(view)),
                        end -> trackingEnd = end);
    }

    private static ServiceChannel tracking(ServiceChannel quorum, int flags) throws ClusterAccessException {
        quorum.call(new QuorumMessages.NumberRequest(QuorumMessages.MODEL_GET_TYPE, QUORUM_MODEL));
        quorum.call(new QuorumMessages.NumberRequest(QuorumMessages.TRACK_START, flags));
        return quorum;
    }

    private QuorumStatus status(QuorumMessages.QuorumV1 view) throws ClusterAccessException {
        boolean voting = map(CmapMap.ICMAP).text("quorum.provider", "").equals(RemoteVotes.PROVIDER);
        RemoteNodes nodes = nodes();
        List<QuorumStatus.Member> members = new ArrayList<>();
        for (int id : view.view()) {
            VotequorumInfo info = voting ? votes().ofMember(id) : null;
            members.add(new QuorumStatus.Member(
                    id,
                    info == null ? 0 : info.votes(),
                    nodes.name(id),
                    nodes.addresses(id),
                    info == null ? Set.of() : RemoteVotes.deviceFlags(info)));
        }
        members.sort((a, b) -> Integer.compareUnsigned(a.nodeId(), b.nodeId()));
        return new QuorumStatus(
                voting ? RemoteVotes.PROVIDER : null,
                nodes.localId(),
                view.ringId(),
                view.quorate(),
                members,
                voting ? VoteSummary.of(votes().ofMember(nodes.localId())) : null);
    }

    private RemoteNodes nodes() throws ClusterAccessException {
        return new RemoteNodes(channel("cfg"), map(CmapMap.ICMAP));
    }

    private RemoteVotes votes() throws ClusterAccessException {
        return new RemoteVotes(channel("votequorum"));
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
    public void cmapTrack(String key, boolean prefix, Cmap.Tracker tracker) throws ClusterAccessException {
        watch(CmapMap.ICMAP, tracker, end -> trackingEnd = end).track(key, prefix, Cmap.Event.values());
    }

    @Override
    public void shutdown(boolean force) throws ClusterAccessException {
        channel("cfg")
                .call(new CfgMessages.NumberRequest(
                        CfgMessages.TRY_SHUTDOWN, force ? SHUTDOWN_REGARDLESS : SHUTDOWN_ASKING));
    }

    @Override
    public void reload() throws ClusterAccessException {
        channel("cfg").call(new PlainRequest(CfgMessages.RELOAD));
    }

    @Override
    public void reopenLogs() throws ClusterAccessException {
        channel("cfg").call(new PlainRequest(CfgMessages.REOPEN_LOG_FILES));
    }

    @Override
    public void kill(int nodeId, String reason) throws ClusterAccessException {
        channel("cfg").call(new CfgMessages.KillNode(nodeId, reason));
    }

    @Override
    public void setExpectedVotes(int expectedVotes) throws ClusterAccessException {
        votes().expect(expectedVotes);
    }

    @Override
    public void setVotes(int nodeId, int votes) throws ClusterAccessException {
        votes().set(nodeId, votes);
    }

    @Override
    public void unregisterQuorumDevice() throws ClusterAccessException {
        votes().unregisterDevice(localNodeId());
    }

    @Override
    public String record() throws ClusterAccessException {
        throw onlyByControlSocket("a recording");
    }

    @Override
    public void blockPeers(int[] nodeIds) throws ClusterAccessException {
        throw onlyByControlSocket("a simulated fault");
    }

    /** Refused: by these sockets groups are joined with the module {@code client}. */
    @Override
    public CpgConnection joinGroup(byte[] group, int pid, CpgListener listener) throws ClusterAccessException {
        throw onlyByControlSocket("a tool that joins a group");
    }

    private static ClusterAccessException onlyByControlSocket(String what) {
        return new ClusterAccessException(
                StatusCode.NOT_SUPPORTED,
                what + " needs Quorate's control socket: the daemon is corosync, or this user may not use the socket");
    }

    @Override
    public void close() {
        // first, for their threads use the others
        listening.forEach(ServiceChannel::close);
        synchronized (this) {
            channels.values().forEach(ServiceChannel::close);
        }
    }
}
