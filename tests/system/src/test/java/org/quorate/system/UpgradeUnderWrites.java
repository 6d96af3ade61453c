package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.BootedMachinesTestBase.assertOneCluster;

import java.util.List;
import java.util.function.Consumer;

/** Upgrades a cluster of three machines one node at a time, while the other two write. */
final class UpgradeUnderWrites {
    private static final String LOSSES = "journalctl -u corosync | grep -c non-primary; true";

    private UpgradeUnderWrites() {}

    /** Asserts that no write fails or is lost, that no other node loses quorum, and that the two releases answer each other. */
    static void run(MachinePool room, Consumer<BootedMachine> upgrade) {
        BootedMachine last = room.all().getLast();
        for (BootedMachine node : room.all()) {
            upgradeOne(room, node, upgrade);
            awaitAnswersToTheDoctor(node);
            if (!node.equals(last)) {
                awaitAnswersToTheDoctor(last);
                node.await("pvesh get /nodes/" + last + "/time");
                last.await("pvesh get /nodes/" + node + "/time");
            }
        }
        room.machine(2).output("pvecm updatecerts && ssh -o BatchMode=yes 10.77.1.3 true");
        // The service checks once a minute that its certificate names each address.
        room.machine(1)
                .output(
                        "timeout 90 sh -c 'until curl -fs --cacert /etc/pve/pve-root-ca.pem https://10.77.1.1:8006/metrics; do sleep 2; done'");
    }

    /** Without root, the doctor cannot fall back to ssh. */
    private static void awaitAnswersToTheDoctor(BootedMachine node) {
        node.await("setpriv --reuid nobody quorate doctor --cluster >/tmp/doctor; cat /tmp/doctor;"
                + " grep -q 'on 3 of 3 nodes' /tmp/doctor && ! grep -E 'genuine|authenticated|authkey' /tmp/doctor");
    }

    private static void upgradeOne(MachinePool room, BootedMachine upgraded, Consumer<BootedMachine> upgrade) {
        List<BootedMachine> others =
                room.all().stream().filter(other -> !other.equals(upgraded)).toList();
        List<String> losses = others.stream().map(other -> other.output(LOSSES)).toList();
        others.forEach(other -> other.output("systemd-run -u writer sh -ec 'for i in $(seq 9999); do echo $i >>"
                + file(upgraded, other) + "; sleep 0.05; done'"));
        upgrade.accept(upgraded);
        assertOneCluster(room.all().toArray(BootedMachine[]::new));
        for (BootedMachine other : others) {
            other.output("systemctl is-active writer && systemctl stop writer || { journalctl -q -u writer; false; }");
            String last = other.output("tail -n 1 " + file(upgraded, other)).strip();
            upgraded.await("head -n " + last + ' ' + file(upgraded, other) + " | cmp - <(seq " + last + ')');
            InteropTest.note("  " + other + " has appended " + last + " lines during the upgrade of " + upgraded);
        }
        assertThat(others.stream().map(other -> other.output(LOSSES))).isEqualTo(losses);
    }

    private static String file(BootedMachine upgraded, BootedMachine writer) {
        return "/etc/pve/count-" + upgraded + '-' + writer;
    }
}
