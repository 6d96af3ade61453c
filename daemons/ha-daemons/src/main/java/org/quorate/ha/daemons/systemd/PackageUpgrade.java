package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Tells whether dpkg is at work. Packages of databases stop their unit before they are unpacked, and start it when they are set up. */
final class PackageUpgrade {
    /** This directory has files while dpkg changes packages, and after it has crashed. */
    static final String JOURNAL = "var/lib/dpkg/updates";

    /** apt runs dpkg several times, with pauses shorter than this. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private PackageUpgrade() {}

    static boolean isUnderWay(Path root) throws IOException {
        Path journal = root.resolve(JOURNAL);
        if (!Files.exists(journal)) {
            return false;
        }
        Duration age = Duration.between(Files.getLastModifiedTime(journal).toInstant(), Instant.now());
        if (age.abs().compareTo(PAUSE) < 0) {
            return true;
        }
        // apt holds the lock also while it downloads or waits for an answer.
        try (Stream<Path> entries = Files.list(journal)) {
            return entries.findAny().isPresent()
                    && Files.readString(root.resolve("proc/locks"))
                            .contains(":" + Files.getAttribute(journal.resolveSibling("lock"), "unix:ino") + ' ');
        }
    }
}
