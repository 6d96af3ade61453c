package org.quorate.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.Channel;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Repeats a blocking call of a server, such as {@code accept}, that fails while the process is short of descriptors or
 * memory. Giving up would end the service for good, and repeating it at once would occupy a CPU.
 */
public final class ChannelRetry {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A call on the channel. */
    @FunctionalInterface
    public interface Call<T> {
        T run() throws IOException;
    }

    private ChannelRetry() {}

    /**
     * Returns the result of the first attempt that succeeds. Attempts are 100 ms apart.
     *
     * @param onFirstFailure is called at most once
     * @throws IOException only if the channel is closed, or if the thread is interrupted
     */
    public static <T> T whileOpen(Channel channel, Call<T> call, Consumer<IOException> onFirstFailure)
            throws IOException {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return call.run();
            } catch (IOException e) {
                if (!channel.isOpen()) {
                    throw e;
                }
                if (isFirst) {
                    onFirstFailure.accept(e);
                }
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }
}
