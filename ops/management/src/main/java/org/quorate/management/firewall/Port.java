package org.quorate.management.firewall;

import java.util.Locale;

/**
 * A UDP or TCP port.
 *
 * @param protocol {@code udp} or {@code tcp}
 */
public record Port(String protocol, int number) implements Comparable<Port> {
    /** The port of the API, which serves joins and the dashboard. */
    public static final Port API = tcp(8006);

    public static Port udp(int number) {
        return new Port("udp", number);
    }

    public static Port tcp(int number) {
        return new Port("tcp", number);
    }

    /** Orders the UDP ports, which corosync uses, before the TCP ports. */
    @Override
    public int compareTo(Port other) {
        return protocol.equals(other.protocol)
                ? Integer.compare(number, other.number)
                : other.protocol.compareTo(protocol);
    }

    @Override
    public String toString() {
        return protocol.toUpperCase(Locale.ROOT) + " port " + number;
    }
}
