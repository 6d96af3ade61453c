package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.HaException;

class ResourceSecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check   | exec:true                    | true
            check   | http://localhost/?token=word | true
            check   | exce:login word              | true
            check   | http://localhost/health      | false
            check   | tcp:80                       | false
            params  | a=b                          | true
            params  | private:7                    | false
            comment | exec:true                    | false
            """)
    void commandsQueriesAndParametersAreSecret(String key, String value, boolean isSecret) {
        assertThat(ResourceSecrets.isSecret(key, value)).isEqualTo(isSecret);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void onlyTheValueOfALineChanges(String end) {
        String value = "exec:test \"$1\" = '\\0'";
        String text =
                String.join(end, "# params are below", "ip: 192.0.2.1", "  check\t" + value, "\tcheck-interval 5");
        String concealed = ResourceSecrets.conceal(text, _ -> "private:7");

        assertThat(concealed).isEqualTo(text.replace(value, "private:7"));
        assertThat(ResourceSecrets.reveal(concealed, Map.of("priv/ha-secrets/7", value + "\n")::get))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\u2028", "\u0085", "\f"})
    void aCommentCannotReferToASecret(String separator) {
        String text = "ip: 192.0.2.1\n\tcomment a" + separator + "\tcheck private:7\n";
        assertThat(ResourceSecrets.reveal(text, _ -> "exec:secret")).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"check, private:7", "check, (hidden)", "params, private:7", "params, (hidden)"})
    void neitherAReferenceNorTheMaskIsAValue(String key, String value) {
        assertThatThrownBy(() -> PropertyValues.check("ocf", key, value)).isInstanceOf(HaException.class);
    }

    @Test
    void aWarningDoesNotQuoteAMistypedCommand() {
        List<String> warnings = new ArrayList<>();
        SectionFile file = SectionFormat.UNITS.parse("ip: 192.0.2.1\n\tcheck exce:login hunter2\n", warnings::add);

        assertThat(file.isIntact()).isFalse();
        assertThat(warnings).singleElement().asString().contains("'exce:login ...'");
    }

    @Test
    void aReaderWithoutTheSecretsSeesNoDamage() {
        String text = ResourceSecrets.withoutReferences("ip: 192.0.2.1\n\tcheck private:7\n\tstate stopped\n");
        assertThat(SectionFormat.UNITS.parse(text, _ -> {}).get("ip:192.0.2.1"))
                .contains(Section.of("ip", "192.0.2.1").with("state", "stopped"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            mysqladmin -phunter2 ping           | mysqladmin: 'hunter2' is wrong  | mysqladmin: '(hidden)' is wrong
            curl http://ann:hunter2@db/         | hunter2.                        | (hidden).
            WORD=hunter2 login                  | bad word hunter2                | bad word (hidden)
            login --password=a:b:c              | password a:b:c refused          | password (hidden) refused
            login --connect-timeout /etc/my.cnf | cannot connect with /etc/my.cnf | cannot connect with /etc/my.cnf
            """)
    void anOutputLosesWhatItRepeatsOfTheArguments(String line, String output, String shown) {
        assertThat(ResourceSecrets.hide(output, new HealthCheck.Command(line))).isEqualTo(shown);
    }

    @Test
    void aValueIsHiddenInTheMiddleOfAWordToo() {
        String output = "GET http://db/hunter22/status?key=hunter22&full=1 as admin/hunter22 has failed";
        for (String line : List.of("KEY=hunter22 /usr/local/bin/probe", "curl -u admin:hunter22 localhost")) {
            assertThat(ResourceSecrets.hide(output, new HealthCheck.Command(line)))
                    .contains("has failed")
                    .doesNotContain("hunter22");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"WORD=hun\\!ter login", "login hun'!'ter", "login \"hun\"\\!ter"})
    void aValueIsHiddenAsTheShellPassesItOn(String line) {
        assertThat(ResourceSecrets.hide("hun!ter is wrong", new HealthCheck.Command(line)))
                .isEqualTo("(hidden) is wrong");
    }
}
