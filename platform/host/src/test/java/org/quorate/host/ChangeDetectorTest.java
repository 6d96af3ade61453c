package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeDetectorTest {
    private static List<Integer> duePolls(ChangeDetector detector, Object value, int polls) {
        return IntStream.range(0, polls)
                .filter(_ -> detector.isDue(value))
                .boxed()
                .toList();
    }

    @Test
    void eachChangeMakesTheWorkDueAtOnceAndOnceMore(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        ChangeDetector detector = new ChangeDetector(directory.resolve("other"), file);
        assertThat(duePolls(detector, "a", 5)).as("at the start").containsExactly(0, 1);
        Files.createFile(file);
        assertThat(duePolls(detector, "a", 5)).as("created").containsExactly(0, 1);
        Files.move(Files.createFile(directory.resolve("new")), file, StandardCopyOption.ATOMIC_MOVE);
        assertThat(duePolls(detector, "a", 5)).as("replaced").containsExactly(0, 1);
        Files.delete(file);
        assertThat(duePolls(detector, "a", 5)).as("deleted").containsExactly(0, 1);
        assertThat(duePolls(detector, "b", 5)).as("another value").containsExactly(0, 1);
    }

    @Test
    void aChangeThatKeepsTheSizeAndTheModificationTimeIsNoticedAtOnce(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");
        FileTime modified = Files.getLastModifiedTime(file);
        Object ctime = Files.getAttribute(file, "unix:ctime");
        ChangeDetector detector = new ChangeDetector(file);
        assertThat(duePolls(detector, "a", 5)).containsExactly(0, 1);

        Files.writeString(file, "new");
        // Unlike real polls, those above may fall into one tick of the kernel's clock.
        do {
            Files.setLastModifiedTime(file, modified);
        } while (Files.getAttribute(file, "unix:ctime").equals(ctime));

        assertThat(duePolls(detector, "a", 5)).containsExactly(0, 1);
    }

    @Test
    void theWorkIsNeverSkippedForGood() {
        assertThat(duePolls(new ChangeDetector(), "a", 70)).containsExactly(0, 1, 32, 63);
    }
}
