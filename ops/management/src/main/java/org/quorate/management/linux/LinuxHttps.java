package org.quorate.management.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerConnection;
import org.quorate.management.spi.HttpsConnector;
import org.quorate.management.spi.PeerApi;

/** Creates connections of a {@link PeerClient}, and {@link HttpsPeerApi}s. */
final class LinuxHttps implements HttpsConnector {
    /** Each connection has a client of its own, because a resumed TLS session would report the certificate of an earlier one. */
    @Override
    public Connection connect(PeerClient.Peer peer, PeerClient.Key key, int timeoutSeconds) throws IOException {
        try {
            return new Opened(
                    new PeerClient(HttpsPeerApi.CONNECT)
                            .connect(
                                    peer,
                                    PeerClient.usualPorts(),
                                    List.of(key),
                                    PeerClient.Deadline.after(HttpsPeerApi.CONNECT.plusSeconds(timeoutSeconds))),
                    timeoutSeconds);
        } catch (IOException e) {
            throw HttpsPeerApi.unreachable(String.join(" or ", peer.addresses()), e);
        }
    }

    private record Opened(PeerConnection connection, int timeoutSeconds) implements Connection {
        @Override
        public boolean isProven() {
            return connection.isProven();
        }

        @Override
        public String fingerprint() {
            return connection.fingerprint();
        }

        @Override
        public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
            return HttpsPeerApi.data(
                    connection.endpoint().address(),
                    timeoutSeconds,
                    limits -> connection.send(method, path, parameters, Map.of(), limits));
        }

        @Override
        public void close() throws IOException {
            connection.close();
        }
    }

    @Override
    public String fingerprintAt(String host) throws IOException {
        return HttpsPeerApi.fingerprintAt(host);
    }

    @Override
    public PeerApi login(String host, String fingerprint, String user, String password) throws IOException {
        return HttpsPeerApi.login(host, fingerprint, user, password);
    }

    @Override
    public PeerApi withTicket(String host, String fingerprint, String ticket, String csrfToken, int timeoutSeconds) {
        return new HttpsPeerApi(host, fingerprint, ticket, csrfToken, timeoutSeconds);
    }
}
