package org.quorate.ipc.libqb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.PeerCredentials;

/** Calls a pmxcfs that knows no chunks. */
class Pve2FallbackTest {
    /** Echoes the data of operation 6, and refuses every other ID as pmxcfs 9.1.6 does. */
    private record OldSession(IpcConnection connection) implements IpcSession {
        @Override
        public void onRequest(int id, byte[] buffer, int offset, int length) {
            int data = id == 6 ? length - 16 : 0;
            byte[] response = IpcMessageHeader.response(id, 24 + data, id == 6 ? 0 : -44);
            System.arraycopy(buffer, offset + 16, response, 24, data);
            connection.reply(response, response.length);
        }

        @Override
        public void onDisconnect() {}
    }

    private static final class OldService implements IpcService {
        @Override
        public int admit(PeerCredentials client) {
            return 0;
        }

        @Override
        public RequestRate rate() {
            return RequestRate.FAST;
        }

        @Override
        public IpcSession open(IpcConnection connection) {
            return new OldSession(connection);
        }
    }

    @Test
    void theRequestIsRepeatedWithoutTheFlag(@TempDir Path directory) throws Exception {
        String place = directory.toString();
        IpcSettings settings =
                new IpcSettings("pve2", IpcTransportKind.SHM, place, place, 10, 1 << 20, TestIpcServer.LIMITS);
        try (TestIpcServer _ = new TestIpcServer(settings, new OldService())) {
            Pve2Client client = new Pve2Client(place, Duration.ofMinutes(1));
            assertThat(client.call(6, "hello".getBytes(UTF_8))).asString().isEqualTo("hello");
            assertThatThrownBy(() -> client.call(9, new byte[0]))
                    .isInstanceOfSatisfying(
                            PosixException.class, e -> assertThat(e.errno()).isEqualTo(44));
        }
    }
}
