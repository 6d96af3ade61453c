package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.config.cmap.CmapValue;

class TokenRotationSamplerTest {
    @Test
    void tenLooksMakeALine() {
        List<String> history = new ArrayList<>();
        AtomicInteger looks = new AtomicInteger();
        TokenRotationSampler times = new TokenRotationSampler(
                _ -> Map.of(
                        "stats.srp.mtt_rx_token",
                        CmapValue.u32(looks.incrementAndGet()),
                        "stats.srp.mcast_retx",
                        CmapValue.u64(3L * looks.get())),
                (data, text) -> history.add(data.encode() + ": " + text));
        for (long second = 0; second <= 1200; second++) {
            times.afterInputs(second * 1_000_000_000);
        }
        assertThat(history)
                .containsExactly(
                        "token-times amount=6: Token rotation: 6 ms on average, 10 ms in the worst minute; 30 packets were retransmitted",
                        "token-times amount=16: Token rotation: 16 ms on average, 20 ms in the worst minute; 30 packets were retransmitted");
    }
}
