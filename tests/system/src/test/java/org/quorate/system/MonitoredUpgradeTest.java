package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes of release 1.0 give no proof of a secret. While they are replaced, everything that passes between the nodes must keep working. */
@Tag("soak")
class MonitoredUpgradeTest extends HaLeaseTestBase {
    private static final String OLD_RELEASE = "d05a687e";
    private static final String LISTED = "test -e /etc/pve/priv/proving-nodes/";

    private String token = "";

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    private void installOldRelease(List<BootedMachine> machines) throws IOException {
        Files.copy(MachinePool.packageOf(OLD_RELEASE), room.media().resolve("old.deb"));
        MachinePool.inParallel(machines, MachinePool::installOld);
    }

    @Override
    void threeNodes() throws IOException {
        installOldRelease(room.all());
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        three.output(add(three));
        assertOneCluster(one, two, three);
    }

    @Test
    @MachineTestStep(from = "fiveServices")
    void pveshTheDoctorAlertsAndScrapesWorkAtEveryStageAndNoServiceIsInterrupted() throws IOException {
        nodes().forEach(node -> node.output(
                "printf '#!/bin/sh\\ncat >>/srv/shared/alerts' >/usr/local/bin/page; chmod +x /usr/local/bin/page"));
        one.output("quorate alerts add page --command /usr/local/bin/page");
        token = new ObjectMapper()
                .readTree(one.output("pvesh create /access/users/root@pam/token/watch --output-format json"))
                .path("value")
                .asText();
        List<String> instances = instances();
        assertThat(requestsToAnImpostor()).as("release 1.0, as the control").contains("PVEAuthCookie=PVE");

        for (BootedMachine node : nodes()) {
            install(node, "quorate.deb");
            node.await(LISTED + node);
            assertEverythingWorks();
        }
        assertThat(requestsToAnImpostor()).contains("GET /peer").doesNotContain("PVEAuthCookie", "/nodes/");
        assertThat(two.output("curl -fsk https://10.77.0.1:8006/api2/json/quorate/facts"))
                .contains("\"version\":\"\"");

        install(three, "old.deb");
        one.output("! " + LISTED + three);
        assertEverythingWorks();
        assertNoReset();
        awaitAllServices();
        assertThat(instances()).isEqualTo(instances);
    }

    private String requestsToAnImpostor() throws IOException {
        try (Impostor impostor = new Impostor(room, two)) {
            ExternalCommand.Outcome _ = one.run("pvesh get /nodes/" + two + "/status");
            assertThat(refused(one, "quorate rolling restart --dry-run")).contains(two.toString());
            return impostor.requests();
        }
    }

    /** Meanwhile, the other two nodes keep querying and scraping each other, and no request may fail. */
    private void install(BootedMachine node, String file) {
        List<BootedMachine> others =
                nodes().stream().filter(other -> !other.equals(node)).toList();
        for (BootedMachine other : others) {
            BootedMachine peer = others.get(1 - others.indexOf(other));
            other.output("systemd-run -u monitor sh -ec 'while :; do pvesh get /nodes/" + peer + "/time; "
                    + scrape(peer, "") + " | grep -x \"quorate_has_quorum 1\"; sleep 4; done'");
        }
        assertThat(node.output("apt-get -y --allow-downgrades install /media/" + file + " 2>&1"))
                .doesNotContain("quorate: ");
        assertOneCluster(one, two, three);
        others.forEach(other -> other.output(
                "systemctl is-active monitor && systemctl stop monitor || { journalctl -q -u monitor; false; }"));
        awaitLeases();
    }

    private static String scrape(BootedMachine node, String options) {
        return "curl -fs --cacert /etc/pve/pve-root-ca.pem " + options + " https://" + node.address(0)
                + ":8006/metrics";
    }

    private void assertEverythingWorks() {
        for (BootedMachine node : nodes()) {
            nodes().stream()
                    .filter(peer -> !peer.equals(node))
                    .forEach(peer -> node.output("pvesh get /nodes/" + peer + "/status"));
            // Without root, the doctor cannot fall back to ssh. It reports no authkey mismatch, although the impostor
            // has claimed one.
            node.await(
                    "setpriv --reuid nobody quorate doctor --cluster >/tmp/doctor; cat /tmp/doctor;"
                            + " grep -q 'on 3 of 3 nodes' /tmp/doctor && ! grep -E 'genuine|authenticated|authkey' /tmp/doctor");
            node.output(scrape(node, "") + " | grep '^quorate_ha_services{state=\"started\"} 5'");
            node.output(scrape(node, "-H 'Authorization: Bearer root@pam!watch=" + token + "'")
                    + " | grep ^quorate_disk_free_bytes");
            node.await("list=$(quorate alerts list) && ! echo \"$list\" | grep -i 'cannot\\|failed'");
        }
        for (BootedMachine node : List.of(one, three)) {
            assertThat(node.output(": >/srv/shared/alerts; quorate alerts test >&2; cat /srv/shared/alerts"))
                    .contains("Alerts from " + one, "Alerts from " + two, "Alerts from " + three);
        }
    }

    @Test
    @MachineTestStep(from = "bare")
    void eachReleaseJoinsWithATokenOfTheOther() throws IOException {
        installOldRelease(List.of(two));
        MachinePool.inParallel(List.of(one, three), MachinePool::install);
        one.output("pvecm create testcluster" + links(one));
        // An earlier machine with that name has left its entry.
        one.await(LISTED + one + " && touch /etc/pve/priv/proving-nodes/" + two);
        two.output("pvecm add" + links(two) + " --invite " + invitation(one));
        three.output("pvecm add" + links(three) + " --invite " + invitation(two));
        assertOneCluster(one, two, three);
        assertThat(one.output("ls /etc/pve/priv/proving-nodes").lines())
                .containsExactly(one.toString(), three.toString());
        one.output("pvecm rotate authkey");

        three.close();
        three.powerOn();
        three.awaitBoot();
        MachinePool.installOld(three);
        one.await("corosync-quorumtool -s | grep -q '^Nodes: *2$' && touch /etc/pve/word");
        three.output("pvecm replace --invite " + invitation(one));
        assertOneCluster(one, two, three);
        one.await("pvesh get /nodes/" + three + "/status");

        // A node whose service does not run cannot list itself, so the package does that.
        two.output("systemctl mask --now quorate-api && apt-get -y install /media/quorate.deb");
        one.output(LISTED + two);
    }

    private static String invitation(BootedMachine member) {
        return member.output("pvecm invite").strip();
    }
}
