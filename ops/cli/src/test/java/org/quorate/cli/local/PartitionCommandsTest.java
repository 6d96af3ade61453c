package org.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;

class PartitionCommandsTest {
    @Test
    void groupsOfACutAreRead() throws CommandFailure {
        assertThat(PartitionCommands.Partition.parse("1,2/3", 4)).isEqualTo(Map.of(1, 0, 2, 0, 3, 1, 4, 2));
        assertThat(PartitionCommands.Partition.parse("2", 2)).isEqualTo(Map.of(2, 0, 1, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1,,2", "1/", "0/1", "1/4", "1,1", "1/2,1", "x"})
    void groupsThatMakeNoSenseAreWrongUse(String groups) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> PartitionCommands.Partition.parse(groups, 3))
                .matches(failure -> failure.exitCode() == ExitCode.USAGE);
    }
}
