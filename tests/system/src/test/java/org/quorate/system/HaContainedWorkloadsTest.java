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

/**
 * The services that must never cost a reset: PostgreSQL by its instance and by its OCF agent, and MariaDB, on file systems of shared disks;
 * nginx behind an address; and a QEMU with io_uring, which the stand-ins for Proxmox start.
 */
@Tag("soak")
class HaContainedWorkloadsTest extends HaWorkloadTestBase {
    private static final String WEB_ADDRESS = "10.77.0.100";
    private static final String DATABASE_ADDRESS = "10.77.0.101";
    private static final String QEMU_ARGUMENTS =
            "-m 16 -drive file=/dev/shared-guest,format=raw,if=virtio,aio=io_uring,cache=none,file.locking=off" + ' '
                    + CountingGuest.REPORTING;

    @Override
    Map<String, Pattern> programs() {
        return Map.of(
                "postgresql", POSTGRESQL,
                "pgsql", Pattern.compile("\\S+/postgres -D \\S+/agent |postgres: agent: "),
                "mariadb", Pattern.compile("/usr/sbin/mariadbd *$"),
                "nginx", Pattern.compile("nginx: "),
                "guest", QEMU);
    }

    @Override
    List<String> databases() {
        return List.of("postgresql", "pgsql", "mariadb");
    }

    @Override
    List<String> floatingAddresses() {
        return List.of(WEB_ADDRESS, DATABASE_ADDRESS);
    }

    @Override
    void addWorkloads() throws IOException {
        addDatabases();
        addWebServer();
        addGuest();
    }

    private void addDatabases() throws IOException {
        SharedDisk.attach(room, "postgresql", new byte[0]);
        SharedDisk.attach(room, "mariadb", new byte[0]);
        setUp(one, "format_disks");
        addFileSystem("postgresql", "/var/lib/postgresql");
        manageWithoutReset("systemd:postgresql@15-main.service", "--after ocf:postgresql-data");
        manageWithoutReset(
                "ocf:pgsql",
                "--after ocf:postgresql-data --agent heartbeat:pgsql"
                        + " --params 'pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata=/var/lib/postgresql/agent pgport=5433'");
        manageWithoutReset(
                "ocf:pgsql-address", "--after ocf:pgsql --agent heartbeat:IPaddr2 --params ip=" + DATABASE_ADDRESS);
        addFileSystem("mariadb", "/var/lib/mysql");
        manageWithoutReset("systemd:mariadb.service", "--after ocf:mariadb-data");
    }

    private void addFileSystem(String disk, String directory) {
        manageWithoutReset(
                "ocf:" + disk + "-data",
                "--agent heartbeat:Filesystem --params 'fstype=ext4 device=/dev/shared-" + disk + " directory="
                        + directory + "'");
    }

    private void addWebServer() throws IOException {
        nodes().forEach(node -> node.output("hostname >/var/www/html/index.html"));
        manageWithoutReset("ip:" + WEB_ADDRESS, "");
        manageWithoutReset("systemd:nginx.service", "--after ip:" + WEB_ADDRESS);
        room.attach(new PollingWebClient(room.addClient(), "http://" + WEB_ADDRESS, acknowledged("nginx")));
    }

    private void addGuest() {
        installProxmoxStandIns();
        two.output("mkdir -p /etc/pve/local/qemu-server && echo 'args: " + QEMU_ARGUMENTS
                + "' >/etc/pve/local/qemu-server/100.conf");
        manageWithoutReset("vm:100", "--failback 0");
    }

    /** The stand-ins cannot migrate a running guest, which a failback would ask of them. */
    @Override
    void awaitAtHome() throws IOException {
        if (log.latest("guest").filter(run -> !named(run.node()).equals(two)).isPresent()) {
            awaitHa(
                    two + " to be online",
                    () -> managerStatus().at("/node_status/" + two).asText().equals("online"));
            one.output("ha-manager relocate vm:100 " + two);
        }
        super.awaitAtHome();
    }

    /** A backup waits in its hook script meanwhile. If it went on after the containment, it would start the guest again. */
    @Override
    void isolate() {
        String containments =
                "journalctl -q -u watchdog-mux --since @" + Instant.now().getEpochSecond();
        two.output(
                "setsid --fork perl /usr/share/perl5/bin/vzdump 'touch /run/in-hook; while [ -e /run/in-hook ]; do sleep 0.5; done' 100 >/dev/null 2>&1");
        two.await("test -e /run/in-hook");
        two.unplug();
        awaitHa(
                "the containment",
                () -> !two.isOn() || two.run(containments).stdout().contains("The services are contained"));
        assertNoReset();
        two.output("rm /run/in-hook");
        // Other tasks, such as the rollback to a snapshot, can begin at any time.
        Deadline.seconds(10).elapse();
        refused(two, "perl -MPVE::QemuServer -e 'PVE::QemuServer::launch(100)'");
        two.output("! pgrep qemu-system");
    }

    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(2)
    void servicesMoveAfterAPowerLoss() throws IOException {
        failOver("power loss", () -> {
            two.pullThePlug();
            // The network namespace outlives the container, but a machine loses its addresses with its power.
            floatingAddresses()
                    .forEach(address -> two.network()
                            .command("ip", "address", "flush", "to", address)
                            .output());
        });
        two.bootAgain();
        awaitAtHome();
    }

    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(3)
    void anUpgradeOfTheServicesSucceedsAndMovesNothing() throws IOException {
        String upgrade =
                "apt-get install -y --reinstall postgresql-15 postgresql-common mariadb-server nginx nginx-common"
                        + " resource-agents qemu-system-x86";
        List<String> before = instances();
        three.output(upgrade);
        awaitAtHome();
        assertThat(instances()).isEqualTo(before);

        two.output(upgrade);
        awaitAtHome();
        assertThat(log.runs().stream().skip(before.size()))
                .isNotEmpty()
                .allMatch(run -> run.node().equals(two.toString()));
    }

    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(4)
    void aGuestDoesNotInheritTheManagersProtectionFromTheOomKiller() {
        assertThat(two.output("cat /proc/$(cat /run/qemu-server/100.pid)/oom_score_adj"))
                .isEqualTo("0\n");
    }

    @Test
    @MachineTestStep(from = "workloads")
    @Order(5)
    void thePreflightReportsAStandbyWithAnotherDatabase() {
        three.output("pg_conftool 15 main set data_directory /var/lib/postgresql/other");
        one.await("ha-manager preflight | grep 'has the data directory /var/lib/postgresql/other, but " + two + "'");
    }
}
