package org.quorate.management.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.NetworkAccess;
import org.quorate.posix.net.InterfaceAddress;

/**
 * Tests whether a member's datagrams reach the corosync port of a node that has not joined yet. The member sends a
 * small datagram and one of the size of its MTU.
 */
public final class InboundLinkProbe {
    /**
     * The parameters of a probe: the addresses to send to, the member that sends, and the nonce ({@code word}) that
     * identifies the datagrams.
     */
    public static final ParameterSchema PARAMETERS = ParameterSchema.NONE
            .withLinks()
            .required("word", ParameterFormat.NODE)
            .required("member", ParameterFormat.NODE);

    private static final int COPIES = 3;
    private static final int WAIT_MILLIS = 700;
    static final int MAX_IP_PACKET = 65535;

    private final ManagedHost managedHost;

    public InboundLinkProbe(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /**
     * Sends the probes, on the member. Returns the member's clock time and, for each link, what it sent or why it could
     * not send.
     */
    public JsonNode send(ValidatedParameters parameters) throws IOException {
        ClusterConfiguration cluster = managedHost.configuration(StandardPaths.COROSYNC_CONF);
        ObjectNode answer = ApiJson.object();
        for (LinkParameters link : cluster.knet().links()) {
            ObjectNode sent = answer.putObject("link" + link.link());
            String host = parameters.addresses().getOrDefault(link.link(), "");
            IpAddress own = cluster.localMember().address(link.link()).orElseThrow();
            try (NetworkAccess.UdpSocket socket = managedHost.network().bind(own, 0)) {
                IpAddress target = managedHost
                        .resolve(host)
                        .orElseThrow(() ->
                                new OperationException("'" + host + "' does not resolve to an address on that node"));
                sent.put("to", target.toString()).put("mtu", mtu(own));
                byte[] full = Arrays.copyOf(parameters.text("word").getBytes(UTF_8), mtu(own) - headers(own));
                for (int copy = 0; copy < COPIES; copy++) {
                    socket.send(Arrays.copyOf(full, parameters.text("word").length()), target, link.port());
                    socket.send(full, target, link.port());
                }
            } catch (IOException e) {
                sent.put("error", e.getMessage());
            }
        }
        return answer.put("time_ms", managedHost.time().millis());
    }

    /** Evaluates the probes of one link, on the joining node, after the member has answered. */
    void judge(NetworkAccess.UdpSocket socket, String word, JsonNode sent, String subject, JoinCheckReport table)
            throws IOException {
        if (sent.has("error")) {
            table.fail(
                    subject,
                    "that node cannot send: " + sent.path("error").asText(),
                    "check its /etc/hosts, routes and firewall");
            return;
        }
        int longest = longest(socket, word);
        if (longest == 0) {
            table.fail(
                    subject,
                    "nothing arrives at " + sent.path("to").asText() + " UDP port " + socket.port(),
                    "open that port in the firewalls ('quorate firewall --remove' on this node removes the rules"
                            + " of a previous cluster); check the address and the cable");
        } else {
            boolean isWhole = longest > word.length();
            table.check(
                    isWhole,
                    subject,
                    sent.path("mtu")
                            + (isWhole
                                    ? " bytes arrive"
                                    : " bytes (that node's MTU) do not arrive, but small datagrams do"),
                    "give all interfaces and switches of this link the same MTU");
        }
    }

    private int longest(NetworkAccess.UdpSocket socket, String word) throws IOException {
        long end = managedHost.time().nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        int longest = 0;
        while (longest <= word.length()) {
            byte[] packet =
                    socket.receive(Duration.ofNanos(end - managedHost.time().nanoTime()));
            if (packet == null) {
                break;
            }
            if (new String(Arrays.copyOf(packet, word.length()), UTF_8).equals(word)) {
                longest = packet.length;
            }
        }
        return longest;
    }

    NetworkAccess.UdpSocket bind(IpAddress address, int port) throws OperationException {
        try {
            return managedHost.network().bind(address, port);
        } catch (IOException e) {
            throw new OperationException("cannot use " + address + " UDP port " + port + ": " + e.getMessage()
                    + "; 'ss -lunp' shows which process uses it");
        }
    }

    int mtu(IpAddress own) throws IOException {
        return Math.min(
                MAX_IP_PACKET,
                managedHost
                        .interfaceWith(own)
                        .map(InterfaceAddress::mtuBytes)
                        .orElseThrow(() -> new OperationException("no interface has the address " + own)));
    }

    /** Returns the size of the IP and UDP headers, in bytes. */
    static int headers(IpAddress address) {
        return address.isV6() ? 48 : 28;
    }
}
