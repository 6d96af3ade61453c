package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));
        assertThat(duePolls(detector, "a", 5)).as("replaced by an older file").containsExactly(0, 1);
        Files.delete(file);
        assertThat(duePolls(detector, "a", 5)).as("deleted").containsExactly(0, 1);
        assertThat(duePolls(detector, "b", 5)).as("another value").containsExactly(0, 1);
    }

    @Test
    void theWorkIsNeverSkippedForGood() {
        assertThat(duePolls(new ChangeDetector(), "a", 70)).containsExactly(0, 1, 32, 63);
    }
}
