package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelRetryTest {
    private final List<IOException> reported = new ArrayList<>();
    private int attempts;

    @Test
    void aShortageIsReportedOnceAndWaitedOut() throws IOException {
        long began = System.nanoTime();
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            assertThat(ChannelRetry.whileOpen(listener, this::failTwice, reported::add))
                    .isEqualTo("connection");
        }

        assertThat(reported).hasSize(1);
        assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(200_000_000);
    }

    @Test
    void aClosedChannelEndsTheAttempts() throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listener.close();

        assertThatThrownBy(() -> ChannelRetry.whileOpen(listener, listener::accept, reported::add))
                .isInstanceOf(ClosedChannelException.class);
        assertThat(reported).isEmpty();
    }

    private String failTwice() throws IOException {
        if (++attempts <= 2) {
            throw new IOException("Too many open files");
        }
        return "connection";
    }
}
