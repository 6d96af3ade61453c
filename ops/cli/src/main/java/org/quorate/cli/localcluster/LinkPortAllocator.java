package org.quorate.cli.localcluster;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the UDP ports of a local cluster. Link L uses the first port plus L. The ports are far from corosync's
 * defaults (5405 and up), because the machine's own cluster may also use a loopback address and need those later. Each
 * local cluster gets different ports, regardless of who created it.
 */
final class LinkPortAllocator {
    static final int FIRST = 25_405;
    /** The number of port ranges. All of them are below 32768, where the kernel's ephemeral ports begin. */
    static final int CHOICES = 900;

    private LinkPortAllocator() {}

    /**
     * Returns the first port of a range that is free for all nodes.
     *
     * @param begin which of the {@link #CHOICES} to try first; concurrent callers should pass different values
     */
    static int choose(List<LocalClusterDaemon> nodes, int links, int begin) throws IOException {
        String last = "";
        for (int i = 0; i < CHOICES; i++) {
            int first = FIRST + (begin + i) % CHOICES * LocalClusterDirectory.MAX_LINKS;
            String taken = taken(nodes, links, first);
            if (taken == null) {
                return first;
            }
            last = taken;
        }
        throw new IOException(
                "no free UDP ports for the links from " + FIRST + " upwards; " + last + " is also in use");
    }

    /** Returns an address and port that another program is using, or {@code null} if all are free. */
    static @Nullable String taken(List<LocalClusterDaemon> nodes, int links, int first) throws IOException {
        for (LocalClusterDaemon node : nodes) {
            for (int link = 0; link < links; link++) {
                InetAddress address = InetAddress.ofLiteral(node.address(link));
                try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(address, first + link))) {
                    // The port is free.
                } catch (BindException used) {
                    requireLocal(address);
                    return node.address(link) + ':' + (first + link);
                }
            }
        }
        return null;
    }

    /**
     * Fails if the machine does not have the address. Java throws the same exception for that as for a port that is in
     * use.
     */
    private static void requireLocal(InetAddress address) throws IOException {
        try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(address, 0))) {
            // The address exists, so the port was the problem.
        } catch (BindException none) {
            throw new IOException(
                    address.getHostAddress()
                            + " is not an address of this machine; 'ip link set lo up' starts the loopback interface",
                    none);
        }
    }
}
