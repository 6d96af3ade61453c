package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.net.PingSocket;

/**
 * Measures the paths to other nodes with ICMP pings. It takes half a second and sends about 80 packets on each path.
 */
final class PingProbe {
    private static final int ROUNDS = 50;
    private static final int ROUND_MS = 8;
    private static final int PATIENCE_MS = 300;
    /** The packet sizes that are tried in addition to the interface's MTU. */
    private static final List<Integer> SIZES = List.of(9000, 1500, 1492, 1450, 1420, 1400, 1300, 1280, 576);

    /** With fewer rounds, a size that was never sent would look like one that does not pass. */
    private static final int MIN_ROUNDS = SIZES.size() + 1;

    private static final int TRIES_OF_A_SIZE = 3;
    private static final int MAX_PACKET_BYTES = 65_000;

    /** One ping. The size is 0 for a small ping. */
    private record Request(NetworkPath way, int size) {}

    private final List<NetworkPath> ways;
    private final Map<IpAddress, PingSocket> sockets = new HashMap<>();
    private final List<Request> requests = new ArrayList<>();
    private final Map<Integer, Long> roundTrips = new HashMap<>();

    private PingProbe(List<NetworkPath> ways) {
        this.ways = ways;
    }

    static List<PingResult> read(List<NetworkPath> ways, ProbeDeadline probeDeadline)
            throws IOException, InterruptedException {
        PingProbe source = new PingProbe(ways);
        try {
            source.open();
            source.exchange(probeDeadline);
        } finally {
            source.sockets.values().forEach(PingSocket::close);
        }
        return ways.stream().map(source::echo).toList();
    }

    private void open() throws IOException {
        long mark = ThreadLocalRandom.current().nextLong();
        for (NetworkPath networkPath : ways) {
            try {
                if (!sockets.containsKey(networkPath.from())) {
                    sockets.put(networkPath.from(), PingSocket.open(networkPath.from(), mark));
                }
            } catch (PosixException e) {
                throw e.errno() == Errno.EPERM ? new IOException("sending pings requires root", e) : e;
            }
        }
    }

    private void exchange(ProbeDeadline probeDeadline) throws IOException, InterruptedException {
        ProbeDeadline sending = probeDeadline.less(PATIENCE_MS + 100);
        for (int round = 0; round < ROUNDS && !ways.isEmpty(); round++) {
            if (sending.isOver()) {
                if (round < MIN_ROUNDS) {
                    throw sending.exceeded();
                }
                break;
            }
            for (NetworkPath networkPath : ways) {
                send(networkPath, 0);
                List<Integer> sizes = sizes(networkPath);
                if (round < TRIES_OF_A_SIZE * sizes.size()) {
                    send(networkPath, sizes.get(round % sizes.size()));
                }
            }
            receive();
        }
        ProbeDeadline waiting = ProbeDeadline.of(Duration.ofMillis(PATIENCE_MS));
        boolean isLastReading = false;
        while (roundTrips.size() < requests.size() && !isLastReading) {
            // A reply that arrived while this thread had no CPU is not lost.
            isLastReading = waiting.isOver();
            receive();
        }
    }

    private static List<Integer> sizes(NetworkPath networkPath) {
        int largest = Math.min(networkPath.mtu(), MAX_PACKET_BYTES);
        return Stream.concat(Stream.of(largest), SIZES.stream().filter(size -> size < largest))
                .toList();
    }

    /** Sends a ping. A ping that the kernel refuses counts as lost. */
    private void send(NetworkPath networkPath, int size) {
        int _ = Objects.requireNonNull(sockets.get(networkPath.from())).send(networkPath.to(), requests.size(), size);
        requests.add(new Request(networkPath, size));
    }

    private void receive() throws InterruptedException {
        Thread.sleep(ROUND_MS);
        for (PingSocket socket : sockets.values()) {
            for (PingSocket.Reply reply = socket.receive(); reply != null; reply = socket.receive()) {
                roundTrips.putIfAbsent(reply.number(), reply.roundTripMicros());
            }
        }
    }

    private PingResult echo(NetworkPath networkPath) {
        List<Long> times = new ArrayList<>();
        int sent = 0;
        int passing = 0;
        for (int number = 0; number < requests.size(); number++) {
            Request request = requests.get(number);
            Long time = roundTrips.get(number);
            if (!request.way().equals(networkPath)) {
                continue;
            }
            sent += request.size() == 0 ? 1 : 0;
            if (time != null && request.size() == 0) {
                times.add(time);
            } else if (time != null) {
                passing = Math.max(passing, request.size());
            }
        }
        Collections.sort(times);
        int count = times.size();
        return new PingResult(
                networkPath.node(),
                networkPath.link(),
                sent,
                count,
                count == 0 ? 0 : times.get(count / 2),
                count == 0 ? 0 : times.get(3 * count / 4) - times.get(count / 4),
                sizes(networkPath).getFirst(),
                passing);
    }
}
