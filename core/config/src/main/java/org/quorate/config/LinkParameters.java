package org.quorate.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one link (ring) of the cluster, which are the same for all members (spec 10 §12.1).
 *
 * @param link the link number, 0..7
 * @param port the UDP port on every node
 * @param priority 0..255; in passive mode the link with the higher value is used
 * @param pingIntervalMs the effective ping interval, derived from the token timeout unless it is configured
 * @param pingTimeoutMs the effective ping timeout, derived in the same way
 * @param pingPrecision the number of samples in the running latency average
 * @param pongCount the link comes up after this many pongs plus one
 * @param sctp whether {@code knet_transport: sctp} is set
 * @param multicast the multicast settings with the transport {@code udp}, otherwise {@code null}
 * @param earlierPorts the port, by node id, that is used with nodes that were on the link before {@code port} changed;
 *     a working link keeps its port until a restart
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
    /** The maximum number of links of a host. They are numbered 0..7. */
    public static final int MAX_LINKS = 8;

    public LinkParameters {
        earlierPorts = Map.copyOf(earlierPorts);
    }

    /** Returns the UDP port that this node and the given node use with each other. */
    public int portWith(int nodeId) {
        return earlierPorts.getOrDefault(nodeId, port);
    }

    /** Returns a copy with a different multicast group and the port on which the nodes listen to that group. */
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

    /** Returns a copy with different {@link #earlierPorts}. */
    public LinkParameters withEarlierPorts(Map<Integer, Integer> ports) {
        return new LinkParameters(
                link, port, priority, pingIntervalMs, pingTimeoutMs, pingPrecision, pongCount, sctp, multicast, ports);
    }
}
