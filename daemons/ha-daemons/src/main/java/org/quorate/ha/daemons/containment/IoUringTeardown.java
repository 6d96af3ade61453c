package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.quorate.host.KernelFiles;

/**
 * Watches the kernel dispose of the io_uring instances of dead processes. A process exits without waiting for the requests of its ring,
 * unlike for those of native AIO, and neither fsync nor syncfs waits for them. A worker thread of the kernel does, for each ring. This
 * finds those workers, and so covers all kinds of storage and processes that have died unobserved, but no I/O of a living process.
 */
record IoUringTeardown(Path proc) {
    private static final String KTHREADD = "2";

    /** What the file {@code wchan} has for a thread that runs, or for all threads if the kernel does not disclose where they sleep. */
    private static final String NO_WAIT_CHANNEL = "0";

    /** A teardown also sleeps in its helpers, such as {@code io_sq_thread_park}, and while it flushes other work. */
    private static final Pattern RING_FUNCTION = Pattern.compile("_*io_");

    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final int SAMPLES = 20;

    /** Returns false in a container, and on kernels that do not report where a thread sleeps, such as some before Linux 5.16. */
    boolean isObservable() throws IOException {
        for (int sample = 0; sample < SAMPLES && read(KTHREADD, "comm").equals("kthreadd"); sample++) {
            if (read(KTHREADD, "wchan").startsWith("kthreadd")) {
                return true;
            }
            // It may be creating a thread.
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    /**
     * Waits briefly until the rings of all processes that have exited are gone.
     *
     * @throws IOException if one may be left
     */
    void await() throws IOException {
        // A teardown that is still queued has a worker by the second pass, or a woken one that counts as running.
        awaitWorkers();
        LockSupport.parkNanos(PAUSE.toNanos());
        awaitWorkers();
    }

    /** A teardown never changes its worker, so it is enough to see each worker do something else once. */
    private void awaitWorkers() throws IOException {
        int samples = 0;
        for (String pid : candidates()) {
            while (mayTearDown(pid)) {
                if (++samples > SAMPLES) {
                    throw new IOException("a process has exited with io_uring requests in flight, for which "
                            + read(pid, "comm") + " waits");
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** The list of kthreadd's children would be shorter, but it can skip a thread while another one exits. */
    private List<String> candidates() throws IOException {
        List<String> pids = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            processes.forEach(process -> pids.add(String.valueOf(process.getFileName())));
        }
        return pids;
    }

    /** While a worker executes an item, its name ends with a plus sign and the workqueue. Older kernels have none just for rings. */
    private boolean mayTearDown(String pid) throws IOException {
        String name = read(pid, "comm");
        if (!name.startsWith("kworker/u")) {
            return false;
        }
        if (name.endsWith("+iou_exit")) {
            return true;
        }
        String channel = read(pid, "wchan");
        boolean isInconclusive = channel.equals(NO_WAIT_CHANNEL) || channel.startsWith("__flush_work");
        return RING_FUNCTION.matcher(channel).lookingAt()
                || (isInconclusive && (!name.contains("+") || name.endsWith("+events_unbound")));
    }

    /** Returns an empty string if the thread has exited. */
    private String read(String pid, String name) throws IOException {
        return KernelFiles.attribute(proc.resolve(pid).resolve(name));
    }
}
