package org.quorate.runtime.net;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.knet.SendError;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.net.CappedSocketBuffer;
import org.quorate.posix.net.DatagramHandler;
import org.quorate.posix.net.SocketErrorQueue;
import org.quorate.posix.net.UdpAddress;
import org.quorate.posix.net.UdpReceiveBatch;

/** Manages the sockets of all links of this node. It is confined to the node's thread. */
public final class LinkSockets implements AutoCloseable {
    /** The number of datagram batches that one receive call can return. */
    private static final int RECEIVE_SLOTS = 64;

    /**
     * The limit on flush rounds. An error can make the node send again, which can fail again, so the rest is left for
     * the next wake-up.
     */
    private static final int MAX_FLUSH_ROUNDS = 3;

    /** The interval at which binding is retried if an address does not exist yet or a port is in use. */
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final Epoll epoll;
    private final Log log;
    private final LinkSocketListener events;
    private LinkSocket[] sockets = {};
    private final UdpReceiveBatch receiveBatch = new UdpReceiveBatch(RECEIVE_SLOTS);
    private final SocketErrorQueue errorQueue = new SocketErrorQueue();
    private final LinkErrorQueue errors = new LinkErrorQueue();
    /** The ids in ascending order. */
    private int[] blockedHosts = {};

    private int socketsEver;

    private final DatagramHandler onDatagram = this::deliver;
    private int receivingLink;

    /** The bindings for which a socket could not be opened. Each failure is logged once. */
    private final Set<Binding> closedPlaces = new HashSet<>();
    /**
     * The interfaces on which open sockets depend, by this node's address. If such an interface is recreated, its
     * sockets no longer receive anything.
     */
    private final Map<IpAddress, LinkInterface> devices = new HashMap<>();

    private @Nullable ClusterConfiguration current;

    private long nextTryNanos;
    private Runnable afterRetry = () -> {};

    public LinkSockets(Epoll epoll, Log log, LinkSocketListener events) {
        this.epoll = epoll;
        this.log = log;
        this.events = events;
    }

    /**
     * The local binding of a link's socket.
     *
     * @param device the interface index of a multicast group, otherwise 0
     */
    private record Binding(int link, UdpAddress local, int device) {}

    /** The settings of the socket at one binding. */
    private record SocketSettings(LinkParameters link, LinkInterface device, PeerAddresses peers) {}

    /**
     * Opens, keeps and closes sockets to match the configuration. A link has one socket for each port on which it has
     * peers, or one on its own port while it has none.
     */
    public void open(ClusterConfiguration configuration) {
        Map<Binding, SocketSettings> places = places(configuration);
        closedPlaces.retainAll(places.keySet());
        List<LinkSocket> next = new ArrayList<>();
        for (LinkSocket socket : sockets) {
            SocketSettings socketSettings =
                    places.remove(new Binding(socket.link(), socket.local(), socket.groupDevice()));
            if (socketSettings == null) {
                socket.close();
            } else {
                socket.setPeers(socketSettings.peers);
                next.add(socket);
            }
        }
        places.forEach((binding, socketSettings) -> {
            LinkSocket opened = openSocket(binding, configuration, socketSettings);
            if (opened != null) {
                next.add(opened);
            }
        });
        sockets = next.toArray(LinkSocket[]::new);
        current = configuration;
    }

    /** Reopens the sockets that could not be opened or have lost their interface, if a retry is due. */
    public void retry(long nowNanos) {
        ClusterConfiguration configuration = current;
        if (configuration != null && nowNanos >= nextTryNanos) {
            nextTryNanos = nowNanos + RETRY_NANOS;
            if (!closedPlaces.isEmpty() || hasNewInterface()) {
                int before = socketsEver;
                open(configuration);
                if (socketsEver != before) {
                    afterRetry.run();
                }
            }
        }
    }

    /**
     * Sets the action that runs when {@link #retry} has opened a socket, which changes the results of {@link #route}.
     */
    public void afterRetry(Runnable action) {
        afterRetry = action;
    }

    /**
     * Returns whether an interface has been recreated. An interface that is missing does not count until it reappears.
     */
    private boolean hasNewInterface() {
        for (Map.Entry<IpAddress, LinkInterface> used : devices.entrySet()) {
            int index = deviceOf(used.getKey()).index();
            if (index != 0 && index != used.getValue().index()) {
                return true;
            }
        }
        return false;
    }

    private Map<Binding, SocketSettings> places(ClusterConfiguration configuration) {
        Map<Binding, SocketSettings> places = new LinkedHashMap<>();
        int localNodeId = configuration.localNodeId();
        devices.clear();
        for (LinkParameters link : configuration.knet().links()) {
            IpAddress address = configuration.localMember().address(link.link()).orElse(null);
            if (address == null) {
                continue;
            }
            LinkInterface device = deviceOf(address);
            boolean hasGroup = link.multicast() != null;
            if (hasGroup || LinkInterface.needsScope(address)) {
                devices.put(address, device);
            }
            Set<Integer> ports = configuration.members().stream()
                    .filter(member -> member.nodeId() != localNodeId
                            && member.address(link.link()).isPresent())
                    .map(member -> link.portWith(member.nodeId()))
                    .collect(Collectors.toCollection(TreeSet::new));
            for (int port : ports.isEmpty() ? Set.of(link.port()) : ports) {
                PeerAddresses peers = new PeerAddresses(configuration.members(), localNodeId, link, port, device);
                places.put(
                        new Binding(
                                link.link(),
                                new UdpAddress(device.scoped(address), port),
                                hasGroup ? device.index() : 0),
                        new SocketSettings(link, device, peers));
            }
        }
        return places;
    }

    private LinkInterface deviceOf(IpAddress local) {
        try {
            return LinkInterface.of(local);
        } catch (PosixException e) {
            log.log(
                    LogSubsystem.KNET,
                    Level.WARNING,
                    "udp: Unable to list this machine's addresses: %s",
                    e.errnoText());
            return LinkInterface.NONE;
        }
    }

    private @Nullable LinkSocket openSocket(
            Binding binding, ClusterConfiguration configuration, SocketSettings socketSettings) {
        int link = binding.link;
        try {
            LinkSocketSet opened = LinkSocketSet.open(
                    binding.local, socketSettings.device, configuration.transport(), socketSettings.link);
            if (configuration.ipDscp() != 0) {
                opened.setDscp(configuration.ipDscp());
            }
            if (closedPlaces.remove(binding)) {
                log.log(
                        LogSubsystem.KNET,
                        Level.NOTICE,
                        "udp: The socket of link %d at %s is open now",
                        link,
                        binding.local);
            }
            for (CappedSocketBuffer capped : opened.sender().cappedBuffers()) {
                log.log(
                        LogSubsystem.KNET,
                        Level.WARNING,
                        "transport: Failed to set socket buffer via option %d to value %d: capped at %d",
                        capped.option(),
                        capped.wantedBytes(),
                        capped.actualBytes());
            }
            InterfaceBackoff backoff = new InterfaceBackoff(link, socketSettings.device.name(), log);
            return new LinkSocket(
                    link, ++socketsEver, opened, socketSettings.peers, epoll, errorQueue, errors, backoff);
        } catch (PosixException e) {
            if (closedPlaces.add(binding)) {
                log.log(
                        LogSubsystem.KNET,
                        Level.ERROR,
                        "udp: Unable to open the socket of link %d at %s: %s. The link stays down until that succeeds;"
                                + " check the address and whether another process uses the port",
                        link,
                        binding.local,
                        e.errnoText());
            }
            return null;
        }
    }

    public void send(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize)
            throws PosixException {
        if (blockedHosts.length > 0 && Arrays.binarySearch(blockedHosts, hostId) >= 0) {
            return;
        }
        boolean open = false;
        for (LinkSocket socket : sockets) {
            if (socket.link() == link) {
                open = true;
                if (socket.send(hostId, buffer, offset, length, segmentSize)) {
                    return;
                }
            }
        }
        // It is not an error if the host has just been removed by a reload.
        if (!open) {
            errors.sendFailed(link, hostId, SendError.NO_SOCKET, 0, 1);
        }
    }

    /** The two ends of a link to one host. */
    public record Route(UdpAddress local, UdpAddress peer) {}

    /** Returns the route that {@link #send} would use, or {@code null} if the link has no open socket for this host. */
    public @Nullable Route route(int link, int hostId) {
        for (LinkSocket socket : sockets) {
            UdpAddress peer = socket.link() == link ? socket.addressOf(hostId) : null;
            if (peer != null) {
                return new Route(socket.local(), peer);
            }
        }
        return null;
    }

    /** Sends all queued datagrams and reports the failures to the node, repeating until there are no new failures. */
    public void flush() throws PosixException {
        for (int round = 0; round < MAX_FLUSH_ROUNDS; round++) {
            for (LinkSocket socket : sockets) {
                socket.flush();
            }
            if (!errors.deliver(events)) {
                return;
            }
        }
    }

    /** Ends the pauses that are over, so that the next {@link #flush} tries those sockets again. */
    public void advanceTo(long nowNanos) {
        for (LinkSocket socket : sockets) {
            socket.backoff().advanceTo(nowNanos);
        }
    }

    /** Returns when the next pause of a socket ends, or {@link Long#MAX_VALUE} if none is paused. */
    public long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (LinkSocket socket : sockets) {
            deadline = Math.min(deadline, socket.backoff().resumeNanos());
        }
        return deadline;
    }

    /** Returns whether any datagrams are still waiting for the kernel to accept them. */
    public boolean isSending() {
        for (LinkSocket socket : sockets) {
            if (socket.isSending()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Handles an epoll event by delivering the received datagrams.
     *
     * @param slot the data of the event
     */
    public void onReady(int slot, int conditions) throws PosixException {
        for (LinkSocket socket : sockets) {
            if (socket.slot() == slot) {
                receivingLink = socket.link();
                socket.onReady(conditions, receiveBatch, onDatagram);
                return;
            }
        }
    }

    private void deliver(IpAddress source, int port, byte[] buffer, int offset, int length) {
        if (!isBlocked(receivingLink, source)) {
            events.onDatagram(receivingLink, source, port, buffer, offset, length);
        }
    }

    /** Drops the datagrams from and to exactly these hosts, to simulate a partition in tests. */
    public void block(int[] hostIds) {
        blockedHosts = Arrays.stream(hostIds).sorted().toArray();
    }

    private boolean isBlocked(int link, IpAddress source) {
        if (blockedHosts.length > 0) {
            for (LinkSocket socket : sockets) {
                if (socket.link() == link && Arrays.binarySearch(blockedHosts, socket.hostAt(source)) >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public void close() {
        for (LinkSocket socket : sockets) {
            socket.close();
        }
        sockets = new LinkSocket[0];
        receiveBatch.close();
        errorQueue.close();
    }
}
