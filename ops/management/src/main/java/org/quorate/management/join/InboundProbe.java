package org.quorate.management.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.LinkParameters;
import org.quorate.management.Given;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.peer.ApiJson;
import org.quorate.posix.net.InterfaceAddress;

/** Whether a member's datagrams reach the ring's port of a node that is not in the cluster yet: a small one, and one as large as the member sends. */
public final class InboundProbe {
    /** To where a member sends, and the word by which the datagrams are known. */
    public static final Signature PARAMETERS =
            Signature.NONE.withLinks().required("word", ValueFormat.NODE).required("member", ValueFormat.NODE);

    private static final int COPIES = 3;
    private static final int WAIT_MILLIS = 700;
    private static final int MAX_IP_PACKET = 65535;

    private InboundProbe() {}

    /** The member's end: its time, and for each link what it has sent, or why not. */
    public static JsonNode send(Given given) throws IOException {
        ClusterConfiguration cluster = ThisMachine.configuration(ThisMachine.COROSYNC_CONF);
        ObjectNode answer = ApiJson.object();
        for (LinkParameters link : cluster.knet().links()) {
            ObjectNode sent = answer.putObject("link" + link.link());
            String host = given.addresses().getOrDefault(link.link(), "");
            IpAddress own = cluster.localMember().address(link.link()).orElseThrow();
            try (DatagramSocket socket = new DatagramSocket(0, ThisMachine.inet(own))) {
                IpAddress target = ThisMachine.resolve(host)
                        .orElseThrow(() -> new Refusal("'" + host + "' resolves to no address there"));
                sent.put("to", target.toString()).put("mtu", mtu(own));
                byte[] full = Arrays.copyOf(given.text("word").getBytes(UTF_8), mtu(own) - headers(own));
                for (int copy = 0; copy < COPIES; copy++) {
                    socket.send(new DatagramPacket(
                            full, given.text("word").length(), ThisMachine.inet(target), link.port()));
                    socket.send(new DatagramPacket(full, full.length, ThisMachine.inet(target), link.port()));
                }
            } catch (IOException e) {
                sent.put("error", e.getMessage());
            }
        }
        return answer.put("time_ms", System.currentTimeMillis());
    }

    /** The joiner's end, after the member has answered. */
    static void judge(DatagramSocket socket, String word, JsonNode sent, String subject, CheckTable table)
            throws IOException {
        if (sent.has("error")) {
            table.fail(
                    subject,
                    "it cannot send: " + sent.path("error").asText(),
                    "check its /etc/hosts, routes and firewall");
            return;
        }
        int longest = longest(socket, word);
        if (longest == 0) {
            table.fail(
                    subject,
                    "nothing arrives at " + sent.path("to").asText() + " UDP port " + socket.getLocalPort(),
                    "allow that port in the firewalls (rules of an earlier cluster go by 'quorate firewall --remove' here); check the address and the cable");
        } else {
            boolean isWhole = longest > word.length();
            table.check(
                    isWhole,
                    subject,
                    sent.path("mtu")
                            + (isWhole ? " bytes arrive" : " bytes, its MTU, do not arrive; small datagrams do"),
                    "give all interfaces and switches of this link the same MTU");
        }
    }

    private static int longest(DatagramSocket socket, String word) throws IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        int longest = 0;
        while (longest <= word.length()) {
            DatagramPacket packet = receive(socket, end);
            if (packet == null) {
                break;
            }
            if (new String(packet.getData(), 0, word.length(), UTF_8).equals(word)) {
                longest = packet.getLength();
            }
        }
        return longest;
    }

    /** {@code null} when the time is over. */
    static @Nullable DatagramPacket receive(DatagramSocket socket, long endNanos) throws IOException {
        long millis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
        if (millis <= 0) {
            return null;
        }
        DatagramPacket packet = new DatagramPacket(new byte[MAX_IP_PACKET], MAX_IP_PACKET);
        socket.setSoTimeout((int) millis);
        try {
            socket.receive(packet);
            return packet;
        } catch (SocketTimeoutException over) {
            return null;
        }
    }

    static DatagramSocket bind(IpAddress address, int port) throws Refusal {
        try {
            return new DatagramSocket(port, ThisMachine.inet(address));
        } catch (SocketException e) {
            throw new Refusal("cannot use " + address + " UDP port " + port + ": " + e.getMessage()
                    + "; 'ss -lunp' shows who has it");
        }
    }

    static int mtu(IpAddress own) throws IOException {
        return Math.min(
                MAX_IP_PACKET,
                ThisMachine.interfaceWith(own)
                        .map(InterfaceAddress::mtuBytes)
                        .orElseThrow(() -> new Refusal("no interface has " + own)));
    }

    /** Bytes of IP and UDP. */
    static int headers(IpAddress address) {
        return address.isV6() ? 48 : 28;
    }
}
