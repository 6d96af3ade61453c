package org.quorate.system;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the disk's faults take effect, because the tests that use it would also pass on a healthy disk. */
class LoopDiskTest extends InteropTest {
    @BeforeAll
    static void requireDevices() {
        requireLoopDisk();
    }

    @Test
    void delaysSyncsAndUncachedReads() throws IOException {
        Duration fault = Duration.ofMillis(200);
        Path file;
        try (LoopDisk disk = LoopDisk.create()) {
            file = disk.root().resolve("file");
            LoopDisk.Counters before = disk.counters();
            Deadline end = Deadline.in(fault.minusMillis(1));
            disk.hang(fault);
            Files.writeString(file, "text", CREATE, SYNC);
            assertTrue(end.passed());

            disk.dropCaches();
            end = Deadline.in(fault.minusMillis(1));
            disk.slowDown(fault);
            assertEquals("text", Files.readString(file));
            assertTrue(end.passed());
            LoopDisk.Counters used = disk.counters().since(before);
            assertTrue(used.sectorsRead() > 0 && used.bytesWritten() > 0 && used.flushes() > 0, used::toString);
            disk.hang(Duration.ofMinutes(2));
        }
        assertFalse(Files.exists(file.getParent()));
    }

    @ParameterizedTest
    @EnumSource
    void losesWhatWasNotSynced(LoopDisk.PowerCut variant) throws IOException {
        int pages = 64;
        try (LoopDisk disk = LoopDisk.create()) {
            Path synced = Files.writeString(disk.root().resolve("synced"), "text", CREATE, SYNC);
            Path unsynced = disk.root().resolve("unsynced");
            // The kernel may cache one large write as a unit, which cannot be torn.
            for (int page = 0; page < pages; page++) {
                Files.writeString(unsynced, "x".repeat(4096), CREATE, StandardOpenOption.APPEND);
            }
            disk.cutPower(variant);
            disk.powerOn();
            assertEquals("text", Files.readString(synced));
            switch (variant) {
                case UNSYNCED_LOST -> assertFalse(Files.exists(unsynced));
                case NAMES_WITHOUT_DATA -> assertEquals(0, Files.size(unsynced));
                case TORN_FILES -> {
                    int kept = Files.readString(unsynced).replace("\0", "").length() / 4096;
                    assertTrue(kept > 0 && kept < pages, kept + " pages were kept");
                }
            }
        }
    }
}
