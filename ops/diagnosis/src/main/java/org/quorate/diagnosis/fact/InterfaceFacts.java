package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;

/**
 * A network interface that has a link's address or could be given one.
 *
 * @param up whether it is administratively up
 * @param addresses its numeric addresses, each with its prefix length
 * @param guests the ports of VMs and containers, if it is a bridge
 * @param shaper {@code tbf}, {@code htb} or {@code netem} if that is its root qdisc, otherwise empty; collected only
 *     while a link is faulty
 * @param stuckQueue what shows that it has packets to send and sends none, otherwise empty; collected only while a link
 *     is down
 */
public record InterfaceFacts(
        String name,
        boolean up,
        boolean carrier,
        int mtu,
        Map<String, Integer> addresses,
        boolean wireless,
        List<String> guests,
        String shaper,
        String stuckQueue) {
    /** Describes an interface whose queue is not known to be stuck. */
    public InterfaceFacts(
            String name,
            boolean up,
            boolean carrier,
            int mtu,
            Map<String, Integer> addresses,
            boolean wireless,
            List<String> guests,
            String shaper) {
        this(name, up, carrier, mtu, addresses, wireless, guests, shaper, "");
    }

    public InterfaceFacts withStuckQueue(String evidence) {
        return new InterfaceFacts(name, up, carrier, mtu, addresses, wireless, guests, shaper, evidence);
    }
}
