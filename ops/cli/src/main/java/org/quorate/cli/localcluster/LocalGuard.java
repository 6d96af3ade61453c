package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.quorate.ha.HaTimes;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.LeaseCodec;
import org.quorate.ha.lease.WatchdogTimeouts;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.Poll;
import org.quorate.posix.local.UnixAddress;
import org.quorate.posix.local.UnixDatagramSender;
import org.quorate.posix.local.UnixSocket;

/**
 * Runs the real {@link Guard} in the HA process of a local node. Its heartbeats go through sockets in the cluster's private directory. If
 * the process hangs or dies with a lease, the emulated watchdog resets the node.
 */
final class LocalGuard implements GuardLink, Guard.Host {
    private static final String SOCKET = "guard.sock";
    private static final int TIMEOUT_SECONDS = (int) (HaTimes.DEVICE_TIMEOUT / 1000);

    /** The lease allows for a device that fires after three times its timeout. A busy machine needs that slack under a faster clock. */
    private static final long RESET_MILLIS = 3 * HaTimes.DEVICE_TIMEOUT;

    private final LocalClusterDaemon node;
    private final ScaledClock clock;
    private final SampleDriver samples;
    private final HaLog log;
    private final EmulatedWatchdog watchdog;
    private final Guard guard;
    private final Executor worker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("containment").factory());

    LocalGuard(LocalClusterDaemon node, ScaledClock clock, SampleDriver samples, HaLog log) {
        this.node = node;
        this.clock = clock;
        this.samples = samples;
        this.log = log;
        watchdog = new EmulatedWatchdog(node, ProcessHandle.current().pid(), clock);
        guard = new Guard(
                this,
                new WatchdogTimeouts(TIMEOUT_SECONDS, TIMEOUT_SECONDS, TIMEOUT_SECONDS),
                new SecureRandom().nextLong() | 1,
                clock.monotonicMillis());
    }

    /** Exchanges heartbeats until the process ends. */
    void start() throws IOException {
        Path path = node.directory().resolve(SOCKET);
        Files.deleteIfExists(path);
        UnixSocket socket = UnixSocket.bindDatagram(UnixAddress.ofPath(path.toString()));
        Thread.ofPlatform().daemon().name("guard").start(() -> {
            try (socket) {
                while (true) {
                    Poll.await(
                            socket.fd(),
                            Epoll.IN,
                            (int) clock.real(step(socket)).toMillis() + 1);
                }
            } catch (IOException failed) {
                log.error("the guard has failed: " + failed.getMessage());
            }
        });
    }

    /** Returns the milliseconds until the next step. */
    private synchronized long step(UnixSocket socket) throws IOException {
        byte[] buffer = new byte[2048];
        for (int length; (length = socket.read(buffer, 0, buffer.length)) > 0; ) {
            Optional<Heartbeat> heartbeat = LeaseCodec.heartbeat(Arrays.copyOf(buffer, length));
            if (heartbeat.isPresent() && !node.ha().isCutFrom(heartbeat.get().from())) {
                guard.receive(heartbeat.get(), clock.monotonicMillis());
            }
        }
        long next = guard.tick(clock.monotonicMillis());
        feed();
        return Math.max(0, next - clock.monotonicMillis());
    }

    private void feed() {
        long now = clock.monotonicMillis();
        boolean isDue = guard.dueFeed(now).isPresent();
        if (guard.phase() != GuardStatus.Phase.IDLE && (isDue || !watchdog.isOpen())) {
            watchdog.resetAt(now + RESET_MILLIS);
        } else if (guard.phase() == GuardStatus.Phase.IDLE && watchdog.isOpen()) {
            watchdog.close();
        }
    }

    @Override
    public synchronized Optional<GuardStatus> send(GuardRequest request) {
        GuardStatus status = guard.handle(request, clock.monotonicMillis());
        feed();
        return Optional.of(status);
    }

    /** A heartbeat that the peer does not take is lost, as on a network. */
    @Override
    public void send(int peer, Heartbeat heartbeat) {
        Path socket = node.directory().resolveSibling("node" + peer).resolve(SOCKET);
        try (UnixDatagramSender sender = new UnixDatagramSender(UnixAddress.ofPath(socket.toString()))) {
            if (!node.ha().isCutFrom(peer)) {
                int _ = sender.send(LeaseCodec.encode(heartbeat));
            }
        } catch (IOException failed) {
            log.warn("cannot send a heartbeat: " + failed.getMessage());
        }
    }

    @Override
    public void contain(List<GuardedService> services) {
        worker.execute(() -> {
            Set<String> paused = samples.contain(services);
            synchronized (this) {
                guard.workDone(paused);
            }
        });
    }

    @Override
    public void kill(List<GuardedService> services) {
        contain(services);
    }

    @Override
    public void resume(List<GuardedService> services) {
        worker.execute(() -> samples.resume(services));
    }

    @Override
    public void report(Guard.Event event, String text) {
        log.event(new HaEvent(HaEvent.Kind.LEASE, "", node.name(), text));
    }
}
