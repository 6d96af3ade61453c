package org.quorate.ha.placement;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RrdFiguresTest {
    @ParameterizedTest
    @CsvSource({":1:2:3:4:900:0, 900", ":1:2:3:4:0:0, 0", ":1:2:3:4:U:0, 500", ":1:2:3:4::0, 500", "'', 500"})
    void aGuestUsesItsMemoryOnTheHostIfThatIsAnnounced(String rest, double memory) {
        String line = "pve-vm-9.0/100:60:web:running:0:1800000000:2:0.5:1000:500:64:0" + rest + "\n";
        RrdFigures figures = new RrdFigures(line, Set.of("a"), Map.of("vm:100", "a"));
        assertThat(requireNonNull(figures.measured().services().get("vm:100")).memory())
                .isEqualTo(memory);
    }
}
