package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;

/**
 * A network interface that has an address or could have the ring's.
 *
 * @param up switched on
 * @param addresses numeric, with the lengths of their prefixes
 * @param guests ports of virtual machines and containers, if it is a bridge
 * @param shaper {@code tbf}, {@code htb} or {@code netem} if such a queue is its root, else empty; gathered only while a link is bad
 */
public record Adapter(
        String name,
        boolean up,
        boolean carrier,
        int mtu,
        Map<String, Integer> addresses,
        boolean wireless,
        List<String> guests,
        String shaper) {}
