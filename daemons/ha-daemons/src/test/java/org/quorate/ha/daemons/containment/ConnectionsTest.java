package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Runs the real ss. */
class ConnectionsTest {
    @Test
    void onlyTheConnectionsOfACgroupAreAbortedWhateverItsName() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ScratchGroup service = ScratchGroup.named("quorate\\x2docf (a|b)\t#é.slice");
                ServerSocket server = new ServerSocket(0, 2, loopback);
                Socket bystander = new Socket(loopback, server.getLocalPort());
                Socket kept = server.accept()) {
            server.setSoTimeout(20_000);
            service.start("sleep 60 3<>/dev/tcp/" + loopback.getHostAddress() + "/" + server.getLocalPort());
            try (Socket aborted = server.accept()) {
                aborted.setSoTimeout(20_000);
                Connections.abort(Collections.nCopies(100, service.group()));
                assertThatThrownBy(() -> aborted.getInputStream().read()).isInstanceOf(SocketException.class);
            }
            bystander.getOutputStream().write(1);
            assertThat(kept.getInputStream().read()).isEqualTo(1);
        }
    }
}
