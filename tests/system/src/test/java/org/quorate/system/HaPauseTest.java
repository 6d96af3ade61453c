package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a short failover time, an outage pauses the services, and aborts the connections that have unsent data. */
@Tag("soak")
class HaPauseTest extends HaLeaseTestBase {
    private static final String ADDRESS = "10.77.0.100";
    private static final String NGINX = "systemd:nginx.service";
    private static final String CONNECTIONS = "ss -Htn state established sport 80";

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    void servicesAndNginx() throws IOException {
        fiveUnits();
        nodes().forEach(node -> node.output("truncate -s 100M /var/www/html/large"));
        one.output("ha-manager add ip:" + ADDRESS + " && ha-manager add " + NGINX + " --after ip:" + ADDRESS);
        addServices();
    }

    @Test
    @MachineTestStep(from = "servicesAndNginx")
    void theSameProcessesContinueAfterAnOutage() {
        BootedMachine server = serverOf(NGINX);
        BootedMachine client = server.equals(one) ? two : one;
        String fetch = "curl -fsm 2 http://" + ADDRESS;
        client.await(fetch);
        String pid = server.output(mainPid("nginx"));
        List<String> before = instances();
        // One client is idle. The other does not read its answer, so that nginx has unsent data.
        // As a transient unit, they could be work of the services that run as root, and the node would be reset.
        client.output(
                "setsid --fork bash -c 'exec 3<>/dev/tcp/%1$s/80 4<>/dev/tcp/%1$s/80; echo GET /large >&4; sleep 600' >/dev/null 2>&1"
                        .formatted(server.address(0)));
        server.await(CONNECTIONS + " | grep -E '^0 +[1-9]'");

        nodes().forEach(BootedMachine::unplug);
        server.await("journalctl -u watchdog-mux | grep 'are contained'");
        assertThat(server.output(CONNECTIONS).lines())
                .singleElement()
                .asString()
                .matches("0 +0 .*");
        cutOff(nodes(), Duration.ofSeconds(39));
        client.await(fetch);
        for (List<BootedMachine> machines : List.of(nodes(), List.of(server))) {
            awaitLeases();
            cutOff(machines, Duration.ofSeconds(8));
            client.await(fetch);
        }
        assertUndisturbed(before);
        assertThat(server.output(mainPid("nginx"))).isEqualTo(pid);
        nodes().forEach(node -> assertThat(guardLog(node)).contains("pausing ").doesNotContain("killing "));
    }
}
