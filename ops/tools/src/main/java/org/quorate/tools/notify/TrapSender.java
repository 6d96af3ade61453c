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

/** Sends notices to whoever collects SNMP traps, by UDP. */
public final class TrapSender {
    private static final Pattern DESTINATION = Pattern.compile("(?:udp6?:)?(\\[[^]]+]|[^:\\[]+)(?::(\\d{1,5}))?");
    private static final int TRAP_PORT = 162;
    private static final int MAX_PORT = 65535;

    private final String host;
    private final int port;
    private final String community;
    private int lastRequest;

    /** @throws IllegalArgumentException if the destination is none; the message is for the user */
    public TrapSender(String destination, String community) {
        boolean bareIpv6 = destination.contains(":") && IpAddress.parse(destination) != null;
        Matcher parts = DESTINATION.matcher(bareIpv6 ? '[' + destination + ']' : destination);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + destination + "' is not [udp:]HOST[:PORT]");
        }
        host = parts.group(1);
        port = parts.group(2) == null ? TRAP_PORT : Integer.parseInt(parts.group(2));
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("the port of '" + destination + "' is not 1 to " + MAX_PORT);
        }
        this.community = community;
    }

    /** The name is looked up each time: the name service may not be there yet when the machine starts. */
    public void send(Notice notice) throws IOException {
        byte[] trap =
                SnmpTrap.encode(notice, community, ++lastRequest, Instant.now().getEpochSecond());
        if (trap != null) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.send(new DatagramPacket(
                        trap, trap.length, InetAddress.getAllByName(NameResolver.canonical(host))[0], port));
            }
        }
    }
}
