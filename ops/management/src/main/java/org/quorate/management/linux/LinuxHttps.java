package org.quorate.management.linux;

import java.io.IOException;
import org.quorate.management.spi.Https;
import org.quorate.management.spi.Peer;

/** Creates {@link HttpsPeer}s. */
final class LinuxHttps implements Https {
    @Override
    public String fingerprintAt(String host) throws IOException {
        return HttpsPeer.fingerprintAt(host);
    }

    @Override
    public Peer login(String host, String fingerprint, String user, String password) throws IOException {
        return HttpsPeer.login(host, fingerprint, user, password);
    }

    @Override
    public Peer withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds) {
        return new HttpsPeer(host, fingerprint, ticket, csrfToken, timeoutSeconds);
    }
}
