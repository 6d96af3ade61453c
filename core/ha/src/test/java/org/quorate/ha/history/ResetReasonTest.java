package org.quorate.ha.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResetReasonTest {
    private static ResetReason after(String... kinds) {
        return ResetReason.of(Stream.of(kinds)
                .map(kind -> new HaHistoryEntry(
                        0, "boot", HaHistoryEntry.GUARD, kind, HaHistoryEntry.ERROR, "It was " + kind + "."))
                .toList());
    }

    @Test
    void aContainmentThatWasNeverVerifiedExplainsTheReset() {
        ResetReason reason = after(HaHistoryEntry.LEASE_LOST, HaHistoryEntry.FEEDING_STOPPED);
        assertThat(reason.isReset()).isTrue();
        assertThat(reason.text()).containsSubsequence("It was lease-lost.", "It was feeding-stopped.");
    }

    @Test
    void aContainmentAtTheLastMomentIsNoReset() {
        assertThat(after(HaHistoryEntry.LEASE_LOST, HaHistoryEntry.FEEDING_STOPPED, HaHistoryEntry.CONTAINED)
                        .isReset())
                .isFalse();
    }
}
