package org.quorate.config;

import org.quorate.base.IpAddress;

/**
 * How the transport {@code udp} reaches all nodes with one datagram (spec 50 §5.4).
 *
 * @param group a multicast address, or 255.255.255.255 with {@code broadcast: yes}
 * @param ttl hops a multicast may take, 0..255
 */
public record MulticastParameters(IpAddress group, int ttl, boolean broadcast) {}
