package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters that lose power in 10.77.0.0/16, and boot in 10.88.0.0/16. */
@Tag("soak")
class NewSubnetTest extends HaLeaseTestBase {
    private static final String RENUMBER = "pvecm address renumber 10.77.0.1=10.88.0.1 10.77.1.1=10.88.1.1"
            + " 10.77.0.2=10.88.0.2 10.77.1.2=10.88.1.2 10.77.0.3=10.88.0.3";
    private static final String CORRECT_HOSTS = "sed -i 's/^10.77./10.88./' /etc/hosts";
    private static final String FIREWALL = "quorate firewall --guard ring,ha,api";

    @Override
    List<BootedMachine> nodes() {
        return List.of(one, two);
    }

    void servicesWithAQdevice() throws IOException {
        twoNodesWithADevice();
        installUnits();
        addServices();
    }

    @Test
    @MachineTestStep(from = "servicesWithAQdevice")
    @Order(1)
    void oneCommandRenumbersTwoNodesWithAQdeviceAndServices() throws IOException {
        loadAtStart(one, FIREWALL + " | nft -f -");
        two.output(FIREWALL + " >/etc/saved.nft");
        loadAtStart(two, "nft -f /etc/saved.nft");
        // The command corrects the other node's file.
        one.output(CORRECT_HOSTS);
        move();

        assertThat(refused(one, "quorate doctor"))
                .contains("resolves to 10.88.0.1, which it has", "pvecm address renumber 10.77.0.1=");
        assertThat(refused(one, "pvecm address change 0 pvhp1=10.88.0.1")).contains("pvecm address renumber");
        note(one.output(RENUMBER));
        one.output("systemctl restart pve-cluster && ! grep 10.77 /etc/corosync/corosync.conf");
        assertThat(refused(two, RENUMBER)).contains("is renumbered, but its firewall blocks 10.88.0.1");
        two.output(FIREWALL + " --apply --yes && quorate firewall --confirm && " + FIREWALL + " >/etc/saved.nft");

        one.await(BOTH_VOTE);
        for (BootedMachine node : nodes()) {
            node.await("! test -e /var/lib/pve-cluster/renumbered");
            node.output(
                    "cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf && ! grep 10.77 /etc/pve/{corosync.conf,.members} /etc/hosts");
        }
        awaitAllServices();
        awaitLeases();
        for (int link = 0; link < 2; link++) {
            one.await("curl -sS --cacert /etc/pve/pve-root-ca.pem https://10.88." + link + ".2:8006/ -o /dev/null");
            one.output("ssh -o BatchMode=yes -o StrictHostKeyChecking=yes 10.88." + link + ".2 true");
        }
        // A container has warnings of its own, such as about its scheduling.
        one.await(
                "{ quorate doctor --cluster >/tmp/doctor; ! grep -E '^(FAILURE|UNKNOWN)|^WARNING.*QR-(CONF|LINK|DEV|JOIN|HA|HEALTH)' /tmp/doctor; }");
        note(one.output("cat /tmp/doctor"));
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "threeNodes")
    @Order(2)
    void addressesThatWereReplacedByHandStayAndTheDoctorNamesThem() throws IOException {
        room.all().forEach(node -> node.output(CORRECT_HOSTS));
        move();
        MachinePool.inParallel(
                room.all(),
                node -> node.output(
                        "sed -i 's/10.77./10.88./' /etc/corosync/corosync.conf && systemctl restart corosync"));
        three.await("date >/etc/pve/word");
        three.output("systemctl restart pve-cluster");
        room.all().forEach(node -> node.await("date >/etc/pve/word"));
        room.all().forEach(node -> node.output("! grep 10.77 /etc/corosync/corosync.conf"));

        one.await("{ quorate doctor >/tmp/doctor; grep -q 'All nodes run with the edit' /tmp/doctor; }");
        String report = one.output("cat /tmp/doctor");
        note(report);
        assertThat(report)
                .contains("pvhp1 as node 1 at 10.88.0.1 10.88.1.1", "pvhp1 as node 1 at 10.77.0.1 10.77.1.1")
                .doesNotContain("QR-CONF-021");
        one.output(one.output("grep corosync.conf.replaced /tmp/doctor | grep '&&'"));
        assertOneCluster(one, two, three);
    }

    private static void loadAtStart(BootedMachine node, String line) {
        node.output(
                "mkdir -p /etc/systemd/system/corosync.service.d && printf '%s\\n' [Service] \"ExecStartPre=-+/bin/sh -c '"
                        + line + "'\" >/etc/systemd/system/corosync.service.d/firewall.conf");
    }

    private void move() throws IOException {
        room.all().forEach(BootedMachine::pullThePlug);
        for (BootedMachine machine : room.all()) {
            for (int link = 0; link < 2; link++) {
                String old = machine.address(link) + "/24";
                machine.network()
                        .command("ip", "address", "del", old, "dev", "eth" + link)
                        .output();
                machine.network()
                        .command("ip", "address", "add", old.replace("10.77.", "10.88."), "dev", "eth" + link)
                        .output();
            }
            machine.powerOn();
        }
        room.all().forEach(BootedMachine::awaitBoot);
    }
}
