package org.quorate.client.oneshot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.request.CfgRequests;
import org.quorate.client.request.CmapRequests;
import org.quorate.client.request.QuorumRequests;
import org.quorate.client.request.VotequorumRequests;
import org.quorate.config.cmap.Cmap;
import org.quorate.ipc.libqb.LibqbSocketDirectory;
import org.quorate.ipc.message.CmapMessages;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.HandleRequest;
import org.quorate.ipc.message.HandleResponse;
import org.quorate.ipc.message.QuorumMessages;

/**
 * The client of a command-line tool. It connects to each service when that is first needed, and only to a daemon of root or this user. Each
 * subscription has a connection and a thread of its own; nothing else starts a thread.
 *
 * @param <E> the exception of all failures, as {@link ClientExceptionFactory#create} describes them
 */
public final class OneShotClient<E extends Exception> implements AutoCloseable {
    private static final int GROUP_NAMES = 1;
    private static final int ALL_GROUPS = 3;

    private final @Nullable String directory;
    private final Duration timeout;
    private final ClientExceptionFactory<E> clientExceptionFactory;
    private final Map<CorosyncService, OneShotSession<E>> services = new HashMap<>();
    private final Map<CmapRequests.MapKind, CmapRequests<E>> maps = new HashMap<>();
    private final List<OneShotSession<E>> calling = new ArrayList<>();
    private final List<OneShotSession<E>> listening = new ArrayList<>();

    /**
     * Creates a client without connecting.
     *
     * @param directory the daemon's {@code --client-sockets}, or {@code null} for the daemon that C programs on this
     *     machine connect to
     * @param timeout the timeout for connecting and for each call
     */
    public OneShotClient(@Nullable Path directory, Duration timeout, ClientExceptionFactory<E> factory) {
        this.directory = directory == null ? LibqbSocketDirectory.directory() : directory.toString();
        this.timeout = timeout;
        this.clientExceptionFactory = factory;
    }

    /**
     * Returns false if it is certain that no daemon is running. This is much faster than a connection attempt, which
     * has to link native functions.
     */
    public static boolean mayBeServed() {
        try {
            return LibqbSocketDirectory.directory() != null
                    || Files.readString(Path.of("/proc/net/unix"), StandardCharsets.ISO_8859_1)
                            .contains(" @cmap");
        } catch (IOException hidden) {
            return true;
        }
    }

    private OneShotSession<E> open(CorosyncService service, List<OneShotSession<E>> owner) throws E {
        OneShotSession<E> session = new OneShotSession<>(service, directory, timeout, clientExceptionFactory);
        owner.add(session);
        return session;
    }

    private synchronized OneShotSession<E> session(CorosyncService service) throws E {
        OneShotSession<E> session = services.get(service);
        if (session == null) {
            session = open(service, calling);
            services.put(service, session);
        }
        return session;
    }

    /** Returns the process ID of the daemon, or 0 if the kernel has not reported it. */
    public long serverPid() throws E {
        return session(CorosyncService.CFG).serverPid();
    }

    public CfgRequests<E> nodes() throws E {
        return new CfgRequests<>(session(CorosyncService.CFG));
    }

    public VotequorumRequests<E> votes() throws E {
        return new VotequorumRequests<>(session(CorosyncService.VOTEQUORUM));
    }

    public synchronized CmapRequests<E> map(CmapRequests.MapKind mapKind) throws E {
        CmapRequests<E> map = maps.get(mapKind);
        if (map == null) {
            map = selected(open(CorosyncService.CMAP, calling), mapKind);
            maps.put(mapKind, map);
        }
        return map;
    }

    private CmapRequests<E> selected(OneShotSession<E> session, CmapRequests.MapKind mapKind) throws E {
        CmapRequests<E> map = new CmapRequests<>(session);
        if (mapKind != CmapRequests.MapKind.CONFIGURATION) {
            map.select(mapKind);
        }
        return map;
    }

    /**
     * Returns a map on a new connection. The connection's thread reports changes to the keys that are tracked through
     * this map, and finally the reason why the connection ended.
     */
    public CmapRequests<E> watchMap(CmapRequests.MapKind mapKind, Cmap.Tracker tracker, Consumer<E> ended) throws E {
        OneShotSession<E> session = open(CorosyncService.CMAP, listening);
        CmapRequests<E> map = selected(session, mapKind);
        session.listen(
                CmapMessages.NOTIFY_EVENT, CmapMessages.Notify::decode, change -> map.dispatch(change, tracker), ended);
        return map;
    }

    /** Returns the current membership and whether it is quorate. */
    public QuorumMessages.QuorumV1 quorum() throws E {
        OneShotSession<E> session = session(CorosyncService.QUORUM);
        new QuorumRequests<>(session).track(QuorumRequests.CURRENT);
        return session.event(QuorumMessages.QUORUM_V1, QuorumMessages.QuorumV1::decode);
    }

    /**
     * Reports the current quorum state and every later notification from the quorum provider, and finally the reason
     * why the connection ended.
     */
    public void watchQuorum(OneShotEventListener<QuorumMessages.QuorumV1, E> listener, Consumer<E> ended) throws E {
        OneShotSession<E> session = open(CorosyncService.QUORUM, listening);
        new QuorumRequests<>(session).track(QuorumRequests.CHANGES);
        session.listen(QuorumMessages.QUORUM_V1, QuorumMessages.QuorumV1::decode, listener, ended);
    }

    /** Returns all groups of the cluster, in the daemon's order. */
    public List<CpgGroupEntry> groups(boolean namesOnly) throws E {
        String what = "listing the groups";
        OneShotSession<E> cpg = session(CorosyncService.CPG);
        long handle = cpg.call(
                        what,
                        new CpgMessages.IterationInitialize(namesOnly ? GROUP_NAMES : ALL_GROUPS, new byte[0]),
                        HandleResponse::decode)
                .handle();
        List<CpgGroupEntry> entries = new ArrayList<>();
        while (true) {
            CpgMessages.IterationNextResponse next = cpg.callUnless(
                            StatusCode.NO_SECTIONS,
                            what,
                            new HandleRequest(CpgMessages.ITERATION_NEXT, handle),
                            CpgMessages.IterationNextResponse::decode)
                    .orElse(null);
            if (next == null) {
                cpg.call(what, new HandleRequest(CpgMessages.ITERATION_FINALIZE, handle));
                return entries;
            }
            byte[] name = next.group();
            if (name == null) {
                throw clientExceptionFactory.create(StatusCode.MESSAGE_ERROR, "the name of a group is too long", null);
            }
            entries.add(new CpgGroupEntry(
                    SurrogateEscape.decode(name),
                    next.pid(),
                    next.nodeId(),
                    namesOnly ? List.of() : nodes().addresses(next.nodeId())));
        }
    }

    @Override
    public void close() {
        // The subscriptions are closed first, because their threads use the other sessions.
        listening.forEach(OneShotSession::close);
        synchronized (this) {
            calling.forEach(OneShotSession::close);
        }
    }
}
