package org.quorate.ha.daemons.mux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.daemons.guest.GuestStartBarrier;
import org.quorate.ha.daemons.linux.SocketWatchdog;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixSocket;

/** The real server and client, over a real socket, in virtual time. */
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class WatchdogMuxServerTest implements WatchdogDevice {
    private final List<Long> feeds = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private long now;
    private Epoll epoll;
    private GuardLoop guard;
    private Path socket;
    private Path marker;
    private WatchdogMuxServer server;
    private SocketWatchdog client;

    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public WatchdogTimeouts timeouts() {
        return new WatchdogTimeouts(2, 10, 10);
    }

    @Override
    public void feed(int timeoutSeconds) {
        feeds.add(now);
    }

    @BeforeEach
    void listen(@TempDir Path directory) throws IOException {
        socket = directory.resolve("socket");
        marker = directory.resolve("active");
        epoll = new Epoll(8);
        server = new WatchdogMuxServer(socket, marker, epoll, () -> now, (_, line) -> lines.add(line));
        server.listen();
        guard = new GuardLoop(new GuardLoop.Surroundings(
                this,
                GuardFiles.create(directory.resolve("guard")),
                new GuestStartBarrier(directory.resolve("guard")),
                () -> now,
                () -> {},
                server::mayFeed,
                (_, line) -> lines.add(line),
                (_, line) -> lines.add(line)));
        client = new SocketWatchdog(socket);
    }

    @AfterEach
    void close() {
        server.close();
        epoll.close();
    }

    private void serve() throws IOException {
        server.serve();
        long _ = guard.step();
    }

    private void serveUntil(long end) throws IOException {
        for (; now < end; now += 500) {
            serve();
        }
    }

    @Test
    void aClientThatSendsAllTheTimeDoesNotDelayAFeed() throws IOException {
        client.open();
        for (; now <= 3000; now += 100) {
            client.update(now);
            serve();
        }
        assertThat(feeds).containsExactly(0L, 1000L, 2000L, 3000L);
    }

    @Test
    void theLastFeedIsAMinuteAfterTheTimeThatTheLastUpdateNames() throws IOException {
        client.open();
        serveUntil(30_000);
        client.update(5_000);
        serveUntil(70_000);
        client.update(now);
        client.close();
        serveUntil(80_000);

        assertThat(feeds.getLast()).isEqualTo(65_000);
        assertThat(server.stopListening()).isFalse();
        assertThat(marker).exists();
    }

    @Test
    void aClientThatDiesEndsTheFeeding() throws IOException {
        try (UnixSocket _ = UnixSocket.connect(UnixAddress.ofPath(socket.toString()))) {
            serveUntil(2000);
        }
        serveUntil(9000);
        assertThat(feeds).containsExactly(0L, 1000L);
        assertThat(lines).anyMatch(line -> line.contains(ProcessHandle.current().pid() + ") did not stop watchdog"));
    }

    @Test
    void theMarkerShowsClientsAndAStopAfterTheLastMayDisarm() throws IOException {
        assertThat(client.isAvailable()).isTrue();
        serveUntil(1000);
        assertThat(marker).doesNotExist();
        client.open();
        serveUntil(2000);
        assertThat(marker).isDirectory();

        client.update(now);
        client.close();
        assertThat(server.stopListening()).isTrue();
        assertThat(marker).doesNotExist();
        assertThat(client.isAvailable()).isFalse();
        assertThatExceptionOfType(HaException.class)
                .isThrownBy(client::open)
                .withMessageStartingWith("unable to open watchdog socket - ");
    }

    @Test
    void aClientThatWasNotAcceptedYetKeepsTheDeviceArmed() throws IOException {
        client.open();
        assertThat(server.stopListening()).isFalse();
    }
}
