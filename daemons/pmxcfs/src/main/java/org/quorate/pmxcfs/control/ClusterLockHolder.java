package org.quorate.pmxcfs.control;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Errno;

/** Holds a cluster-wide lock (spec 60 §2.6) in the same way as the clients of pmxcfs. */
public final class ClusterLockHolder {
    /** The renewal interval: a third of the time after which others may take a lock that is not renewed. */
    public static final Duration RENEWAL = Duration.ofSeconds(40);

    private static final String LOCKS = "priv/lock";
    private static final int RETRY_MILLIS = 200;

    /** The version that stands for a missing lock. No tree that holds a lock has this version. */
    private static final long NOT_THERE = 0;

    private final FileSystemClient client;
    private final String path;
    private final Duration renewal;
    private final Consumer<String> warnings;
    /** The lock's version when it was last known to be held by this object. */
    private long held;

    /**
     * Creates the holder without taking the lock.
     *
     * @param renewal the time between two renewals
     * @param warnings receives problems that occur while the command runs; they do not stop the command
     */
    public ClusterLockHolder(FileSystemClient client, String name, Duration renewal, Consumer<String> warnings) {
        this.client = client;
        this.path = LOCKS + "/" + name;
        this.renewal = renewal;
        this.warnings = warnings;
    }

    /**
     * Takes the lock. Returns false if another holder kept it for the whole time. The removal of an expired lock is
     * requested.
     */
    public boolean take(int seconds) throws IOException, RefusedException, InterruptedException {
        makeIfMissing("priv");
        makeIfMissing(LOCKS);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (true) {
            try {
                client.makeDirectory(path);
                held = version();
                return true;
            } catch (RefusedException refused) {
                if (refused.errno() != Errno.EEXIST.number()) {
                    throw refused;
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            askExpiredToGo();
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private long version() throws IOException, RefusedException {
        return lock().map(Listing.Line::version).orElse(NOT_THERE);
    }

    private Optional<Listing.Line> lock() throws IOException, RefusedException {
        return client.list(LOCKS).stream()
                .filter(line -> line.path().equals(path))
                .findFirst();
    }

    private void makeIfMissing(String directory) throws IOException, RefusedException {
        try {
            client.makeDirectory(directory);
        } catch (RefusedException refused) {
            if (refused.errno() != Errno.EEXIST.number()) {
                throw refused;
            }
        }
    }

    private static Process started(List<String> command) throws RefusedException {
        try {
            return new ProcessBuilder(command).inheritIO().start();
        } catch (IOException e) {
            throw new RefusedException(Errno.ENOENT.number(), "cannot run the command: " + e.getMessage());
        }
    }

    private void askExpiredToGo() throws IOException, RefusedException {
        try {
            client.setTime(path, 0);
        } catch (RefusedException asked) {
            // The request gets EACCES whether or not the lock is removed, and a lock that is already gone is fine too.
            if (asked.errno() != Errno.EACCES.number() && asked.errno() != Errno.ENOENT.number()) {
                throw asked;
            }
        }
    }

    /**
     * Runs a command with this process's streams, releases the lock if it is still held, and returns the command's exit
     * status.
     */
    public int runAndRelease(List<String> command) throws IOException, RefusedException, InterruptedException {
        try {
            Process process = started(command);
            while (!process.waitFor(renewal.toMillis(), TimeUnit.MILLISECONDS)) {
                renew();
            }
            return process.exitValue();
        } finally {
            release();
        }
    }

    /** Renews the lock. A failure does not abandon the running command, because the next renewal may succeed. */
    private void renew() {
        try {
            Listing.Line ours = lock().filter(line -> line.version() == held).orElse(null);
            if (ours != null) {
                long now = System.currentTimeMillis() / 1000;
                client.setTime(path, now);
                // The lock may have been removed since, and taken by another holder.
                held = lock().filter(line -> line.mtime() == now && line.writer() == ours.writer())
                        .map(Listing.Line::version)
                        .orElse(held);
            } else {
                warnings.accept("lock '" + path
                        + "' was lost while the command was running: another process may have taken it");
            }
        } catch (RefusedException | IOException failed) {
            warnings.accept("lock '" + path + "' could not be renewed, and another process may take it after 120 s: "
                    + failed.getMessage());
        }
    }

    private void release() throws IOException, RefusedException {
        if (version() == held) {
            client.remove(path);
        } else {
            warnings.accept("lock '" + path + "' is no longer held by this process, so it was not released");
        }
    }
}
