package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a short failover time, an outage pauses the services, and kills only those that cannot be paused safely. */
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
    @MachineTestStep(from = "servicesAndNginx", to = "servicesAndNginx")
    @Order(1)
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

    @Test
    @MachineTestStep(from = "servicesAndNginx", to = "servicesAndNginx")
    @Order(2)
    void aServiceWithAStopCommandIsKilledAndStartsAgain() {
        String unit = UNITS.getFirst();
        BootedMachine node = nodeOf(unit);
        node.output("printf '[Service]\\nExecStopPost=/bin/touch /run/released\\n' >>/etc/systemd/system/" + unit
                + " && systemctl daemon-reload");
        awaitLeases();
        int earlierRuns = log.runs().size();
        nodes().forEach(BootedMachine::unplug);
        node.await("test -e /run/released");
        cutOff(nodes(), Duration.ofSeconds(2));
        assertNoReset();
        assertThat(guardLog(node)).contains(unit + ", because its ExecStopPost=");
        assertThat(log.runs().stream().skip(earlierRuns).map(ServiceLog.Run::service))
                .containsExactly(unit);
    }

    /** The shared directory looks like a local disk, so only PostgreSQL's stop command, which deletes the lock file, rules a pause out. */
    @Test
    @MachineTestStep(from = "servicesAndNginx")
    @Order(3)
    void aReturningNodeLeavesTheLockFileOfTheNewDatabaseAlone() throws IOException {
        String unit = "postgresql@15-main.service";
        String sid = "systemd:" + unit;
        String readLock = "head -n 3 /srv/shared/database/postmaster.pid";
        one.output("cp -a /var/lib/postgresql/15/main /srv/shared/database");
        nodes().forEach(node -> node.output("pg_conftool 15 main set data_directory /srv/shared/database"));
        one.output("ha-manager add " + sid + " --wait");
        BootedMachine victim = withAService(serverOf(sid));

        victim.unplug();
        awaitStarted(List.of(sid), running());
        awaitAllServices();
        BootedMachine successor = serverOf(sid);
        String lock = successor.output(readLock);
        assertNoReset();
        rejoin(victim);
        victim.await("systemctl is-active " + unit + " | grep -xE 'inactive|failed'");

        assertThat(successor.output(readLock)).isEqualTo(lock);
        assertThat(guardLog(victim)).contains(unit + ", because its ExecStop=");
    }
}
