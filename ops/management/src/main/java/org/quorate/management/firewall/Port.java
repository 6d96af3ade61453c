package org.quorate.management.firewall;

import java.util.Locale;

/** @param protocol {@code udp} or {@code tcp} */
public record Port(String protocol, int number) implements Comparable<Port> {
    /** Joins, and the dashboard. */
    public static final Port API = tcp(8006);

    public static Port udp(int number) {
        return new Port("udp", number);
    }

    public static Port tcp(int number) {
        return new Port("tcp", number);
    }

    /** The ring's first. */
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
