package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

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
    List<String> packages() {
        return List.of("postgresql-15", "postgresql-common", "docker.io", "libvirt-daemon-system");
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

    /** The agent can press the guest's power button only while libvirtd still runs. */
    @Override
    void reboot() throws IOException {
        int before = guest.cleanShutdowns();
        super.reboot();
        assertThat(guest.cleanShutdowns()).as("the guest's clean shutdowns").isEqualTo(before + 1);
    }
}
