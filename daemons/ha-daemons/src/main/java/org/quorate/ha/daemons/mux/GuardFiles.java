package org.quorate.ha.daemons.mux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.quorate.ha.lease.GuardConfig;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.LeaseCodec;

/** What the guard leaves for its successor in the same boot. The directory is in memory, so no call waits for a disk. */
record GuardFiles(Path directory) {
    static GuardFiles create(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        return new GuardFiles(directory);
    }

    /** With this, a restarted guard grants leases before its manager has started. */
    Optional<GuardConfig> readConfig() throws IOException {
        try {
            return LeaseCodec.request(Files.readAllBytes(directory.resolve("config")))
                    .flatMap(request -> request instanceof GuardRequest.Configure found
                            ? Optional.of(found.config())
                            : Optional.empty());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    void writeConfig(GuardConfig config) throws IOException {
        replace("config", LeaseCodec.encode(new GuardRequest.Configure(config, false)));
    }

    /** Reads the handover, which can be used only once. */
    GuardHandover takeHandover() throws IOException {
        Path file = directory.resolve("handover");
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);
        return LeaseCodec.handover(bytes).orElseThrow(() -> new IOException(file + " is malformed"));
    }

    void writeHandover(GuardHandover handover) throws IOException {
        replace("handover", LeaseCodec.encode(handover));
    }

    /** Tells the unit's reload command, which waits for this, how the upgrade has ended. */
    void endUpgrade(boolean hasSucceeded) throws IOException {
        Files.deleteIfExists(directory.resolve("handover"));
        if (!hasSucceeded) {
            Files.write(directory.resolve("not-upgraded"), new byte[0]);
        }
        Files.deleteIfExists(directory.resolve("upgrading"));
    }

    /** Returns whether a guard has promised a reset. If it has died, its successor must not feed the device. */
    boolean isLeased() {
        return Files.exists(directory.resolve("leased"));
    }

    void setLeased(boolean isLeased) throws IOException {
        if (isLeased) {
            Files.write(directory.resolve("leased"), new byte[0]);
        } else {
            Files.deleteIfExists(directory.resolve("leased"));
        }
    }

    /** Returns the value that the first caller since the boot or {@link #forgetClock} has passed. */
    long suspendedAtFirstStart(long suspendedMillis) throws IOException {
        Path file = directory.resolve("suspended");
        if (!Files.exists(file)) {
            replace(
                    "suspended",
                    ByteBuffer.allocate(Long.BYTES).putLong(suspendedMillis).array());
        }
        return ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
    }

    /** No time outlives a clean stop, and the machine may sleep before the next start. */
    void forgetClock() throws IOException {
        Files.deleteIfExists(directory.resolve("suspended"));
    }

    private void replace(String name, byte[] content) throws IOException {
        Path draft = Files.write(directory.resolve(name + ".new"), content);
        Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
