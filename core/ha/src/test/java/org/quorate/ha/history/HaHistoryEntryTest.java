package org.quorate.ha.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The event log must survive an upgrade from 65aee783, which named no services and nodes, and a downgrade to it. */
class HaHistoryEntryTest {
    /** That release has written this file. Never regenerate it. */
    private static final Path OLD_LOG = Path.of("src/test/resources/events-version-1/manager-events");

    /** That release skips the lines that do not match this. */
    private static final Pattern OLD_LINE = Pattern.compile("1 (\\d{1,18}) (\\S+) ([a-z]+) ([a-z-]+) ([a-z]+) (.*)");

    private static final HaHistoryEntry NEW_ENTRY =
            new HaHistoryEntry(7, "b", "crm", "service-given-up", "warning", "new", "vm:1", "a");

    @Test
    void anOldLogIsReadWholeAndCanBeContinued() throws IOException {
        String log = Files.readString(OLD_LOG) + NEW_ENTRY.line();
        List<HaHistoryEntry> entries = HaHistoryEntry.parse(log);
        assertThat(entries).hasSize(4).endsWith(NEW_ENTRY);
        assertThat(String.join("", entries.stream().map(HaHistoryEntry::line).toList()))
                .isEqualTo(log);
    }

    @Test
    void theOldReaderLosesOnlyTheServiceAndTheNode() {
        assertThat(NEW_ENTRY.line().lines().filter(OLD_LINE.asMatchPredicate()))
                .containsExactly("1 7 b crm service-given-up warning new");
    }
}
