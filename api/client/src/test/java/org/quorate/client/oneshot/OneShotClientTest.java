package org.quorate.client.oneshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.StatusCode;

class OneShotClientTest {
    private static final ClientExceptionFactory<IOException> FAILURES = new ClientExceptionFactory<>() {
        @Override
        public Class<IOException> type() {
            return IOException.class;
        }

        @Override
        public IOException create(StatusCode status, String message, @Nullable Throwable cause) {
            return new IOException(status + ": " + message, cause);
        }
    };

    @TempDir
    Path sockets;

    private OneShotClient<IOException> client() {
        return new OneShotClient<>(sockets, Duration.ofMillis(50), FAILURES);
    }

    @Test
    void aMissingDaemonIsReportedAsCorosyncsLibrariesDo() {
        try (OneShotClient<IOException> client = client()) {
            assertThatThrownBy(client::nodes).hasMessageStartingWith("LIBRARY: service cfg");
        }
    }

    @Test
    void aDaemonThatNeverAnswersIsATimeout() throws IOException {
        try (ServerSocketChannel hanging = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                OneShotClient<IOException> client = client()) {
            hanging.bind(UnixDomainSocketAddress.of(sockets.resolve("quorum")));

            assertThatThrownBy(client::quorum).hasMessage("TIMEOUT: the daemon did not answer within 50 ms");
        }
    }
}
