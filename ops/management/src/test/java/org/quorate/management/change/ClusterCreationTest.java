package org.quorate.management.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;

class ClusterCreationTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "default | clustername:testcluster",
                "two-links-prio | clustername:prod-1 link0:10.10.10.1,priority=15 link1:priority=20,address=10.20.20.1",
                "link3-only-votes | clustername:x link3:fd00::1,priority=0 votes:2 nodeid:7 token-coefficient:0"
            })
    void theFileIsTheOriginals(String name, String words) throws IOException {
        ValidatedParameters parameters = ClusterCreation.PARAMETERS.check(Stream.of(words.split(" "))
                .map(word -> word.split(":", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        assertThat(ClusterCreation.conf(parameters, "hp1", "10.0.0.1").toBytes())
                .asString(UTF_8)
                .isEqualTo(Files.readString(Path.of("src/test/resources/create-" + name + ".conf")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\n}\ntotem {", "a b", "a,b", "fe80::1%x\ny", "a,colour=red", "-oProxyCommand=x"})
    void nothingButAnAddressGetsIntoTheFile(String link) {
        assertThatThrownBy(() -> ClusterCreation.PARAMETERS.check(Map.of("clustername", "x", "link0", link)))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        exception -> assertThat(exception.errors()).containsOnlyKeys("link0"));
    }
}
