package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reboots three machines with {@code quorate rolling}, under a client of PostgreSQL behind a floating address. */
@Tag("soak")
class RollingRebootTest extends RollingMachinesTestBase {
    private static final String ADDRESS = "10.77.0.101";
    private static final List<String> SERVICES =
            List.of("ocf:data", "systemd:postgresql@15-main.service", "ip:" + ADDRESS);
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    /** Prints the key of each acknowledged row, and the time of the acknowledgement, both in microseconds. */
    private static final String CLIENT = """
            while sleep 0.2; do
                key=${EPOCHREALTIME/[.,]/}
                timeout 2 chroot "$1" /usr/lib/postgresql/15/bin/psql -Xq "host=$2 user=postgres sslmode=disable" \\
                    -c "insert into written values ($key)" 2>/dev/null && echo "$key ${EPOCHREALTIME/[.,]/}"
            done""";

    /** What the doctor has said while each node was down. */
    private final List<String> diagnoses = new ArrayList<>();

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    void database() throws IOException {
        threeNodes();
        HaWorkloadTestBase.provideScripts(room);
        Path sightings = room.shared().resolve("services.log");
        room.attach(new ProcessMonitor(room, Map.of("postgresql", HaWorkloadTestBase.POSTGRESQL), sightings));
        log = new ServiceLog(sightings);
        SharedDisk.attach(room, "postgresql", new byte[0]);
        SharedDisk.attach(room, "mariadb", new byte[0]);
        HaWorkloadTestBase.setUp(one, "format_disks");
        nodes().forEach(node -> HaWorkloadTestBase.setUp(node, "postgresql_on_the_network"));
        one.output("ha-manager options " + DEFAULT_TIMES);
        one.output(
                "ha-manager add ocf:data --agent heartbeat:Filesystem --params 'fstype=ext4 device=/dev/shared-postgresql directory=/var/lib/postgresql'");
        one.output("ha-manager add " + SERVICES.get(1) + " --after " + SERVICES.get(0));
        one.output("ha-manager add " + SERVICES.get(2) + " --after " + SERVICES.get(1));
        awaitStarted(SERVICES, nodes());
        one.await(query("create table written (id bigint)"));
    }

    private static String query(String sql) {
        return "psql -XqAt -h " + ADDRESS + " -U postgres -c '" + sql + "'";
    }

    @Test
    @MachineTestStep(from = "database", to = MachineTestStep.SPENT)
    void noQuorumAndNoRowIsLost() throws IOException {
        BootedMachine home = nodeOf("postgresql");
        List<String> boots = nodes().stream().map(node -> node.output(BOOT_ID)).toList();
        Path rows = room.shared().resolve("rows");
        Process client = new ProcessBuilder(
                        room.addClient().inside(List.of("bash", "-c", CLIENT, "-", image().toString(), ADDRESS)))
                .redirectOutput(rows.toFile())
                .start();
        room.<Closeable>attach(client::destroy);
        awaitNewRow(rows);

        Instant began = Instant.now();
        note(one.output("quorate rolling reboot --yes --no-wait --nodes " + one + ',' + two + ',' + three));
        for (BootedMachine node : nodes()) {
            awaitReboot(node);
        }
        assertThat(one.output("quorate rolling status --wait")).contains("is done");
        note("  the rolling reboot took " + secondsBetween(began, Instant.now()) + " s");

        assertThat(nodes()).map(node -> node.output(BOOT_ID)).doesNotContainAnyElementsOf(boots);
        awaitStarted(SERVICES, List.of(home));
        nodes().forEach(node -> assertQuorumWasKept(node, began));
        awaitNewRow(rows);
        assertAllAreStored(Files.readAllLines(rows).stream()
                .map(line -> line.split(" ", 2))
                .toList());
        // The host of the machines may be overloaded.
        assertThat(diagnoses)
                .allSatisfy(text -> assertThat(text)
                        .contains("QR-JOIN-011")
                        .doesNotContainPattern("(?m)^(FAIL|WARN)(?!.*QR-NODE-014)"));
    }

    private void awaitNewRow(Path rows) {
        long length = rows.toFile().length();
        awaitHa("a new row", () -> rows.toFile().length() > length);
    }

    private void awaitReboot(BootedMachine node) throws IOException {
        awaitShutdown(node);
        diagnoses.add(running().getFirst().run("quorate doctor").stdout());
        node.bootAgain();
    }

    /** The journal has both boots. A node logs a loss of quorum, but not the lack of it at its start. */
    private static void assertQuorumWasKept(BootedMachine node, Instant since) {
        assertThat(node.output("journalctl -q -u corosync --since @" + since.getEpochSecond()))
                .contains("Stopping corosync", "within the primary component")
                .doesNotContain("non-primary");
    }

    private void assertAllAreStored(List<String[]> acknowledged) {
        assertThat(one.output(query("select id from written")).lines())
                .containsAll(acknowledged.stream().map(row -> row[0]).toList());
        List<Long> gapsMs = IntStream.range(1, acknowledged.size())
                .mapToObj(row -> (Long.parseLong(acknowledged.get(row)[1])
                                - Long.parseLong(acknowledged.get(row - 1)[1]))
                        / 1000)
                .sorted(Comparator.reverseOrder())
                .limit(4)
                .toList();
        note("  none of " + acknowledged.size() + " rows is lost; the longest outages took " + gapsMs + " ms");
    }
}
