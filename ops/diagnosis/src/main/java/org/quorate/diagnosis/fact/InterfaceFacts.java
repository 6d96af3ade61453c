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
 */
public record InterfaceFacts(
        String name,
        boolean up,
        boolean carrier,
        int mtu,
        Map<String, Integer> addresses,
        boolean wireless,
        List<String> guests,
        String shaper) {}
