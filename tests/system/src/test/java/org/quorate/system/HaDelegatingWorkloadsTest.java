package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The services that hand their work to another cgroup: PostgreSQL by its usual name, a container of Docker, a guest of libvirt,
 * and MariaDB by its OCF agent, which opens a login session. */
@Tag("soak")
class HaDelegatingWorkloadsTest extends HaWorkloadTestBase {
    @Override
    Map<String, Pattern> programs() {
        return Map.of(
                "postgresql",
                POSTGRESQL,
                "mariadb",
                Pattern.compile("/usr/sbin/mariadbd .*--datadir=/srv/shared"),
                "container",
                Pattern.compile("busybox sh /tick"),
                "guest",
                QEMU);
    }

    @Override
    List<String> databases() {
        return List.of("postgresql", "mariadb");
    }

    @Override
    List<String> floatingAddresses() {
        return List.of();
    }

    @Override
    void addWorkloads() {
        nodes().forEach(node -> setUp(node, "postgresql_in_shared_directory"));
        nodes().forEach(node -> setUp(node, "mariadb_in_shared_directory"));
        MachinePool.inParallel(nodes(), node -> {
            setUp(node, "container");
            setUp(node, "libvirt_guest");
        });
        manageWithoutReset("systemd:postgresql.service", "");
        manageWithoutReset("ocf:mariadb", "--agent heartbeat:mysql --params datadir=/srv/shared/mysql");
        manage("systemd:container.service", "");
        manage("ocf:guest", "--agent heartbeat:VirtualDomain --params config=/etc/libvirt/counter.xml");
    }

    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(2)
    void anOutageOfTheSwitchTouchesNothing() throws IOException {
        List<String> before = instances();
        nodes().forEach(BootedMachine::unplug);
        Deadline.seconds(30).elapse();
        nodes().forEach(BootedMachine::plug);
        // A manager that has misjudged the event acts only when it has the quorum again, and its next round.
        Deadline.seconds(20).elapse();
        awaitAtHome();
        assertThat(log.runs().stream().skip(before.size())).as("new instances").isEmpty();
    }

    /** The agent can press the guest's power button only while libvirtd still runs. */
    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(3)
    void servicesReturnAfterAReboot() throws IOException {
        int before = guest.cleanShutdowns();
        Instant began = Instant.now();
        two.output("systemd-run --on-active=1 --timer-property=AccuracySec=1ms systemctl reboot");
        Deadline.seconds(45).await(two + " to shut down", () -> !two.isOn(), two::journal);
        note("  " + two + " is down after " + secondsBetween(began, Instant.now()) + " s");
        assertThat(guest.cleanShutdowns()).as("the guest's clean shutdowns").isEqualTo(before + 1);
        assertThat(two.wasReset()).isFalse();
        two.bootAgain();
        awaitAtHome();
    }
}
