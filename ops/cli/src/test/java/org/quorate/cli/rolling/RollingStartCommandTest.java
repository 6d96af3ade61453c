package org.quorate.cli.rolling;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class RollingStartCommandTest {
    /** The invalid timeout ends each call before it reaches the machine. */
    @ParameterizedTest
    @CsvSource({
        "upgrade --yes all, an option follows",
        "upgrade --reboot, an option follows",
        "'-- ', name is empty",
        "--yes upgrade all, --timeout must be",
        "--yes -- upgrade --yes -- all, --timeout must be"
    })
    void theProgramLosesNoneOfItsOptions(String words, String error) {
        RollingStartCommand.Run run = new CommandLine(new RollingCommand())
                .parseArgs(("run --timeout 1 " + words).split(" ", -1))
                .asCommandLineList()
                .getLast()
                .getCommand();
        assertThatThrownBy(run::call).hasMessageContaining(error);
    }
}
