package org.quorate.ha.daemons.linux;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseCodec;
import org.quorate.ha.spi.GuardLink;

/** A connection to the guard, for one thread. A call waits for a guard that is stalled, because the watchdog then resets the node. */
public final class SocketGuardLink implements GuardLink, Closeable {
    /** A guard that is being upgraded leaves its socket in place. */
    private static final Duration UPGRADE_TIME = Duration.ofSeconds(5);

    private final Path path;
    private final Consumer<String> warnings;
    private @Nullable SocketChannel connection;
    private boolean hasFailed;

    /**
     * Creates a link that connects when it is first used.
     *
     * @param warnings is told once when the guard stops answering
     */
    public SocketGuardLink(Path path, Consumer<String> warnings) {
        this.path = path;
        this.warnings = warnings;
    }

    /** Every request may be repeated. */
    @Override
    public Optional<GuardStatus> send(GuardRequest request) {
        long began = System.nanoTime();
        while (connection != null || Files.exists(path)) {
            try {
                GuardStatus status = exchange(request);
                hasFailed = false;
                return Optional.of(status);
            } catch (IOException e) {
                if (hasFailed) {
                    break;
                }
                if (System.nanoTime() - began > UPGRADE_TIME.toNanos()) {
                    hasFailed = true;
                    warnings.accept("the guard does not answer - " + e + "; see 'journalctl -u watchdog-mux'");
                    break;
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
        return Optional.empty();
    }

    private GuardStatus exchange(GuardRequest request) throws IOException {
        SocketChannel channel = connection != null ? connection : SocketChannel.open(UnixDomainSocketAddress.of(path));
        connection = null;
        try {
            GuardFrames.write(channel, LeaseCodec.encode(request));
            GuardStatus status = LeaseCodec.status(GuardFrames.read(channel))
                    .orElseThrow(() -> new IOException("its answer is malformed"));
            connection = channel;
            return status;
        } finally {
            if (connection == null) {
                channel.close();
            }
        }
    }

    /** Frees the connection, of which the guard serves only a few. */
    @Override
    public void close() throws IOException {
        try (SocketChannel _ = connection) {
            connection = null;
        }
    }
}
