package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.GuardedService;

@Timeout(60)
class ServiceInspectorTest {
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

    private static List<GuardedService> service(String sid) {
        return List.of(new GuardedService(sid, 1, OnIsolation.KILL, 0, true));
    }

    private String inspect(String sid, String state) throws InterruptedException {
        new ServiceInspector((_, _) -> Optional.of("Id=db.service\nActiveState=" + state), results::add)
                .inspect(service(sid), () -> results.add("runs"));
        return results.take();
    }

    @Test
    void onlyAServiceThatIsUpCounts() throws InterruptedException {
        assertThat(inspect("systemd:db.service", "active")).isEqualTo("runs");
        for (String state : List.of("failed", "inactive", "activating", "deactivating")) {
            assertThat(inspect("systemd:db.service", state)).isEqualTo("systemd:db.service does not run");
        }
        assertThat(inspect("ip:127.0.0.1", "")).isEqualTo("runs");
        assertThat(inspect("ip:192.0.2.77", "")).endsWith("is on no interface");
    }

    @Test
    void aCheckThatHangsBlocksNoCallerAndProvesNothing() throws InterruptedException {
        Semaphore timeout = new Semaphore(0);
        ServiceInspector inspector = new ServiceInspector(
                (_, _) -> {
                    timeout.acquireUninterruptibly();
                    return Optional.empty();
                },
                results::add);
        inspector.inspect(service("systemd:db.service"), () -> results.add("runs"));
        inspector.inspect(List.of(), () -> results.add("a second check"));
        timeout.release();
        assertThat(results.take()).contains("did not finish");
    }
}
