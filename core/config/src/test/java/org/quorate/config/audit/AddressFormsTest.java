package org.quorate.config.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.IpAddress;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;

final class AddressFormsTest {
    private static List<ConfigurationProblem> problems(String address) {
        return ConfigurationAudit.here(
                        SampleConfigurations.PATH,
                        SampleConfigurations.machineWith(SampleConfigurations.edited("10.20.0.3", address)),
                        StartupDryRun.NONE)
                .problems();
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/addresses.tsv", delimiter = '\t')
    void anAddressIsReadAsCorosyncReadsIt(String text, String expected) {
        String file =
                "totem {\nversion: 2\n}\nnodelist {\nnode {\nname: node1\nnodeid: 1\nring0_addr: " + text + "\n}\n}\n";
        String read =
                switch (ConfigurationReader.read(SampleConfigurations.PATH, SampleConfigurations.machineWith(file))) {
                    case ConfigurationResult.Accepted accepted ->
                        accepted.configuration()
                                .cluster()
                                .localMember()
                                .address(0)
                                .orElseThrow()
                                .toString();
                    case ConfigurationResult.Refused refused ->
                        refused.error().code() == ErrorCode.UNRESOLVED_ADDRESS ? "refused" : refused.text();
                };
        assertThat(read).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"010.0.0.1", "10.0.0.00", "10.1", "0xa.0.0.1", "::ffff:010.0.0.1"})
    void theStrictParserRefusesWhatProgramsDisagreeOn(String text) {
        assertThat(IpAddress.parse(text)).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.20.0.010 | The address 10.20.0.010 is read as 10.20.0.8, because a number with a leading zero is octal
            10.20.3     | The address 10.20.3 is read as 10.20.0.3
            0xa.20.0.3  | The address 0xa.20.0.3 is read as 10.20.0.3
            """)
    void anUnusualFormIsAWarning(String text, String warning) {
        assertThat(problems(text))
                .singleElement()
                .extracting(ConfigurationProblem::kind, ConfigurationProblem::line, ConfigurationProblem::what)
                .containsExactly(ConfigurationProblem.Kind.WARNING, 21, warning);
    }

    @Test
    void anOctalNumberWithTheDigitEightIsAnError() {
        assertThat(problems("10.20.0.08"))
                .singleElement()
                .extracting(ConfigurationProblem::kind, ConfigurationProblem::line, ConfigurationProblem::remedy)
                .containsExactly(ConfigurationProblem.Kind.ERROR, 21, AddressWarnings.DECIMAL_REMEDY);
    }
}
