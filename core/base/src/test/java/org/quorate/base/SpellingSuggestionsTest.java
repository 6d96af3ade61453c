package org.quorate.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpellingSuggestionsTest {
    private static final List<String> KNOWN =
            List.of("status", "start", "stop", "up", "partition", "--node", "--no-wait");

    @ParameterizedTest
    @CsvSource({
        "statsu, status",
        "strat, start",
        "stpo, stop",
        "pu, up",
        "part, partition",
        "--nodes, --node",
        "--nowait, --no-wait",
        "-node, --node"
    })
    void theNearestWordIsFound(String word, String expected) {
        assertThat(SpellingSuggestions.nearest(word, KNOWN)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"nosuch", "x", "''", "-z", "kill"})
    void nothingIsGuessed(String word) {
        assertThat(SpellingSuggestions.nearest(word, KNOWN)).isNull();
        assertThat(SpellingSuggestions.hint(word, KNOWN)).isEmpty();
    }

    @Test
    void optionsAreReadFromAHelpText() {
        String help = "-f : foreground\n--state-dir DIR : directory\n--pid-file FILE";
        assertThat(SpellingSuggestions.hint("--state-dri", help)).isEqualTo("; did you mean '--state-dir'?");
    }
}
