package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.UnknownReason;

class ProbeExecutorTest {
    @Test
    void whatHangsIsUnknownAndIsNotAskedAgain() {
        ProbeExecutor probeExecutor = new ProbeExecutor();
        CountDownLatch end = new CountDownLatch(1);
        Callable<Integer> question = () -> {
            end.await();
            return 1;
        };
        assertThat(probeExecutor.ask("the disk", question).orNull(ProbeDeadline.of(Duration.ZERO)))
                .isNull();
        assertThat(probeExecutor.ask("the disk", () -> 7).orNull(ProbeDeadline.of(Duration.ofMinutes(1))))
                .isNull();
        assertThat(probeExecutor.takeUnknown()).containsExactly(Map.entry("the disk", UnknownReason.TIMED_OUT));
        end.countDown();
    }

    @Test
    void aSourceThatDoesNotApplyIsNeitherAskedNorUnknown() {
        ProbeExecutor probeExecutor = new ProbeExecutor();
        assertThat(probeExecutor.askIf(false, "the firewall", () -> 7, 0).orNull(ProbeDeadline.of(Duration.ZERO)))
                .isZero();
        assertThat(probeExecutor.takeUnknown()).isEmpty();
    }

    @Test
    void aProgramThatHangsIsGivenUp() {
        assertThatThrownBy(() -> ProbeSubprocess.output(ProbeDeadline.of(Duration.ofMillis(100)), "sleep", "600"))
                .isInstanceOf(ProbeDeadline.DeadlineExceededException.class);
        assertThatThrownBy(() -> ProbeSubprocess.output(
                        ProbeDeadline.of(Duration.ofMinutes(1)), "sh", "-c", "echo why >&2; exit 3"))
                .hasMessage("why");
    }

    @Test
    void aProgramThatTimedOutIsForgottenWithoutAProbeOfADiskOrMount() throws IOException {
        assertThatThrownBy(() -> ProbeSubprocess.output(ProbeDeadline.of(Duration.ofMillis(50)), "sleep", "601"))
                .isInstanceOf(ProbeDeadline.DeadlineExceededException.class);
        assertThat(ProbeSubprocess.output(ProbeDeadline.of(Duration.ofMinutes(1)), "echo", "next"))
                .isEqualTo("next\n");
        assertThat(ProbeSubprocess.isRemembered("601")).isFalse();
    }

    @Test
    void aKeyInTheFileIsNotTold() {
        CorosyncSettings settings = ConfigFileProbe.settings(
                "totem {\nversion: 2\nsecauth: on\nkey: hush\n}\nnodelist {\nnode {\nnodeid: 7\nring0_addr: a\n}\n}\n");
        assertThat(settings.values().toString()).doesNotContain("hush");
        assertThat(settings.isEncrypted()).isTrue();
        assertThat(settings.nodes())
                .containsExactly(new CorosyncSettings.ConfiguredNode(7, "a", 1, new TreeMap<>(Map.of(0, "a"))));
    }

    @Test
    void whatDependsOnALateProbeIsUnknownToo() {
        ProbeExecutor probeExecutor = new ProbeExecutor();
        probeExecutor.note(NodeFacts.TREE, UnknownReason.TIMED_OUT);
        probeExecutor.noteIfLate(NodeFacts.TREE, NodeFacts.HA_FILES);
        probeExecutor.noteIfLate(NodeFacts.CONF, NodeFacts.PINGS);
        assertThat(probeExecutor.takeUnknown()).containsOnlyKeys(NodeFacts.TREE, NodeFacts.HA_FILES);
    }
}
