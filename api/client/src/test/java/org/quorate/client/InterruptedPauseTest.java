package org.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.client.connection.ClientScheduler;

class InterruptedPauseTest {
    @Test
    void anInterruptedThreadStillPausesBetweenRetries() {
        int retries = 0;
        long end = System.nanoTime() + 100_000_000;
        Thread.currentThread().interrupt();
        while (System.nanoTime() - end < 0) {
            ClientScheduler.MACHINE.pause(10_000_000);
            retries++;
        }

        assertThat(Thread.interrupted()).isTrue();
        assertThat(retries).isLessThan(30);
    }
}
