package org.quorate.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One link (ring) of the cluster, the same for all members (spec 10 §12.1).
 *
 * @param link 0..7
 * @param port UDP port on every node
 * @param priority 0..255, higher wins in passive mode
 * @param pingIntervalMs effective, derived from the token timeout unless configured
 * @param pingTimeoutMs effective, likewise
 * @param pingPrecision samples of the running latency average
 * @param pongCount link up after this many pongs and one more
 * @param sctp {@code knet_transport: sctp}
 * @param multicast with the transport {@code udp}, else {@code null}
 * @param earlierPorts by node id, the port to and from nodes that were on the link before {@code port} changed: a working link stays
 *     where it is until a restart
 */
public record LinkParameters(
        int link,
        int port,
        int priority,
        int pingIntervalMs,
        int pingTimeoutMs,
        int pingPrecision,
        int pongCount,
        boolean sctp,
        @Nullable MulticastParameters multicast,
        Map<Integer, Integer> earlierPorts) {
    /** Links a host may have: numbers 0..7. */
    public static final int MAX_LINKS = 8;

    public LinkParameters {
        earlierPorts = Map.copyOf(earlierPorts);
    }

    /** A link on one port, of a transport that sends to one node at a time. */
    public LinkParameters(
            int link,
            int port,
            int priority,
            int pingIntervalMs,
            int pingTimeoutMs,
            int pingPrecision,
            int pongCount,
            boolean sctp) {
        this(link, port, priority, pingIntervalMs, pingTimeoutMs, pingPrecision, pongCount, sctp, null, Map.of());
    }

    /** The UDP port on which this node and the given one talk. */
    public int portWith(int nodeId) {
        return earlierPorts.getOrDefault(nodeId, port);
    }

    /** With another multicast group, to which nodes listen on this port. */
    public LinkParameters withGroup(int groupPort, @Nullable MulticastParameters group) {
        return new LinkParameters(
                link,
                groupPort,
                priority,
                pingIntervalMs,
                pingTimeoutMs,
                pingPrecision,
                pongCount,
                sctp,
                group,
                earlierPorts);
    }

    /** With other {@link #earlierPorts}. */
    public LinkParameters withEarlierPorts(Map<Integer, Integer> ports) {
        return new LinkParameters(
                link, port, priority, pingIntervalMs, pingTimeoutMs, pingPrecision, pongCount, sctp, multicast, ports);
    }
}
