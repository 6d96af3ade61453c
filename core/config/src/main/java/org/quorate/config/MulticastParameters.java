package org.quorate.config;

import org.quorate.base.IpAddress;

/**
 * The settings with which the transport {@code udp} reaches all nodes with one datagram (spec 50 §5.4).
 *
 * @param group a multicast address, or 255.255.255.255 with {@code broadcast: yes}
 * @param ttl the maximum number of hops of a multicast, 0..255
 */
public record MulticastParameters(IpAddress group, int ttl, boolean broadcast) {}
