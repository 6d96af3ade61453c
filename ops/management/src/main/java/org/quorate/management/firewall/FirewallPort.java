package org.quorate.management.firewall;

import java.util.Locale;

/**
 * A UDP or TCP port.
 *
 * @param protocol {@code udp} or {@code tcp}
 */
public record FirewallPort(String protocol, int number) implements Comparable<FirewallPort> {

    public static FirewallPort udp(int number) {
        return new FirewallPort("udp", number);
    }

    public static FirewallPort tcp(int number) {
        return new FirewallPort("tcp", number);
    }

    /** Orders the UDP ports, which corosync uses, before the TCP ports. */
    @Override
    public int compareTo(FirewallPort other) {
        return protocol.equals(other.protocol)
                ? Integer.compare(number, other.number)
                : other.protocol.compareTo(protocol);
    }

    @Override
    public String toString() {
        return protocol.toUpperCase(Locale.ROOT) + " port " + number;
    }
}
