package org.quorate.system;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A lenient reader of examples would let {@link GettingStartedTest} pass with a wrong page. */
class ConsoleExampleTest {
    @Test
    void everyCommandOfEveryBlockIsRead() {
        List<ConsoleExample> examples =
                ConsoleExample.of("```console\n$ a\n$ b # exits with 2\nx\n```\nText.\n```console\n$ c\n```\n");

        assertThat(examples)
                .containsExactly(
                        new ConsoleExample("a", ""),
                        new ConsoleExample("b # exits with 2", "x\n"),
                        new ConsoleExample("c", ""));
        assertThat(examples).extracting(ConsoleExample::exitStatus).containsExactly(0, 2, 0);
    }

    @Test
    void aCommandThatWouldNotRunIsRefused() {
        for (String page : List.of("```\n$ a\n```\n", "```console\na\n```\n", "    a\n", "Run `./quorate up`.\n")) {
            assertThatIllegalArgumentException().as(page).isThrownBy(() -> ConsoleExample.of(page));
        }
    }

    @Test
    void onlyAnEllipsisStandsForOtherLines() {
        ConsoleExample example = new ConsoleExample("c", "a\n…\nb\n");

        assertThat(List.of("a\nb\n", "a\nx\n\nb\n")).allMatch(printed -> example.shows(printed, identity()));
        assertThat(List.of("a\n", "b\na\n", "a\nxb\n", "x\na\nb\n", "a\nb\nx\n"))
                .noneMatch(printed -> example.shows(printed, identity()));
    }
}
