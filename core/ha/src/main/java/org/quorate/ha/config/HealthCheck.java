package org.quorate.ha.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.HaException;

/** A test that a running service must pass, which is the value of the property {@code check}. */
public sealed interface HealthCheck {
    /** Passes if the shell command exits with 0. */
    record Command(String line) implements HealthCheck {}

    /** Passes if the QEMU guest agent of a VM answers. */
    record GuestAgent() implements HealthCheck {
        public static final String WORD = "agent";
    }

    /** Passes if a connection is accepted. */
    record Tcp(String host, int port) implements HealthCheck {
        private static final Pattern SYNTAX =
                Pattern.compile("tcp:(?:(?:\\[([0-9A-Fa-f:.]+)]|([A-Za-z0-9.-]+)):)?([0-9]{1,5})");
    }

    /** Passes if a GET request gets a status from 200 to 399. */
    record Http(String url) implements HealthCheck {
        private static final Pattern SYNTAX =
                Pattern.compile("https?://(?:\\[[0-9A-Fa-f:.]++]|[A-Za-z0-9.-]++)(?::([0-9]{1,5}))?"
                        + "(?:[/?](?:[\\w.~!$&'()*+,;=:@/?-]|%\\p{XDigit}{2})*+)?");
    }

    /**
     * Reads the property.
     *
     * @throws HaException if it has none of the forms
     */
    static HealthCheck parse(String value) {
        if (value.startsWith("exec:") && !value.substring("exec:".length()).isBlank()) {
            return new Command(value.substring("exec:".length()));
        }
        if (value.equals(GuestAgent.WORD)) {
            return new GuestAgent();
        }
        Matcher tcp = Tcp.SYNTAX.matcher(value);
        if (tcp.matches()) {
            String host = tcp.group(1) != null ? tcp.group(1) : tcp.group(2) != null ? tcp.group(2) : "localhost";
            return new Tcp(host, requirePort(Integer.parseInt(tcp.group(3))));
        }
        Matcher http = Http.SYNTAX.matcher(value);
        if (http.matches()) {
            requirePort(http.group(1) == null ? 80 : Integer.parseInt(http.group(1)));
            return new Http(value);
        }
        throw new HaException(
                "'" + value + "' is not a check; use tcp:PORT, tcp:HOST:PORT, http://HOST/PATH, exec:COMMAND or agent");
    }

    private static int requirePort(int port) {
        if (port < 1 || port > 65_535) {
            throw new HaException("the port must be from 1 to 65535, not " + port);
        }
        return port;
    }
}
