package org.quorate.management.linux;

import java.io.IOException;
import org.quorate.management.spi.HttpsConnector;
import org.quorate.management.spi.PeerApi;

/** Creates {@link HttpsPeer}s. */
final class LinuxHttps implements HttpsConnector {
    @Override
    public String fingerprintAt(String host) throws IOException {
        return HttpsPeer.fingerprintAt(host);
    }

    @Override
    public PeerApi login(String host, String fingerprint, String user, String password) throws IOException {
        return HttpsPeer.login(host, fingerprint, user, password);
    }

    @Override
    public PeerApi withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds) {
        return new HttpsPeer(host, fingerprint, ticket, csrfToken, timeoutSeconds);
    }
}
