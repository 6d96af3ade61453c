package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes whose qnetd, on the third machine, is their witness. */
@Tag("soak")
class WitnessMachinesTest extends HaLeaseTestBase {
    private static final String OLD_RELEASE = "d05a687e";
    private static final String LAST_VERDICT =
            "journalctl -q -b -u pve-cluster | grep -E 'is the witness|no witness' | tail -n 1";

    @Override
    List<BootedMachine> nodes() {
        return List.of(one, two);
    }

    @Override
    String clusterOptions() {
        return DEFAULT_TIMES;
    }

    void witnessed() {
        twoNodesWithADevice();
        awaitWitness();
    }

    void services() throws IOException {
        witnessed();
        installUnits();
        addServices();
    }

    void oldCluster() throws IOException {
        Files.copy(MachinePool.packageOf(OLD_RELEASE), room.media().resolve("old.deb"));
        MachinePool.inParallel(room.all(), MachinePool::installOld);
        one.output("pvecm create testcluster" + links(one));
        two.output(add(two));
        three.output("systemctl enable --now corosync-qnetd");
        one.output("pvecm qdevice setup --invite " + three.output("quorate qnetd invite testcluster"));
        one.await(BOTH_VOTE);
    }

    private void awaitWitness() {
        nodes().forEach(node -> node.await(BOTH_VOTE + " && " + LAST_VERDICT + " | grep 'is the witness'"));
    }

    /** Takes the power from all machines, and boots qnetd and one node. Returns when that node has quorum. */
    private Instant blackoutAndBoot(BootedMachine lone) throws IOException {
        // Otherwise the first node to go could be missed by the second.
        List<BootedMachine> on = room.all().stream().filter(BootedMachine::isOn).toList();
        MachinePool.inParallel(on, BootedMachine::unplug);
        MachinePool.inParallel(on, BootedMachine::pullThePlug);
        on.forEach(BootedMachine::plug);
        Instant began = Instant.now();
        three.bootAgain();
        lone.bootAgain();
        lone.await("corosync-quorumtool -s | grep 'Quorate: *Yes'");
        return began;
    }

    private static void put(BootedMachine node, String word) {
        node.await("echo " + word + " | quorate fs put /" + word);
    }

    private static void assertWaits(BootedMachine node, String why) {
        node.await("quorate doctor | tr -s ' \\n' ' ' | grep '" + why + "'");
        assertThat(node.run("timeout 5 touch /etc/pve/refused").succeeded()).isFalse();
    }

    private void returnsAlone(BootedMachine lone, BootedMachine peer) throws IOException {
        put(peer, "before");
        Instant began = blackoutAndBoot(lone);
        put(lone, "alone");
        note("  " + lone + " writes " + secondsBetween(began, Instant.now()) + " s after power-on");
        awaitAllServices();
        note("  " + lone + " runs all services "
                + secondsBetween(began, log.runs().getLast().first()) + " s after power-on");

        rejoin(peer);
        peer.await("cat /etc/pve/before /etc/pve/alone");
        nodes().forEach(node -> assertThat(node.output("ls /var/lib/pve-cluster/conflicts 2>/dev/null; true"))
                .isEmpty());
        assertNoReset();
    }

    @Test
    @MachineTestStep(from = "services")
    @Order(1)
    void afterABlackoutTheFirstNodeRunsAllServices() throws IOException {
        returnsAlone(one, two);
    }

    @Test
    @MachineTestStep(from = "services")
    @Order(2)
    void afterABlackoutTheSecondNodeRunsAllServices() throws IOException {
        returnsAlone(two, one);
    }

    @Test
    @MachineTestStep(from = "services")
    @Order(2)
    void afterAShutdownTheNodeThatLeftFirstRunsItsServices() throws IOException {
        List<String> own = unitsOn(one);
        MachinePool.inParallel(nodes(), node -> node.run("quorate ha-manager shutdown --yes --deadline 120"));
        Deadline.slowlyPolled(Duration.ofSeconds(45))
                .await("both nodes to be off", () -> running().isEmpty());
        assertThat(nodes()).noneMatch(BootedMachine::wasReset);

        Instant began = blackoutAndBoot(one);
        put(one, "alone");
        awaitHa(
                "its services to run",
                () -> own.stream()
                        .allMatch(unit -> log.latest(unit).orElseThrow().first().isAfter(began)));
        note("  " + one + " runs its services " + secondsBetween(began, Instant.now()) + " s after power-on");
        two.bootAgain();
        awaitAllServices();
        assertThat(unitsOn(one)).isEqualTo(own);
    }

    @Test
    @MachineTestStep(from = "witnessed", to = "witnessed")
    @Order(3)
    void aPausedNodeWaitsForThePeerThatHasWrittenAndRaisesAnAlert() throws IOException {
        nodes().forEach(node -> node.output(
                "printf '#!/bin/sh\\ncat >>/srv/shared/alerts' >/usr/local/bin/page; chmod +x /usr/local/bin/page"));
        one.output("quorate alerts add page --command /usr/local/bin/page");
        assertThat(one.output("pvecm qdevice status")).containsPattern("Witness record:\\s+Stored");
        one.output(
                "systemctl kill -s STOP --kill-whom=main corosync; systemctl kill -s STOP --kill-whom=main corosync-qdevice");
        two.await("corosync-quorumtool -s | grep 'Nodes: *1' && timeout 5 touch /etc/pve/newest");
        two.pullThePlug();
        one.output(
                "systemctl kill -s CONT --kill-whom=main corosync; systemctl kill -s CONT --kill-whom=main corosync-qdevice");

        one.await("journalctl -q -u pve-cluster | grep 'writes wait'");
        Instant began = Instant.now();
        Deadline.slowlyPolled(Duration.ofSeconds(30))
                .await(
                        "the alert",
                        () -> three.run(
                                        "grep 'wait for pvhp2.*qnetd has recorded.*quorate fs accept-stale' /srv/shared/alerts")
                                .succeeded(),
                        () -> one.run("cat /srv/shared/alerts; quorate doctor").stdout());
        note("  the alert arrives " + secondsBetween(began, Instant.now()) + " s after the wait began");
        assertWaits(one, "qnetd has recorded");

        two.bootAgain();
        one.await("test -e /etc/pve/newest");
        awaitWitness();
    }

    @Test
    @MachineTestStep(from = "witnessed", to = "witnessed")
    @Order(3)
    void aNodeGoesOnWithoutAFrozenPeerAndAFrozenQnetdAndTellsQnetdLater() throws IOException {
        three.output("systemctl kill -s STOP --kill-whom=main corosync-qnetd");
        two.output("systemctl kill -s STOP --kill-whom=main pve-cluster");
        one.output("touch /etc/pve/unrecorded");
        three.output("systemctl kill -s CONT --kill-whom=main corosync-qnetd");
        // The fsync returns only when qnetd holds the peer back.
        put(one, "recorded");

        blackoutAndBoot(two);
        assertWaits(two, "qnetd has recorded");
        one.bootAgain();
        two.await("cat /etc/pve/unrecorded /etc/pve/recorded");
        awaitWitness();
    }

    @Test
    @MachineTestStep(from = "witnessed")
    @Order(4)
    void aRestoredOrBrokenDiskOfQnetdIsNotTrustedAndStopsNoFailover() throws IOException {
        three.output("cp -a /var/lib/corosync-qnetd /root/backup");
        assertGoesOnWithout(two, one);
        three.output(
                "systemctl stop corosync-qnetd && rm -r /var/lib/corosync-qnetd && cp -a /root/backup /var/lib/corosync-qnetd");
        blackoutAndBoot(one);
        assertWaits(one, "qnetd has no record");
        two.bootAgain();
        awaitWitness();

        three.output("systemctl restart corosync-qnetd && chmod a-w /var/lib/corosync-qnetd");
        one.await("quorate doctor | grep 'qnetd cannot write'");
        one.await(LAST_VERDICT + " | grep 'no witness'");
        two.pullThePlug();
        put(one, "failover");
    }

    @Test
    @MachineTestStep(from = "witnessed")
    @Order(4)
    void theLastNodeRemovesAQdeviceWhoseQnetdIsLost() {
        assertGoesOnWithout(one, two);
        three.pullThePlug();
        one.await("! corosync-quorumtool -s");

        one.output("pvecm qdevice remove --others-are-off && pvecm delnode pvhp2");
        assertOneCluster(one);
    }

    @Test
    @MachineTestStep(from = "witnessed")
    @Order(4)
    void aMistakenRemovalOfTheQdeviceYieldsToThePeerAndCanBeRepaired() throws IOException {
        one.unplug();
        put(two, "real");
        one.await("! corosync-quorumtool -s");
        one.output(
                "pvecm qdevice remove --others-are-off && for n in $(seq 20); do touch /etc/pve/forced$n; done; sync /etc/pve/.version");

        one.pullThePlug();
        one.plug();
        one.bootAgain();
        one.await("test -e /etc/pve/real");
        one.output("quorate fs conflicts --restore");
        two.await("test -e /etc/pve/forced20");

        one.output("pvecm qdevice remove");
        one.output("pvecm qdevice setup --invite " + three.output("quorate qnetd invite testcluster"));
        awaitWitness();
    }

    @Test
    @MachineTestStep(from = "oldCluster")
    @Order(5)
    void qnetdIsUpgradedFirstAndDowngradedFirst() throws IOException {
        upgradeAndGoBack(List.of(three, one, two));
    }

    @Test
    @MachineTestStep(from = "oldCluster")
    @Order(6)
    void qnetdIsUpgradedLastAndDowngradedLast() throws IOException {
        upgradeAndGoBack(List.of(two, one, three));
    }

    private void upgradeAndGoBack(List<BootedMachine> order) throws IOException {
        for (BootedMachine machine : order) {
            nodes().forEach(node -> assertThat(node.output(LAST_VERDICT)).isEmpty());
            install(machine, "quorate.deb");
        }
        awaitWitness();
        blackoutAndBoot(two);
        put(two, "alone");
        one.bootAgain();
        awaitWitness();

        install(order.getFirst(), "old.deb");
        (order.getFirst().equals(two) ? one : two).await(LAST_VERDICT + " | grep 'no witness'");
        order.stream().skip(1).forEach(machine -> install(machine, "old.deb"));
        assertThat(three.run("test -e /var/lib/corosync-qnetd/stamp").succeeded())
                .isFalse();
        nodes().forEach(node -> node.output("cat /etc/pve/alone && quorate fs verify"));
    }

    /** Installs a package while another node writes. No write may fail or be lost. */
    private void install(BootedMachine machine, String file) {
        BootedMachine writer = machine.equals(one) ? two : one;
        // The survivor of a restart keeps quorum only if it has had the vote for a whole handover.
        writer.await(BOTH_VOTE);
        Deadline.seconds(machine.equals(three) ? 0 : 25).elapse();
        writer.output(
                "rm -f /etc/pve/count; systemd-run -u writer sh -ec 'for i in $(seq 9999); do echo $i >>/etc/pve/count; sleep 0.05; done'");
        machine.output("apt-get -y --allow-downgrades install /media/" + file);
        nodes().forEach(node -> node.await(BOTH_VOTE + " && quorate fs verify"));
        writer.output("systemctl is-active writer && systemctl stop writer || { journalctl -q -u writer; false; }");
        String last = writer.output("tail -n 1 /etc/pve/count").strip();
        nodes().forEach(node -> node.await("head -n " + last + " /etc/pve/count | cmp - <(seq " + last + ')'));
    }
}
