package org.quorate.system.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.LeaseCodec;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.posix.process.RawClock;

/** Plays the guards of the nodes 2 and 3, which grant node 1 its lease. They have no services, and share one address. */
final class PeerGuards implements Guard.Host {
    private static final String KEY = "the key of this test";
    private static final String GUARD_ADDRESS = "192.0.2.1";
    private static final String OWN_ADDRESS = "192.0.2.2";
    private static final int MAC_BYTES = 32;
    private static final int FAILOVER_SECONDS = 20;

    private final RawClock clock = new RawClock();
    private final DatagramSocket socket = new DatagramSocket(ClusterOptions.DEFAULT_PORT);
    private final Mac mac = Mac.getInstance("HmacSHA256");
    private volatile boolean isCutOff;

    private PeerGuards() throws IOException, GeneralSecurityException {
        mac.init(new SecretKeySpec(KEY.getBytes(UTF_8), mac.getAlgorithm()));
    }

    static PeerGuards start() throws IOException, GeneralSecurityException {
        PeerGuards peers = new PeerGuards();
        Thread.ofPlatform().daemon().start(peers::serve);
        return peers;
    }

    /** Returns the configuration of a node. */
    static GuardConfig configOf(int node) {
        Roster roster = new Roster(
                List.of(
                        new Roster.Member(1, "one", 1, List.of(GUARD_ADDRESS)),
                        new Roster.Member(2, "two", 1, List.of(OWN_ADDRESS)),
                        new Roster.Member(3, "three", 1, List.of(OWN_ADDRESS))),
                0,
                0);
        return new GuardConfig(node, roster, FAILOVER_SECONDS, ClusterOptions.DEFAULT_PORT, KEY, true);
    }

    /** Drops all heartbeats until {@link #reconnect}. */
    void cutOff() {
        isCutOff = true;
    }

    void reconnect() {
        isCutOff = false;
    }

    private Guard guardOf(int node) {
        Guard guard = new Guard(this, WatchdogTimeouts.NONE, node, clock.millis());
        guard.handle(new GuardRequest.Configure(configOf(node), false), clock.millis());
        return guard;
    }

    private void serve() {
        Map<Integer, Guard> guards = Map.of(2, guardOf(2), 3, guardOf(3));
        byte[] buffer = new byte[2048];
        try (socket) {
            while (true) {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                if (isCutOff) {
                    continue;
                }
                int end = packet.getLength() - MAC_BYTES;
                mac.update(buffer, 0, end);
                if (!MessageDigest.isEqual(mac.doFinal(), Arrays.copyOfRange(buffer, end, packet.getLength()))) {
                    throw new IOException("a heartbeat has a wrong HMAC");
                }
                Heartbeat heartbeat = LeaseCodec.heartbeat(Arrays.copyOfRange(buffer, Integer.BYTES, end))
                        .orElseThrow();
                Guard receiver = Objects.requireNonNull(
                        guards.get(ByteBuffer.wrap(buffer).getInt()));
                receiver.receive(heartbeat, clock.millis());
                receiver.tick(clock.millis());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        if (node != 1 || isCutOff) {
            return;
        }
        byte[] payload = LeaseCodec.encode(heartbeat);
        ByteBuffer datagram = ByteBuffer.allocate(Integer.BYTES + payload.length + MAC_BYTES)
                .putInt(node)
                .put(payload);
        mac.update(datagram.array(), 0, datagram.position());
        byte[] bytes = datagram.put(mac.doFinal()).array();
        try {
            socket.send(new DatagramPacket(
                    bytes, bytes.length, InetAddress.ofLiteral(GUARD_ADDRESS), ClusterOptions.DEFAULT_PORT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void contain(List<GuardedService> services) {
        throw new IllegalStateException("a peer has no services to contain");
    }

    @Override
    public void kill(List<GuardedService> services) {
        throw new IllegalStateException("a peer has no services to kill");
    }

    @Override
    public void resume(List<GuardedService> services) {
        throw new IllegalStateException("a peer has no services to resume");
    }

    @Override
    public void report(Guard.Event event, String text) {
        System.out.println("peer: " + text);
    }
}
