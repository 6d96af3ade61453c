package org.quorate.qdevice.daemons;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.posix.file.DurableFile;
import org.quorate.posix.file.PidLockFile;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.daemons.process.QdeviceDaemonLog;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.server.QnetdWitness;

/** The file with qnetd's witness records. Another thread writes it, so that votes never wait for the disk. */
record WitnessFile(Path file, PidLockFile lock, Executor loop) implements QnetdWitness.Storage {
    private static final String MODE = "rw-r-----";

    /** Returns nothing, and logs why, if the directory is missing or unusable. qnetd then only votes. */
    static Optional<QnetdWitness> open(Path directory, QdeviceEventLoop loop, QdeviceLog log) {
        Path file = directory.resolve("witness");
        Path stamp = directory.resolve("stamp");
        try {
            // Two instances on one machine would overwrite each other's records, and keep the same ID.
            if (!(PidLockFile.acquire(directory.resolve("lock")) instanceof PidLockFile.Outcome.Acquired acquired)) {
                throw new IOException(
                        "it is missing or read-only, or another qnetd uses it; see the setting witness_dir");
            }
            DurableFile.discardUnfinished(file);
            if (!Files.exists(stamp)) {
                DurableFile.rewrite(stamp, new byte[0], MODE);
            }
            return Optional.of(new QnetdWitness(
                    Files.exists(file) ? Files.readString(file, ISO_8859_1) : "",
                    // No program can restore this time, so it tells the directory from a copy of it.
                    String.valueOf(Files.getAttribute(stamp, "unix:ctime")),
                    new WitnessFile(file, acquired.lock(), loop),
                    RandomSource.seeded(new SecureRandom().nextLong()),
                    loop.timers,
                    log));
        } catch (IOException e) {
            log.log(
                    Level.WARNING,
                    "qnetd is no witness, because it can't use " + directory + ": " + QdeviceDaemonLog.reason(e));
            return Optional.empty();
        }
    }

    @Override
    public void save(String content, Consumer<String> result) {
        Thread.ofPlatform().daemon().name("witness").start(() -> {
            try {
                DurableFile.replace(file, content.getBytes(ISO_8859_1), MODE);
                loop.execute(() -> result.accept(""));
            } catch (IOException e) {
                loop.execute(() -> result.accept(QdeviceDaemonLog.reason(e)));
            }
        });
    }
}
