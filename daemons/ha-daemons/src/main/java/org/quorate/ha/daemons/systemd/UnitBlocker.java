package org.quorate.ha.daemons.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.quorate.host.BlockedUnits;
import org.quorate.posix.file.DurableFile;

/**
 * Keeps the files that decide whether systemd starts a managed unit. The unit's drop-in is on disk, and asserts that a
 * permit exists. The permit is in memory, so after a boot the unit is blocked before anything else is known.
 */
final class UnitBlocker {
    private final Path unitDirectory;
    private final Path permits;
    private final Path tokens;

    UnitBlocker(Path unitDirectory, Path permits, Path tokens) {
        this.unitDirectory = unitDirectory;
        this.permits = permits;
        this.tokens = tokens;
    }

    /** Returns whether the unit has a drop-in, and nobody has changed it. */
    boolean isBlocked(String unit) throws IOException {
        try {
            return Arrays.equals(Files.readAllBytes(BlockedUnits.dropIn(unitDirectory, unit)), dropIn(unit));
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    void block(String unit) throws IOException {
        Path file = BlockedUnits.dropIn(unitDirectory, unit);
        Files.createDirectories(file.resolveSibling(""));
        DurableFile.replace(file, dropIn(unit), "rw-r--r--");
        DurableFile.syncDirectory(unitDirectory);
    }

    void unblock(String unit) throws IOException {
        Path file = BlockedUnits.dropIn(unitDirectory, unit);
        Files.deleteIfExists(file);
        Files.deleteIfExists(tokenFile(unit));
        Path directory = file.resolveSibling("");
        try (Stream<Path> others = Files.list(directory)) {
            if (others.findAny().isEmpty()) {
                Files.delete(directory);
            }
        }
    }

    /** Lets the unit start with this fencing token, or with none if it is 0. The token stays, for the unit's reload and stop commands. */
    void permit(String unit, long token) throws IOException {
        if (token == 0) {
            Files.deleteIfExists(tokenFile(unit));
        } else {
            Files.createDirectories(tokens);
            Files.writeString(tokenFile(unit), "QUORATE_FENCING_TOKEN=" + token + "\n");
        }
        Files.createDirectories(permits);
        Files.write(permits.resolve(unit), new byte[0]);
    }

    void revoke(String unit) throws IOException {
        Files.deleteIfExists(permits.resolve(unit));
    }

    /** systemd takes the path for a pattern, in which a backslash is special. No unit has a plus sign in its name. */
    private Path tokenFile(String unit) {
        return tokens.resolve(unit.replace('\\', '+'));
    }

    private byte[] dropIn(String unit) {
        return """
                # Quorate's HA manager decides on which node this unit runs; use 'ha-manager set' to start or stop it. The manager
                # deletes this file when the resource is removed or ignored. Without this file, the unit can run on two nodes at once.
                [Unit]
                AssertPathExists=%s
                Before=quorate-ha-services.target
                After=watchdog-mux.service
                [Service]
                EnvironmentFile=-%s
                # The manager restarts the unit, and moves it if it keeps failing. systemd's restarts would hide the failures.
                Restart=no
                RestartForceExitStatus=
                """.formatted(permits.resolve(unit), tokenFile(unit)).getBytes(UTF_8);
    }
}
