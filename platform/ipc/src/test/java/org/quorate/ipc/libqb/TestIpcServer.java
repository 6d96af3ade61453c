package org.quorate.ipc.libqb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;

/** Runs a server on its own event loop, as the daemon does. */
final class TestIpcServer implements AutoCloseable {
    /** Small limits, which a test reaches quickly. */
    static final IpcEventQueueLimits LIMITS = new IpcEventQueueLimits(64 * 1024, 256 * 1024, 1_000_000_000);

    static final long EVENT_MEMORY_BYTES = 1024 * 1024;

    private final Epoll epoll = new Epoll(64);
    private final EventFd wake = new EventFd();
    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());
    private final EventMemoryBudget eventMemory = new EventMemoryBudget(EVENT_MEMORY_BYTES);
    private final Thread thread;
    private volatile boolean stop;
    private volatile LongSupplier clock = System::nanoTime;

    TestIpcServer(IpcSettings settings, IpcService service) throws PosixException {
        epoll.add(wake.fd(), Epoll.IN, 0);
        CompletableFuture<IpcServer> started = new CompletableFuture<>();
        thread = new Thread(() -> run(settings, service, started), "ipc server");
        thread.start();
        try {
            server = started.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private final IpcServer server;

    /**
     * Returns settings with an abstract name that is unique to this test run, and with the buffers in the directory.
     */
    static IpcSettings settings(String name, IpcTransportKind kind, Path directory) {
        String service = name + ProcessHandle.current().pid();
        return new IpcSettings(service, kind, null, directory.toString(), 2000, 16 << 20, LIMITS);
    }

    private void run(IpcSettings settings, IpcService service, CompletableFuture<IpcServer> started) {
        EpollDescriptorPoller readiness = new EpollDescriptorPoller(epoll);
        Log log = new Log() {
            @Override
            public boolean isEnabled(LogSubsystem subsystem, Level level) {
                return true;
            }

            @Override
            public void log(LogSubsystem subsystem, Level level, String template, Object... arguments) {
                lines.add(new LogEvent(0, subsystem, level, template, List.of(arguments)).text());
            }
        };
        try (IpcServer listening = IpcServer.listen(settings, service, readiness, eventMemory, log)) {
            started.complete(listening);
            while (!stop) {
                turn(listening, readiness);
            }
        } catch (PosixException | RuntimeException | Error e) {
            started.completeExceptionally(e);
            lines.add("loop died: " + e);
        }
    }

    private void turn(IpcServer listening, EpollDescriptorPoller readiness) throws PosixException {
        long left = listening.nextDeadlineNanos() == Long.MAX_VALUE
                ? -1
                : Math.max(0, listening.nextDeadlineNanos() - nowNanos());
        int ready = epoll.await(left);
        for (int i = 0; i < ready; i++) {
            long data = epoll.data(i);
            if (EpollDescriptorPoller.owns(data)) {
                readiness.dispatch(data, epoll.conditions(i));
            } else {
                wake.drain();
            }
        }
        // A task that is added meanwhile waits for the next turn, so that requests are served between any two calls.
        for (int waiting = tasks.size(); waiting > 0; waiting--) {
            tasks.remove().run();
        }
        listening.flush(nowNanos());
    }

    long nowNanos() {
        return clock.getAsLong();
    }

    /** From now on the server's time passes only by {@link #advance}, so a slow test cannot run into one of its timeouts. */
    void stopClock() {
        advance(0);
    }

    /** Lets the server process what the clients have done so far, and then advances its clock. */
    void advance(long nanos) {
        onLoop(ipc -> {
            long now = nowNanos();
            ipc.flush(now);
            clock = () -> now + nanos;
            ipc.flush(now + nanos);
        });
    }

    /** Runs the action on the loop's thread and waits for it to finish. */
    void onLoop(Consumer<IpcServer> action) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        tasks.add(() -> {
            try {
                action.accept(server);
                done.complete(true);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        wake.signal();
        done.join();
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        stop = true;
        wake.signal();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        wake.close();
        epoll.close();
    }
}
