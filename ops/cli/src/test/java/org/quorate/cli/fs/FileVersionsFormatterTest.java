package org.quorate.cli.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FileVersionsFormatterTest {
    private final List<String> large =
            IntStream.range(0, 100_000).mapToObj(Integer::toString).toList();

    private List<String> hunksAfterChanging(int... lines) {
        List<String> changed = new ArrayList<>(large);
        IntStream.of(lines).forEach(line -> changed.set(line, "x"));
        return FileVersionsFormatter.hunks(large, changed);
    }

    @Test
    void aSmallChangeOfALargeFileHasASmallDifference() {
        assertThat(hunksAfterChanging()).isEmpty();
        assertThat(hunksAfterChanging(0)).containsExactly("@@ -1,4 +1,4 @@", "-0", "+x", " 1", " 2", " 3");
        assertThat(hunksAfterChanging(500, 900))
                .filteredOn(line -> line.matches("[-+].*"))
                .containsExactly("-500", "+x", "-900", "+x");
    }

    @Test
    void aLongStretchBetweenChangesCountsAsReplaced() {
        assertThat(hunksAfterChanging(10, 50_009))
                .hasSize(1 + 3 + 2 * 50_000 + 3)
                .startsWith("@@ -8,50006 +8,50006 @@");
    }

    @Test
    void aNewFileHasOnlyAddedLines() {
        assertThat(FileVersionsFormatter.hunks(List.of(), List.of("a", "b")))
                .containsExactly("@@ -0,0 +1,2 @@", "+a", "+b");
    }
}
