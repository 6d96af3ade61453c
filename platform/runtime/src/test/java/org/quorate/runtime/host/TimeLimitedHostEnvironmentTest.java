package org.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.config.host.HostEnvironment;

@Timeout(30)
final class TimeLimitedHostEnvironmentTest {
    @Test
    void anAbandonedReadIsContinuedAndTheNextOneIsFresh() throws InterruptedException {
        Semaphore disk = new Semaphore(0);
        AtomicInteger calls = new AtomicInteger();
        HostEnvironment hanging = (HostEnvironment) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostEnvironment.class}, (_, _, _) -> {
                    disk.acquire();
                    return "answer " + calls.incrementAndGet();
                });
        try (TimeLimitedHostEnvironment host = new TimeLimitedHostEnvironment(hanging)) {
            assertThat(host.attempt(Duration.ofMillis(10), host::hostName)).isEmpty();
            Optional<String> late = host.attempt(Duration.ofDays(1), host::hostName);
            assertThat(late).isEmpty();

            disk.release(2);
            while (late.isEmpty()) {
                Thread.sleep(5);
                late = host.attempt(Duration.ZERO, host::hostName);
            }
            assertThat(late).contains("answer 1");
            assertThat(host.attempt(Duration.ofDays(1), host::hostName)).contains("answer 2");
        }
    }
}
