package org.quorate.cli.playground;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * UDP ports of a playground's nodes, link L on the first one plus L. They are away from corosync's own from 5405 on, for the machine's
 * cluster may have a loopback address, too, and want them later; and each playground has others, whoever made it.
 */
final class LinkPorts {
    static final int FIRST = 25_405;
    /** Below 32768, where the kernel gives ports to whoever asks for any. */
    static final int CHOICES = 900;

    private LinkPorts() {}

    /**
     * The first port of a free row for all nodes.
     *
     * @param begin which of the {@link #CHOICES} is looked at first; two that look at the same time should differ
     */
    static int choose(List<LocalNode> nodes, int links, int begin) throws IOException {
        String last = "";
        for (int i = 0; i < CHOICES; i++) {
            int first = FIRST + (begin + i) % CHOICES * Playground.MAX_LINKS;
            String taken = taken(nodes, links, first);
            if (taken == null) {
                return first;
            }
            last = taken;
        }
        throw new IOException("no free UDP ports for its links from " + FIRST + " on: " + last + " is in use, too");
    }

    /** An address with its port that somebody else uses, or {@code null}. */
    static @Nullable String taken(List<LocalNode> nodes, int links, int first) throws IOException {
        for (LocalNode node : nodes) {
            for (int link = 0; link < links; link++) {
                InetAddress address = InetAddress.ofLiteral(node.address(link));
                try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(address, first + link))) {
                    // it is free
                } catch (BindException used) {
                    requireLocal(address);
                    return node.address(link) + ':' + (first + link);
                }
            }
        }
        return null;
    }

    /** Java has one exception for a port that is taken and for an address that the machine lacks. */
    private static void requireLocal(InetAddress address) throws IOException {
        try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress(address, 0))) {
            // it was the port
        } catch (BindException none) {
            throw new IOException(
                    address.getHostAddress()
                            + " is no address of this machine; 'ip link set lo up' starts the loopback interface",
                    none);
        }
    }
}
