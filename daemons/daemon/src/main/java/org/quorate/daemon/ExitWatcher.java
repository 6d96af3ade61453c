package org.quorate.daemon;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.knet.PreparedDatagram;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.ExclusiveFileLock;
import org.quorate.runtime.net.LinkSockets;

/**
 * Keeps the exit notice in a file, and starts the process that sends it when this one has exited
 * (docs/internals/failure-detection.md#daemon-crash).
 *
 * <p>The file is next to the pid file and has mode 0600, because anyone who can read it can evict this node. It has a
 * line for each datagram: the local socket address, the peer's address and the datagram, each in hexadecimal. Each
 * process creates a new file and locks it with flock(2) before it writes a notice. The kernel releases that lock when
 * the last thread has exited, and {@code exit-watcher.pl} sends nothing until it has the lock.
 */
final class ExitWatcher {
    private static final String SCRIPT = "exit-watcher.pl";
    private static final String SUFFIX = ".exit";

    private final Path path;
    private final ExclusiveFileLock lock;
    private final RandomAccessFile file;
    private final Process process;
    private final Log log;
    private boolean isEmpty = true;
    private volatile boolean isClosed;

    private ExitWatcher(Path path, ExclusiveFileLock lock, RandomAccessFile file, Process process, Log log) {
        this.path = path;
        this.lock = lock;
        this.file = file;
        this.process = process;
        this.log = log;
    }

    /**
     * Starts the watcher. The caller holds the lock of the pid file, so no other daemon uses the notice file.
     *
     * @return {@code null}, after logging a warning, if the watcher cannot be started; the node works without one
     */
    static @Nullable ExitWatcher start(Path pidFile, Log log) {
        Path path = Path.of(pidFile.toAbsolutePath() + SUFFIX);
        try {
            // The watcher of an earlier process may still wait for the old file, and must never find this process's
            // notice in it.
            Files.deleteIfExists(path);
            ExclusiveFileLock lock = ExclusiveFileLock.open(path);
            try {
                int errno = lock.tryLock();
                if (errno != 0) {
                    throw new PosixException("flock " + path, errno);
                }
                Process process = startProcess(path);
                ExitWatcher watcher =
                        new ExitWatcher(path, lock, new RandomAccessFile(path.toFile(), "rw"), process, log);
                var _ = process.onExit().thenRun(watcher::onWatcherExit);
                return watcher;
            } catch (IOException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            warn(log, "The exit watcher cannot be started: " + e.getMessage());
            return null;
        }
    }

    /**
     * Starts Perl and passes the script on standard input, so that it need not be a file, and the jar may be replaced
     * while it waits.
     */
    private static Process startProcess(Path path) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("perl", "-", "wait", path.toString())
                .directory(new File("/"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().clear();
        try (InputStream script = ExitWatcher.class.getResourceAsStream(SCRIPT)) {
            if (script == null) {
                throw new FileNotFoundException(SCRIPT + " is missing in the daemon's jar");
            }
            Process process = builder.start();
            try (OutputStream input = process.getOutputStream()) {
                script.transferTo(input);
            }
            return process;
        }
    }

    /**
     * Replaces the notice. If the process dies during the update, the file is empty or has some complete lines of the
     * new notice.
     */
    void update(List<PreparedDatagram> datagrams, LinkSockets sockets) {
        HexFormat hex = HexFormat.of();
        StringBuilder lines = new StringBuilder();
        for (PreparedDatagram datagram : datagrams) {
            LinkSockets.Route route = sockets.route(datagram.link(), datagram.hostId());
            if (route != null) {
                hex.formatHex(lines, route.local().toSockaddr()).append(' ');
                hex.formatHex(lines, route.peer().toSockaddr()).append(' ');
                hex.formatHex(lines, datagram.bytes()).append('\n');
            }
        }
        try {
            file.setLength(0);
            isEmpty = lines.isEmpty();
            file.write(lines.toString().getBytes(US_ASCII));
        } catch (IOException e) {
            warn(log, "The exit notice cannot be written to " + path + ": " + e.getMessage());
        }
    }

    /**
     * Removes the file and stops the watcher if the notice has been withdrawn. Otherwise the lock must be held until
     * this process has exited.
     */
    void closeIfWithdrawn() {
        isClosed = true;
        if (!isEmpty) {
            return;
        }
        try (file) {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            log.log(LogSubsystem.MAIN, Level.WARNING, "%s cannot be removed: %s", path, String.valueOf(e.getMessage()));
        }
        lock.close();
    }

    private void onWatcherExit() {
        if (!isClosed) {
            warn(log, "The exit watcher has exited with status " + process.exitValue());
        }
    }

    private static void warn(Log log, String problem) {
        log.log(
                LogSubsystem.MAIN,
                Level.WARNING,
                "%s. If this daemon crashes, the other nodes may only notice it when their timeouts expire",
                problem);
    }
}
