package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files without which systemd refuses to start a managed unit, and the units' fencing tokens. They are in memory, so after a boot
 * a unit is blocked before anything else is known.
 *
 * @param directory a directory that is emptied whenever the manager's process ends
 */
record Permits(Path directory, Path tokens) {
    Path file(String unit) {
        return directory.resolve(unit);
    }

    boolean isGranted(String unit) {
        return Files.exists(file(unit));
    }

    void grant(String unit) throws IOException {
        Files.createDirectories(directory);
        Files.write(file(unit), new byte[0]);
    }

    void revoke(String unit) throws IOException {
        Files.deleteIfExists(file(unit));
    }

    /** Sets the token for the next start, or none if it is 0. It stays, for the unit's restarts and stop commands. */
    void setToken(String unit, long token) throws IOException {
        if (token == 0) {
            Files.deleteIfExists(tokenFile(unit));
        } else {
            Files.createDirectories(tokens);
            Files.writeString(tokenFile(unit), "QUORATE_FENCING_TOKEN=" + token + "\n");
        }
    }

    /** systemd takes the path for a pattern, in which a backslash is special. No unit has a plus sign in its name. */
    Path tokenFile(String unit) {
        return tokens.resolve(unit.replace('\\', '+'));
    }
}
