package org.quorate.ha.lrm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.fake.FakeGuards;
import org.quorate.ha.fake.FakeNode;
import org.quorate.ha.fake.FileTraffic;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;

/** Counts the traffic of a cluster with leases, and shows that what an LRM leaves out hides nothing from it. */
final class HaTrafficTest {
    /** A cluster that has come to rest. n1 is the master, n2 runs a guest, and n3 is idle. */
    private static final class Calm {
        final FakeCluster cluster;
        final FakeGuards guards;
        final FakeNode master;
        final FakeNode active;
        final FakeNode idle;

        Calm(int nodes) {
            cluster = FakeCluster.safe(nodes);
            guards = new FakeGuards(cluster);
            master = cluster.node("n1");
            active = cluster.node("n2");
            idle = cluster.node("n3");
            cluster.add("vm:100", "n2");
            // Rounds take no time here, so the first lease rests on an extension, which has to run out.
            cluster.run(130);
            assertThat(promiseOf("n2")).isEqualTo(GuardState.LEASED);
        }

        void count(int seconds) {
            guards.heartbeats = 0;
            for (FakeNode node : List.of(master, active, idle)) {
                node.crmTraffic = new FileTraffic();
                node.lrmTraffic = new FileTraffic();
            }
            cluster.run(seconds);
        }

        GuardState promiseOf(String node) {
            return requireNonNull(cluster.store().readLrmStatus(node).guard()).state();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 16})
    void anLrmReadsOnlyItsOwnReportAndWritesItOnceARound(int nodes) {
        Calm small = new Calm(3);
        small.count(10);
        Calm calm = new Calm(nodes);
        calm.count(10);
        System.out.printf(
                "%d nodes in 10 s: %d heartbeats%n  idle LRM: %s%n  active LRM: %s%n  master: %s%n  other CRM: %s%n",
                nodes,
                calm.guards.heartbeats,
                calm.idle.lrmTraffic,
                calm.active.lrmTraffic,
                calm.master.crmTraffic,
                calm.idle.crmTraffic);

        assertThat(calm.idle.lrmTraffic).usingRecursiveComparison().isEqualTo(small.idle.lrmTraffic);
        assertThat(calm.active.lrmTraffic).usingRecursiveComparison().isEqualTo(small.active.lrmTraffic);
        assertThat(List.of(calm.idle.lrmTraffic, calm.active.lrmTraffic))
                .allSatisfy(lrm -> assertThat(lrm.rounds)
                        .isPositive()
                        .isEqualTo(lrm.changes)
                        .isEqualTo(lrm.reportReads));
        assertThat(calm.master.crmTraffic.changes).isEqualTo(small.master.crmTraffic.changes);
        assertThat(calm.idle.crmTraffic.changes).isZero();
        assertThat(calm.guards.heartbeats).isEqualTo(40 * nodes * (nodes - 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 64})
    @Tag("soak")
    void theSameHoldsInLargeClusters(int nodes) {
        anLrmReadsOnlyItsOwnReportAndWritesItOnceARound(nodes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"absent node", "closed port", "no master"})
    void anyDoubtMakesItReadAllReports(String fault) {
        Calm calm = new Calm(5);
        switch (fault) {
            case "absent node" -> calm.cluster.node("n5").connected = false;
            case "closed port" -> calm.guards.isPortClosed = true;
            default ->
                IntStream.rangeClosed(1, 5)
                        .forEach(id -> calm.cluster.node("n" + id).dropCrm());
        }
        calm.cluster.run(15);
        calm.count(10);

        assertThat(calm.idle.lrmTraffic.reportReads)
                .isPositive()
                .isGreaterThanOrEqualTo(5 * calm.idle.lrmTraffic.rounds);
    }

    @Test
    void aNodeThatLeavesTheLeasesEndsThoseOfTheOthers() {
        Calm calm = new Calm(3);
        calm.idle.isLeavingLeases = true;
        calm.cluster.run(25);

        assertThat(calm.promiseOf("n2")).isEqualTo(GuardState.ARMED);
    }

    @Test
    void noLeaseBeginsOnReportsThatWereSkipped() {
        Calm calm = new Calm(4);
        calm.cluster.add("vm:101", "n3");
        calm.cluster.afterWrite = () -> {
            if (calm.cluster.status().services.containsKey("vm:101")) {
                // The master has read the reports just before Proxmox's LRM takes over on n4.
                calm.cluster.afterWrite = () -> {};
                calm.cluster.node("n4").isLeavingLeases = true;
                calm.cluster.write("nodes/n4/lrm_status", "{\"timestamp\": 4000000000}");
            }
        };
        calm.cluster.runUntil(() -> calm.promiseOf("n3") != GuardState.RELEASED);

        assertThat(calm.promiseOf("n3")).isEqualTo(GuardState.ARMED);
        assertThat(calm.cluster.events).noneMatch(event -> event.toString().contains("n3 are protected by a lease"));
    }

    @Test
    void aFenceRequestStillKeepsAServiceFromStartingAgain() {
        Calm calm = new Calm(3);
        List.of(calm.master, calm.active, calm.idle).forEach(FakeNode::dropCrm);
        ManagerStatus status = calm.cluster.status();
        status.nodes.put("n2", NodeState.FENCE);
        requireNonNull(status.services.get("vm:100")).uid = "new";
        calm.cluster.store().writeManagerStatus(status);
        calm.active.running.clear();
        calm.cluster.run(20);

        assertThat(calm.active.running).isEmpty();
    }

    @Test
    void theFirstRoundAfterAStallRenewsTheLeaseInFull() {
        Calm calm = new Calm(3);
        calm.active.isLrmStalled = true;
        calm.cluster.run(25);
        calm.active.isLrmStalled = false;
        calm.count(1);

        assertThat(calm.active.lrmTraffic.changes).isEqualTo(calm.active.lrmTraffic.rounds + 1);
    }

    /** Such an LRM goes on writing, but reports no progress, so its guard may be about to surrender the services. */
    @Test
    void theFirstRoundAfterAWithdrawnFenceRequestRenewsTheLeaseInFull() {
        Calm calm = new Calm(3);
        List.of(calm.master, calm.active, calm.idle).forEach(FakeNode::dropCrm);
        ManagerStatus status = calm.cluster.status();
        status.nodes.put("n2", NodeState.FENCE);
        calm.cluster.store().writeManagerStatus(status);
        calm.cluster.run(40);
        status.nodes.put("n2", NodeState.ONLINE);
        calm.cluster.store().writeManagerStatus(status);
        calm.count(10);

        assertThat(calm.active.lrmTraffic.changes).isEqualTo(calm.active.lrmTraffic.rounds + 1);
    }
}
