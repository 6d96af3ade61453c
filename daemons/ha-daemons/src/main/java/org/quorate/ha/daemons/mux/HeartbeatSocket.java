package org.quorate.ha.daemons.mux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.crypto.Mac;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.LeaseCodec;
import org.quorate.ha.lease.Roster;
import org.quorate.host.ChannelRetry;
import org.quorate.host.Hmac;

/**
 * Sends and receives heartbeats for one configuration (spec 75 §19). A thread of its own authenticates what arrives, so that a flood
 * does not delay the feeding of the watchdog. Replies go to the configured addresses, and never to the source of a datagram.
 *
 * <p>A heartbeat leaves from the address and the port to which the peer sends its own. A firewall with connection tracking, such as that
 * of Proxmox VE, therefore takes the heartbeats of each side for replies to those of the other, and needs no rule for them.
 */
final class HeartbeatSocket implements AutoCloseable {
    private static final int MAX_DATAGRAM_BYTES = 2048;
    private static final int LOW_DELAY = 0x10;

    /** Adds and checks the receiver's id and an HMAC-SHA256. One thread uses an instance. */
    static final class Seal {
        private static final int BYTES = 32;

        private final Mac mac;

        Seal(String key) {
            mac = Hmac.withKey(key.getBytes(UTF_8));
        }

        byte[] close(int receiver, Heartbeat heartbeat) {
            byte[] payload = LeaseCodec.encode(heartbeat);
            ByteBuffer datagram = ByteBuffer.allocate(Integer.BYTES + payload.length + BYTES)
                    .putInt(receiver)
                    .put(payload);
            mac.update(datagram.array(), 0, datagram.position());
            return datagram.put(mac.doFinal()).array();
        }

        Optional<Heartbeat> open(int receiver, byte[] datagram, int length) {
            int end = length - BYTES;
            if (end <= Integer.BYTES || ByteBuffer.wrap(datagram).getInt() != receiver) {
                return Optional.empty();
            }
            mac.update(datagram, 0, end);
            return MessageDigest.isEqual(mac.doFinal(), Arrays.copyOfRange(datagram, end, length))
                    ? LeaseCodec.heartbeat(Arrays.copyOfRange(datagram, Integer.BYTES, end))
                    : Optional.empty();
        }
    }

    /** The two ends of one link to a peer. */
    private record Link(InetSocketAddress source, InetSocketAddress destination) {}

    private final GuardConfig config;
    private final Consumer<String> warnings;
    private final Map<Integer, List<Link>> peers = new HashMap<>();
    private final Map<Link, String> failures = new HashMap<>();
    /** Datagrams that wait for ARP fill a socket's buffer, so each link has a socket of its own. */
    private final Map<Link, DatagramChannel> senders = new HashMap<>();

    private final DatagramChannel channel;
    private final Selector selector;
    private final Seal outgoing;

    /**
     * Binds the port on all addresses.
     *
     * @param receiver is called on the socket's thread
     */
    HeartbeatSocket(GuardConfig config, Consumer<Heartbeat> receiver, Consumer<String> warnings) throws IOException {
        this.config = config;
        this.warnings = warnings;
        Map<Integer, List<InetSocketAddress>> addresses = new HashMap<>();
        config.roster().members().forEach(member -> addresses.put(member.id(), addressesOf(member)));
        List<InetSocketAddress> own = addresses.getOrDefault(config.self(), List.of());
        addresses.forEach((node, theirs) -> peers.put(
                node, theirs.stream().map(each -> linkTo(each, theirs, own)).toList()));
        outgoing = new Seal(config.key());
        selector = Selector.open();
        try {
            channel = bind(new InetSocketAddress(config.port()));
        } catch (IOException e) {
            selector.close();
            throw e;
        }
        Thread.ofPlatform().daemon().name("heartbeats").start(() -> receive(receiver));
    }

    /** Addresses are in the order of their links. If a host name has spoiled that order, the routing table chooses the source. */
    private static Link linkTo(
            InetSocketAddress destination, List<InetSocketAddress> theirs, List<InetSocketAddress> own) {
        List<InetSocketAddress> sources = ofSameFamily(own, destination);
        List<InetSocketAddress> destinations = ofSameFamily(theirs, destination);
        return new Link(
                sources.size() == destinations.size()
                        ? sources.get(destinations.indexOf(destination))
                        : new InetSocketAddress(destination.getPort()),
                destination);
    }

    private static List<InetSocketAddress> ofSameFamily(List<InetSocketAddress> addresses, InetSocketAddress example) {
        return addresses.stream()
                .filter(each ->
                        each.getAddress().getClass().equals(example.getAddress().getClass()))
                .toList();
    }

    /** The kernel delivers to any of the sockets that share the port, so all are read. Only the same user can add another. */
    private DatagramChannel bind(InetSocketAddress address) throws IOException {
        DatagramChannel opened = DatagramChannel.open();
        try {
            opened.setOption(StandardSocketOptions.SO_REUSEPORT, true)
                    .setOption(StandardSocketOptions.IP_TOS, LOW_DELAY)
                    .bind(address)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ);
        } catch (IOException | IllegalArgumentException e) {
            opened.close();
            throw e;
        }
        selector.wakeup();
        return opened;
    }

    private List<InetSocketAddress> addressesOf(Roster.Member member) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String address : member.addresses()) {
            try {
                addresses.add(new InetSocketAddress(InetAddress.ofLiteral(address), config.port()));
            } catch (IllegalArgumentException e) {
                warnings.accept(
                        "cannot use the address " + address + " of node " + member.name() + ": " + e.getMessage());
            }
        }
        return addresses;
    }

    /** Returns whether this socket also serves the other configuration. */
    boolean fits(GuardConfig other) {
        return config.self() == other.self()
                && config.port() == other.port()
                && config.key().equals(other.key())
                && config.roster().equals(other.roster());
    }

    /** Sends on all links, and never blocks. */
    void send(int node, Heartbeat heartbeat) {
        byte[] datagram = outgoing.close(node, heartbeat);
        for (Link link : peers.getOrDefault(node, List.of())) {
            try {
                if (senderFor(link).send(ByteBuffer.wrap(datagram), link.destination()) == 0) {
                    throw new IOException("the send buffer is full");
                }
                failures.remove(link);
            } catch (IOException | IllegalArgumentException e) {
                if (failures.put(link, e.toString()) == null) {
                    warnings.accept(
                            "cannot send heartbeats to " + link.destination().getHostString() + ": " + e.getMessage());
                }
            }
        }
    }

    private DatagramChannel senderFor(Link link) throws IOException {
        DatagramChannel sender = senders.get(link);
        if (sender == null) {
            sender = bind(link.source());
            senders.put(link, sender);
        }
        return sender;
    }

    private void receive(Consumer<Heartbeat> receiver) {
        Seal incoming = new Seal(config.key());
        ByteBuffer buffer = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);
        List<DatagramChannel> ready = new ArrayList<>();
        while (channel.isOpen()) {
            try {
                ready.clear();
                selector.select(key -> ready.add((DatagramChannel) key.channel()));
                for (DatagramChannel each : ready) {
                    if (ChannelRetry.whileOpen(
                            each,
                            () -> each.receive(buffer.clear()) != null,
                            e -> warnings.accept("cannot receive heartbeats; retrying: " + e))) {
                        incoming.open(config.self(), buffer.array(), buffer.position())
                                .ifPresent(receiver);
                    }
                }
            } catch (IOException | IllegalStateException e) {
                if (channel.isOpen()) {
                    warnings.accept("cannot receive heartbeats any more: " + e);
                    return;
                }
            }
        }
    }

    /** The port is free when this returns, because closing the selector releases the channel. */
    @Override
    public void close() throws IOException {
        channel.close();
        selector.close();
        for (DatagramChannel sender : senders.values()) {
            sender.close();
        }
    }
}
