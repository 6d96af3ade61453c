package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queues commands through the mount, as the ha-manager of Proxmox VE does, for a VM that is Debian's QEMU. */
@Tag("soak")
class HaQueuedCommandsMachinesTest extends RollingMachinesTestBase {
    private static final List<String> VM = List.of("vm:100");
    private static final String PID = "cat /run/qemu-server/100.pid";
    private static final String LAST_MIGRATION = "grep migrate_vm /var/log/pve/calls | tail -n 1";

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    /** The VM runs on the third node, and each step leaves it there. */
    void aVm() throws IOException {
        nodesWithStandIns();
        nodes().forEach(node -> node.output(
                "printf '#!/bin/sh\\ncat >>/srv/shared/alerts\\n' | install /dev/stdin /usr/local/bin/page"));
        one.output("quorate alerts add command --command /usr/local/bin/page");
        three.output("echo 'args: -m 16' >/etc/pve/local/qemu-server/100.conf && ha-manager add vm:100");
        awaitStarted(VM, List.of(three));
        awaitHa(
                "all nodes to be online",
                () -> nodes().stream()
                        .allMatch(node -> managerStatus()
                                .at("/node_status/" + node)
                                .asText()
                                .equals("online")));
        nodes().forEach(node -> node.await("grep features /etc/pve/local/lrm_status"));
    }

    private void queue(String line) {
        two.await("[ ! -s /etc/pve/ha/crm_commands ]");
        two.output("echo '" + line + "' >/etc/pve/ha/crm_commands");
    }

    private static String migration(BootedMachine target, String option) {
        return "{\"node\":\"%s\",\"options\":{\"%s\":\"1\"},\"sid\":\"vm:100\",\"task\":\"migrate\"}"
                .formatted(target, option);
    }

    private void awaitAlert(String pattern) {
        Deadline.slowlyPolled(Duration.ofMinutes(3))
                .await(
                        "an alert with " + pattern,
                        () -> one.run("grep '" + pattern + "' /srv/shared/alerts")
                                .succeeded(),
                        () -> one.run("cat /srv/shared/alerts; quorate alerts list; quorate doctor --cluster")
                                .stdout());
    }

    @Test
    @MachineTestStep(from = "aVm", to = "aVm")
    @Order(1)
    void theOptionsOfAMigrationReachProxmox() {
        queue(migration(one, "with-conntrack-state"));
        awaitStarted(VM, List.of(one));
        assertThat(three.output(LAST_MIGRATION)).contains("online=1", "target=" + one, "with-conntrack-state=1");

        assertThat(two.output("ha-manager migrate vm:100 " + three + " --skip-config-check 1 --wait 2>&1"))
                .doesNotContain("goes without");
        awaitStarted(VM, List.of(three));
        assertThat(one.output(LAST_MIGRATION)).contains("skip-config-check=1").doesNotContain("conntrack");
        assertThat(one.output("ha-manager status")).doesNotContain("did not understand");
        assertThat(one.run("quorate doctor --cluster").stdout()).doesNotContain("QR-HA-048");
    }

    @Test
    @MachineTestStep(from = "aVm", to = "aVm")
    @Order(2)
    void aMoveThatAStrictRuleForbidsMovesNothing() {
        String before = three.output(PID + "; cat /var/log/pve/calls");
        one.output("ha-manager rules add node-affinity off --resources vm:100 --affinity negative --strict 1 --nodes "
                + two);
        assertThat(refused(one, "ha-manager migrate vm:100 " + two + " 2>&1"))
                .contains("- resource 'vm:100' not allowed on target node '" + two + "'");

        queue("migrate vm:100 " + two);
        String refusal = "journalctl -q -u quorate-ha | grep \"service 'vm:100' is not allowed on node '" + two + "'\"";
        master().await(refusal);
        awaitStarted(VM, List.of(three));
        assertThat(master().output(refusal)).hasLineCount(1);
        assertThat(managerStatus().at("/service_status/vm:100").has("cmd")).isFalse();
        assertThat(three.output(PID + "; cat /var/log/pve/calls")).isEqualTo(before);
        one.output("ha-manager rules remove off");
    }

    @Test
    @MachineTestStep(from = "aVm")
    @Order(3)
    void anUnknownCommandAndAnUnknownOptionAreShownAndSent() {
        String pid = three.output(PID);
        queue("hibernate vm:100");
        one.await("ha-manager status | grep '^warning .*did not understand.*hibernate vm:100'");
        one.await("{ quorate doctor --cluster >/tmp/doctor; grep QR-HA-048 /tmp/doctor; }");
        awaitAlert("did not understand.*hibernate vm:100");
        assertThat(three.output(PID)).isEqualTo(pid);

        queue(migration(one, "with-new-state"));
        awaitStarted(VM, List.of(one));
        assertThat(three.output(LAST_MIGRATION)).contains("target=" + one).doesNotContain("with-new-state");
        one.await("ha-manager status | grep '^warning .*did not understand.*with-new-state'");
        awaitAlert("did not understand.*with-new-state");
        assertNoReset();
    }
}
