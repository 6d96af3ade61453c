package org.quorate.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.base.RandomSource;
import org.quorate.config.LinkParameters;

/**
 * The datagram network between simulated nodes. It has one set of {@link PathFaults} for each direction and link, and
 * one MTU for each link. Nodes are identified by their position in the cluster, 0..n-1.
 */
final class SimulatedNetwork {
    /** The size of the IPv4 and UDP headers in bytes, which count against the MTU. */
    private static final int IP_UDP_OVERHEAD = 28;

    private static final int MOST_CAPTURED = 50_000;

    /** The minimum buffer size of a datagram in flight. Buffers are reused, and joins and tokens fit into this size. */
    private static final int SHORTEST_BUFFER = 512;

    private final int size;
    private final SimulationEventQueue events;
    private final RandomSource random;
    private final Receiver receiver;
    private final PathFaults[] paths;
    private final int[] burstLeft;
    private final int[] mtu = new int[LinkParameters.MAX_LINKS];
    private final ArrayDeque<InFlightDatagram> freeFlights = new ArrayDeque<>();

    private boolean isChecksummed;
    private final List<Captured> captured = new ArrayList<>();
    private long captureBeginNanos;
    private long captureEndNanos = -1;
    private int inFlight;
    private long sent;

    private record Captured(long afterNanos, int from, int to, int link, byte[] bytes) {}

    /** Receives the datagrams that arrive. */
    interface Receiver {
        void onArrival(int from, int to, int link, byte[] buffer, int length);
    }

    SimulatedNetwork(int size, SimulationEventQueue events, RandomSource random, Receiver receiver) {
        this.size = size;
        this.events = events;
        this.random = random;
        this.receiver = receiver;
        this.paths = new PathFaults[size * size * LinkParameters.MAX_LINKS];
        this.burstLeft = new int[paths.length];
        Arrays.fill(paths, PathFaults.NONE);
        Arrays.fill(mtu, 1500);
    }

    PathFaults path(int from, int to, int link) {
        return paths[index(from, to, link)];
    }

    void setPath(int from, int to, int link, PathFaults faults) {
        paths[index(from, to, link)] = faults;
    }

    /**
     * Sets whether the UDP checksum, which detects every flipped bit, drops corrupt datagrams. Otherwise they arrive
     * corrupted.
     */
    void setChecksummed(boolean checksummed) {
        isChecksummed = checksummed;
    }

    void setMtu(int link, int bytes) {
        mtu[link] = bytes;
    }

    int mtu(int link) {
        return mtu[link];
    }

    /** Captures what is sent from now until the end time, up to {@link #MOST_CAPTURED} datagrams. */
    void capture(long nowNanos, long endNanos) {
        captured.clear();
        captureBeginNanos = nowNanos;
        captureEndNanos = endNanos;
    }

    /**
     * Delivers the captured datagrams again, with the same offsets from now as they had from the start of the capture.
     */
    void replay(long nowNanos) {
        for (Captured datagram : captured) {
            InFlightDatagram flight =
                    flight(datagram.from, datagram.to, datagram.link, datagram.bytes, 0, datagram.bytes.length);
            takeOff(nowNanos + datagram.afterNanos, flight);
        }
    }

    /** Returns the number of datagrams in flight. */
    int inFlight() {
        return inFlight;
    }

    /** Returns the number of datagrams handed to the network so far. */
    long sent() {
        return sent;
    }

    private int index(int from, int to, int link) {
        return (from * size + to) * LinkParameters.MAX_LINKS + link;
    }

    /**
     * Sends a datagram.
     *
     * @return whether the datagram fits the MTU; if not, nothing is sent, as in a kernel with path MTU probing
     */
    boolean send(long nowNanos, int from, int to, int link, byte[] buffer, int offset, int length) {
        if (length + IP_UDP_OVERHEAD > mtu[link]) {
            return false;
        }
        sent++;
        if (nowNanos < captureEndNanos && captured.size() < MOST_CAPTURED) {
            captured.add(new Captured(
                    nowNanos - captureBeginNanos, from, to, link, Arrays.copyOfRange(buffer, offset, offset + length)));
        }
        int path = index(from, to, link);
        PathFaults faults = paths[path];
        if (faults.cut()
                || (isChecksummed && isHit(faults.corruption()))
                || isHit(faults.loss())
                || isInBurst(path, faults)) {
            return true;
        }
        launch(nowNanos, faults, from, to, link, buffer, offset, length);
        if (isHit(faults.duplication())) {
            launch(nowNanos, faults, from, to, link, buffer, offset, length);
        }
        return true;
    }

    /** Returns the arrival time of an ICMP error that is sent now, or nothing if it is lost. */
    OptionalLong sendError(long nowNanos, int from, int to, int link) {
        PathFaults faults = path(from, to, link);
        return faults.cut() || isHit(faults.loss())
                ? OptionalLong.empty()
                : OptionalLong.of(nowNanos + faults.delayNanos());
    }

    private boolean isInBurst(int path, PathFaults faults) {
        if (faults.bursts() == 0) {
            burstLeft[path] = 0;
            return false;
        }
        if (burstLeft[path] == 0 && isHit(faults.bursts())) {
            burstLeft[path] = 1 + random.nextInt(faults.burstDatagrams());
        }
        if (burstLeft[path] == 0) {
            return false;
        }
        burstLeft[path]--;
        return true;
    }

    private void launch(
            long nowNanos, PathFaults faults, int from, int to, int link, byte[] buffer, int offset, int length) {
        InFlightDatagram flight = flight(from, to, link, buffer, offset, length);
        if (isHit(faults.corruption()) && !isChecksummed) {
            int bit = random.nextInt(length * Byte.SIZE);
            flight.bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
        }
        long jitter =
                faults.jitterNanos() == 0 ? 0 : Long.remainderUnsigned(random.nextLong(), faults.jitterNanos() + 1);
        long late = isHit(faults.reordering()) ? faults.reorderNanos() : 0;
        takeOff(nowNanos + faults.delayNanos() + jitter + late, flight);
    }

    private InFlightDatagram flight(int from, int to, int link, byte[] buffer, int offset, int length) {
        InFlightDatagram flight = freeFlights.isEmpty() ? new InFlightDatagram() : freeFlights.removeLast();
        flight.from = from;
        flight.to = to;
        flight.link = link;
        flight.length = length;
        if (flight.bytes.length < length) {
            flight.bytes = new byte[Math.max(length, SHORTEST_BUFFER)];
        }
        System.arraycopy(buffer, offset, flight.bytes, 0, length);
        return flight;
    }

    private void takeOff(long landsAtNanos, InFlightDatagram flight) {
        inFlight++;
        events.schedule(landsAtNanos, flight);
    }

    private boolean isHit(double probability) {
        return probability > 0 && (random.nextLong() >>> 11) * 0x1.0p-53 < probability;
    }

    private final class InFlightDatagram extends SimulationEventQueue.Event {
        private int from;
        private int to;
        private int link;
        private int length;
        private byte[] bytes = new byte[0];

        @Override
        void run() {
            inFlight--;
            receiver.onArrival(from, to, link, bytes, length);
            freeFlights.addLast(this);
        }
    }
}
