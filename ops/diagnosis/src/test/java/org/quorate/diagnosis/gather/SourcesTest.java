package org.quorate.diagnosis.gather;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Settings;

class SourcesTest {
    @Test
    void whatHangsIsUnknownAndIsNotAskedAgain() {
        Sources sources = new Sources();
        CountDownLatch end = new CountDownLatch(1);
        Callable<Integer> question = () -> {
            end.await();
            return 1;
        };
        assertThat(sources.ask("the disk", question).orNull(Budget.of(Duration.ZERO)))
                .isNull();
        assertThat(sources.ask("the disk", () -> 7).orNull(Budget.of(Duration.ofMinutes(1))))
                .isNull();
        assertThat(sources.takeUnknown()).containsExactly(Map.entry("the disk", NodeFacts.LATE));
        end.countDown();
    }

    @Test
    void aSourceThatDoesNotApplyIsNeitherAskedNorUnknown() {
        Sources sources = new Sources();
        assertThat(sources.askIf(false, "the firewall", () -> 7, 0).orNull(Budget.of(Duration.ZERO)))
                .isZero();
        assertThat(sources.takeUnknown()).isEmpty();
    }

    @Test
    void aProgramThatHangsIsGivenUp() {
        assertThatThrownBy(() -> Tool.output(Budget.of(Duration.ofMillis(100)), "sleep", "600"))
                .isInstanceOf(Budget.Late.class);
        assertThatThrownBy(() -> Tool.output(Budget.of(Duration.ofMinutes(1)), "sh", "-c", "echo why >&2; exit 3"))
                .hasMessage("why");
    }

    @Test
    void aProgramThatTimedOutIsForgottenWithoutAProbeOfADiskOrMount() throws IOException {
        assertThatThrownBy(() -> Tool.output(Budget.of(Duration.ofMillis(50)), "sleep", "601"))
                .isInstanceOf(Budget.Late.class);
        assertThat(Tool.output(Budget.of(Duration.ofMinutes(1)), "echo", "next"))
                .isEqualTo("next\n");
        assertThat(Tool.isRemembered("601")).isFalse();
    }

    @Test
    void theTimeOfAskingIsNoSkew() {
        ObjectNode answer =
                FactsJson.MAPPER.createObjectNode().put("asked_ms", 1900).put("answered_ms", 3000);
        assertThat(FactsAnswer.skewMs(answer, 1000, 4000)).isZero();
        assertThat(FactsAnswer.skewMs(answer, 11_000, 14_000)).isEqualTo(-9100);
        assertThat(FactsAnswer.skewMs(answer, -9000, -6000)).isEqualTo(9000);
    }

    @Test
    void aKeyInTheFileIsNotTold() {
        Settings settings = ConfSource.settings(
                "totem {\nversion: 2\nsecauth: on\nkey: hush\n}\nnodelist {\nnode {\nnodeid: 7\nring0_addr: a\n}\n}\n");
        assertThat(settings.values().toString()).doesNotContain("hush");
        assertThat(settings.isEncrypted()).isTrue();
        assertThat(settings.nodes()).containsExactly(new Settings.Listed(7, "a", 1, new TreeMap<>(Map.of(0, "a"))));
    }
}
