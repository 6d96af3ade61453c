package org.quorate.pmxcfs.fuse;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.owner.UninterruptibleJoin;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.event.Poll;
import org.quorate.posix.file.FuseDevice;

/** The one thread that reads a mount's requests, and so keeps them in the kernel's order. */
final class FuseSession implements AutoCloseable {
    /**
     * The time to poll before sleeping. A program's calls come in bursts, and waking a sleeping CPU takes longer than
     * answering a call.
     */
    private static final long LINGER_NANOS = 50_000;

    private final FuseDevice device;
    private final Consumer<String> problems;
    private final FuseRequestDispatcher calls;
    private final EventFd end = new EventFd();
    private final Thread thread;
    private volatile boolean stopping;

    /** Provides a thread for each caller that waits for corosync. */
    private final ExecutorService waiting = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("caller of the mount ", 1).factory());

    FuseSession(FuseDevice device, MountedFiles files, Consumer<String> problems) throws PosixException {
        this.device = device;
        this.problems = problems;
        this.calls =
                new FuseRequestDispatcher(files, new FuseReplies(device, files.owner(), problems), waiting, problems);
        this.thread = Thread.ofPlatform().daemon().name("mount").unstarted(this::run);
    }

    FuseSession start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (!stopping) {
                long _ = Poll.await(device.fd(), Epoll.IN, end.fd(), Epoll.IN, -1);
                serveBurst();
            }
        } catch (PosixException e) {
            if (e.errno() != Errno.ENODEV) {
                problems.accept("the FUSE session has ended: " + e.getMessage());
            }
        } finally {
            if (!stopping) {
                device.close();
            }
        }
    }

    /** Serves requests until they pause, or until one waits for a commit, which needs the CPU that polling would use. */
    private void serveBurst() throws PosixException {
        FuseRequest request;
        do {
            request = nextRequest();
            if (request != null) {
                calls.onRequest(request);
            }
        } while (request != null && !request.awaitsCommit() && !stopping);
    }

    @SuppressWarnings("ThreadPriorityCheck") // The thread yields because the caller may be waiting for this same CPU.
    private @Nullable FuseRequest nextRequest() throws PosixException {
        long startNanos = System.nanoTime();
        byte[] request = device.read();
        while (request == null && System.nanoTime() - startNanos < LINGER_NANOS) {
            Thread.yield();
            request = device.read();
        }
        return request == null ? null : new FuseRequest(request);
    }

    /** Ends the session. Programs that still use the mount get errors from now on. */
    @Override
    public void close() {
        calls.stopInvalidating();
        stopping = true;
        end.signal();
        UninterruptibleJoin.await(thread);
        device.close();
        end.close();
    }
}
