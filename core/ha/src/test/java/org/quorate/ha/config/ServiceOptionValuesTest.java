package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaException;

class ServiceOptionValuesTest {
    @Test
    void parametersKeepTheirOrderAndTheirText() {
        assertThat(AgentParameters.parse("z=a=b  a='x \"y\"' m=\"it's\" empty= shell=$(id)\\n"))
                .containsExactly(
                        entry("z", "a=b"),
                        entry("a", "x \"y\""),
                        entry("m", "it's"),
                        entry("empty", ""),
                        entry("shell", "$(id)\\n"));
        assertThat(AgentParameters.parse("")).isEmpty();
    }

    @Test
    void malformedParametersAreRefusedWithoutQuotingThem() {
        Map.of(
                        "a=1 secret",
                        "character 5",
                        "a='secret",
                        "character 1",
                        "a='x'secret",
                        "character 1",
                        "1a=secret",
                        "character 1",
                        "a=secret a=2",
                        "'a' is given twice",
                        "a=secret\nb=2",
                        "control characters")
                .forEach((text, reason) -> assertThatThrownBy(() -> AgentParameters.parse(text))
                        .isInstanceOf(HaException.class)
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("secret"));
    }

    @Test
    void eachFormOfACheckIsRead() {
        assertThat(HealthCheck.parse("tcp:80")).isEqualTo(new HealthCheck.Tcp("localhost", 80));
        assertThat(HealthCheck.parse("tcp:db.example:65535")).isEqualTo(new HealthCheck.Tcp("db.example", 65_535));
        assertThat(HealthCheck.parse("tcp:[2001:db8::1]:1")).isEqualTo(new HealthCheck.Tcp("2001:db8::1", 1));
        assertThat(HealthCheck.parse("https://[::1]:8443/a?b"))
                .isEqualTo(new HealthCheck.Http("https://[::1]:8443/a?b"));
        assertThat(HealthCheck.parse("exec:test -e 'a b'")).isEqualTo(new HealthCheck.Command("test -e 'a b'"));
    }

    @Test
    void aMalformedCheckIsRefused() {
        for (String text : List.of(
                "",
                "exec: ",
                "tcp:",
                "tcp:::1:80",
                "http://",
                "http://user:word@host/",
                "ftp://host/",
                "http://a b/")) {
            assertThatThrownBy(() -> HealthCheck.parse(text))
                    .isInstanceOf(HaException.class)
                    .hasMessageContaining("is not a");
        }
        for (String text : List.of("tcp:0", "tcp:65536", "http://host:65536/")) {
            assertThatThrownBy(() -> HealthCheck.parse(text)).hasMessageContaining("from 1 to 65535");
        }
    }
}
