package org.quorate.qdevice.server;

import org.quorate.config.key.DeviceKeys;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.wire.TlsMode;

/**
 * The command line of a server (spec 80 §10.3).
 *
 * @param address to listen on; {@code *} for all
 * @param maxClients 0 if the operator has set no limit
 */
public record ServerSettings(
        String address, int port, TlsMode tls, boolean requiresCertificate, int maxClients, AdvancedSettings advanced) {
    public static final int PORT = DeviceKeys.DEFAULT_PORT;

    /** The defaults, but for TLS. */
    public static ServerSettings of(TlsMode tls) {
        return new ServerSettings("*", PORT, tls, true, 0, AdvancedSettings.ofServer());
    }

    boolean allowsHeartbeat(long millis) {
        return millis >= advanced.number("heartbeat_interval_min")
                && millis <= advanced.number("heartbeat_interval_max");
    }

    /** After which a silent client is given up (spec 80 §4.3). */
    long silenceMillis(long heartbeatMillis) {
        return (long) (heartbeatMillis * Double.parseDouble(advanced.text("dpd_interval_coefficient")));
    }
}
