package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransmitQueueProbeTest {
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

    private static String queue(int sentBytes, int dropped, int waiting) {
        return """
                qdisc fq_codel 0: dev eno1 parent :2 limit 10240p flows 1024
                 Sent %d bytes 1 pkt (dropped %d, overlimits 0 requeues 0)
                 backlog 12Kb %dp requeues 0
                """.formatted(sentBytes, dropped, waiting);
    }
}
