package org.quorate.config.reading;

import java.util.Map;
import java.util.TreeMap;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.config.Member;
import org.quorate.config.Transport;

/**
 * What a reload leaves as it is: with knet a link between two nodes that both stay keeps its port, as with the original. With udpu all
 * go to the new port at once, with udp all stay in their group and on its port, and so must a node among the original's.
 */
final class WorkingLinks {
    private WorkingLinks() {}

    /**
     * The link as this node can use it until it is started again.
     *
     * @param next the link as the new file has it
     * @param nodes of the new file
     */
    static LinkParameters of(LinkParameters next, Iterable<TotemReading.Node> nodes, ClusterConfiguration running) {
        if (running.transport() == Transport.UDP) {
            for (LinkParameters link : running.knet().links()) {
                if (link.link() == next.link()) {
                    return next.withGroup(link.port(), link.multicast());
                }
            }
        }
        return next.withEarlierPorts(earlierPorts(next, nodes, running));
    }

    /**
     * Ports, by node id, that differ from the new one of the link.
     *
     * @param next the link as the new file has it
     * @param nodes of the new file
     */
    private static Map<Integer, Integer> earlierPorts(
            LinkParameters next, Iterable<TotemReading.Node> nodes, ClusterConfiguration running) {
        Map<Integer, Integer> ports = new TreeMap<>();
        if (running.transport() != Transport.KNET) {
            return ports;
        }
        for (LinkParameters link : running.knet().links()) {
            if (link.link() == next.link()
                    && running.localMember().address(link.link()).isPresent()) {
                for (TotemReading.Node node : nodes) {
                    int port = link.portWith(node.nodeId());
                    if (port != next.port() && isOnLink(running, node.nodeId(), link.link())) {
                        ports.put(node.nodeId(), port);
                    }
                }
            }
        }
        return ports;
    }

    private static boolean isOnLink(ClusterConfiguration running, int nodeId, int link) {
        for (Member member : running.members()) {
            if (member.nodeId() == nodeId) {
                return nodeId != running.localNodeId() && member.address(link).isPresent();
            }
        }
        return false;
    }
}
