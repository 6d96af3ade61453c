package org.quorate.posix.net;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;

/**
 * An entry of a socket's error queue, which reports an error for a datagram sent earlier.
 *
 * @param errno see {@link org.quorate.posix.Errno}
 * @param origin the source of the report
 * @param type the ICMP type, 0 to 255, if {@code origin} is ICMP
 * @param code the ICMP code, 0 to 255
 * @param info for EMSGSIZE the maximum size of an IP packet in bytes (ee_info), otherwise 0
 * @param destination the destination of the datagram, with port 0 for a local IPv4 error; {@code null} if the kernel
 *     does not report it
 * @param offender the host that answered with ICMP; {@code null} for a local error
 */
public record SocketError(
        int errno,
        Origin origin,
        int type,
        int code,
        int info,
        @Nullable UdpAddress destination,
        @Nullable IpAddress offender) {
    /** The source of an error. */
    public enum Origin {
        /** This machine detected the error before sending. */
        LOCAL,
        ICMP,
        ICMP6,
        /** The entry is something that this program did not request, such as a timestamp. */
        OTHER
    }
}
