package org.quorate.qdevice.daemons.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.quorate.qdevice.QnetConnection;

class QnetTcpConnectionTest {
    /** Returns what the receiver is told if the handshake fails in this way. */
    private static String reasonAfter(IOException failure) throws IOException, InterruptedException {
        QdeviceEventLoop loop = new QdeviceEventLoop();
        List<String> reasons = new ArrayList<>();
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            QnetTcpConnection connection = new QnetTcpConnection(
                    loop,
                    _ -> {
                        throw failure;
                    },
                    1024);
            connection.start(
                    () -> new Socket(peer.getInetAddress(), peer.getLocalPort()), new QnetConnection.Receiver() {
                        @Override
                        public void onMessage(byte[] message) {
                            connection.startTls();
                        }

                        @Override
                        public void onClosed(String reason) {
                            reasons.add(reason);
                            loop.stop(0);
                        }
                    });
            try (Socket accepted = peer.accept()) {
                // This is the header of an empty message.
                accepted.getOutputStream().write(new byte[6]);
                loop.run();
            }
        }
        return reasons.getFirst();
    }

    /** A QDevice gives up on the handshake of a slow qnetd. */
    @Test
    void aFailedHandshakeIsDescribedByItsCause() throws IOException, InterruptedException {
        assertThat(reasonAfter(new SSLException("readHandshakeRecord", new SocketException("Broken pipe"))))
                .isEqualTo("Broken pipe");
        assertThat(reasonAfter(new SSLException("readHandshakeRecord", new ClosedChannelException())))
                .isEmpty();
        assertThat(reasonAfter(new SSLHandshakeException("unknown authority", new IOException("bad signature"))))
                .isEqualTo("unknown authority");
    }
}
