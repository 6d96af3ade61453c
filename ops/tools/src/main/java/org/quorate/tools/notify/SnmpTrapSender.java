package org.quorate.tools.notify;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.posix.net.NameResolver;

/** Sends notifications as SNMP traps over UDP. */
public final class SnmpTrapSender {
    private static final Pattern DESTINATION = Pattern.compile("(?:udp6?:)?(\\[[^]]+]|[^:\\[]+)(?::(\\d{1,5}))?");
    private static final int TRAP_PORT = 162;
    private static final int MAX_PORT = 65535;

    private final String host;
    private final int port;
    private final String community;
    private int lastRequest;

    /**
     * Creates a sender.
     *
     * @throws IllegalArgumentException if the destination is invalid; the message is meant for the user
     */
    public SnmpTrapSender(String destination, String community) {
        boolean bareIpv6 = destination.contains(":") && IpAddress.parse(destination) != null;
        Matcher parts = DESTINATION.matcher(bareIpv6 ? '[' + destination + ']' : destination);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + destination + "' is not [udp:]HOST[:PORT]");
        }
        host = parts.group(1);
        port = parts.group(2) == null ? TRAP_PORT : Integer.parseInt(parts.group(2));
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "the port of '" + destination + "' is not in the range 1 to " + MAX_PORT);
        }
        this.community = community;
    }

    /** Sends a trap. The host name is resolved each time, because the name service may not be available yet at boot. */
    public void send(NotifydEvent notifydEvent) throws IOException {
        byte[] trap = SnmpTrap.encode(
                notifydEvent, community, ++lastRequest, Instant.now().getEpochSecond());
        if (trap != null) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.send(new DatagramPacket(
                        trap, trap.length, InetAddress.getAllByName(NameResolver.canonical(host))[0], port));
            }
        }
    }
}
