package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TransmitQueueProbeTest {
    private final CompletableFuture<Boolean> isRingSound = new CompletableFuture<>();

    /** Its clock does not advance, so a probe that waits for corosync until the end of this time never returns. */
    private final ProbeDeadline tight =
            ProbeDeadline.of(new ProbeClock(() -> 0, () -> 1), Duration.ofMillis(500), Duration.ofSeconds(60));

    private int readings;

    @Test
    void aQueueThatOnlyDropsOrHoldsIsStuck() {
        assertThat(TransmitQueueProbe.compare(queue(70, 3, 0), queue(70, 9, 0)).get("eno1"))
                .contains("fq_codel", "dropped 6 packets");
        assertThat(TransmitQueueProbe.compare(queue(70, 0, 5), queue(70, 0, 8)).get("eno1"))
                .endsWith("held 8");
    }

    @Test
    void anIdleOrCongestedQueueIsNot() {
        assertThat(TransmitQueueProbe.compare(queue(70, 3, 0), queue(70, 3, 1))).isEmpty();
        assertThat(TransmitQueueProbe.compare(queue(70, 3, 5), queue(900, 9, 8)))
                .isEmpty();
    }

    @Test
    void theQueuesAreReadInTimeAlthoughCorosyncNeverAnswers() throws IOException, InterruptedException {
        assertThat(TransmitQueueProbe.read(isRingSound, tight, this::dropping)).containsOnlyKeys("eno1");
    }

    @Test
    void theyAreNotReadForASoundRing() throws IOException, InterruptedException {
        isRingSound.complete(true);

        assertThat(TransmitQueueProbe.read(isRingSound, tight, this::dropping)).isEmpty();
        assertThat(readings).isZero();
    }

    @Test
    void aLateAnswerOfASoundRingEndsTheProbe() throws IOException, InterruptedException {
        assertThat(TransmitQueueProbe.read(isRingSound, tight, () -> {
                    isRingSound.complete(true);
                    return dropping();
                }))
                .isEmpty();
        assertThat(readings).isOne();
    }

    private String dropping() {
        return queue(70, ++readings, 0);
    }

    private static String queue(int sentBytes, int dropped, int waiting) {
        return """
                qdisc fq_codel 0: dev eno1 parent :2 limit 10240p flows 1024
                 Sent %d bytes 1 pkt (dropped %d, overlimits 0 requeues 0)
                 backlog 12Kb %dp requeues 0
                """.formatted(sentBytes, dropped, waiting);
    }
}
