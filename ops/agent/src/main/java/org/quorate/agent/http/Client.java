package org.quorate.agent.http;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.function.Predicate;

/**
 * The sender of a request, as far as limits are concerned. Addresses that one machine can choose freely count as one client: those of the
 * loopback network, and those of an IPv6 /64, unless they belong to nodes.
 */
public record Client(String name, Kind kind) {
    /** Each kind has limits of its own, so one kind cannot lock another out. */
    public enum Kind {
        LOOPBACK,
        NODE,
        STRANGER
    }

    private static final int IPV6_NETWORK_BYTES = 8;

    public static Client of(InetAddress address, Predicate<InetAddress> isNode) {
        if (address.isLoopbackAddress()) {
            return new Client("loopback", Kind.LOOPBACK);
        }
        byte[] bytes = address.getAddress();
        return isNode.test(address)
                ? new Client(HexFormat.of().formatHex(bytes), Kind.NODE)
                : new Client(
                        HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_NETWORK_BYTES)), Kind.STRANGER);
    }
}
