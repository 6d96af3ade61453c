package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.check.FakeMounts;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.Finding;

/** States in which the checks together could call a broken cluster well, a healthy one broken, or give harmful advice. */
class HiddenFaultsTest {
    private static FakeClusterFacts acknowledged(FakeClusterFacts cluster) {
        cluster.set(
                1,
                "/acknowledged",
                cluster.report().findings().stream()
                        .map(finding -> Acknowledgements.accept(finding, "root", 0, ""))
                        .toList());
        assertThat(cluster.report().status()).isEqualTo(DoctorReport.Status.WELL);
        return cluster;
    }

    @Test
    void anAcknowledgedWarningReturnsWhenItHidesANewFault() {
        FakeClusterFacts cluster = acknowledged(FakeMounts.cluster().file(2, "logging.debug", "on"));

        assertThat(cluster.set(2, "/ring/settings/values/totem.token", "9000")
                        .report()
                        .status())
                .isEqualTo(DoctorReport.Status.WARNING);
    }

    @Test
    void aDeadLinkIsAcknowledgedOnce() {
        assertThat(acknowledged(new FakeClusterFacts(3).down(2, 1).set(2, "/adapters/1/carrier", false))
                        .report()
                        .notes())
                .hasSize(1);
    }

    @Test
    void aNodeThatIsNotQueriedMustStillReplicate() {
        FakeClusterFacts cluster = acknowledged(FakeMounts.cluster().silent(3));

        assertThat(cluster.all("/ring/groups", Map.of(RingFacts.TREE_GROUP, List.of(1, 2)))
                        .report()
                        .findings())
                .anyMatch(finding -> finding.headline().equals("/etc/pve on pvhp3 (node 3) is not replicated"));
    }

    @Test
    void aMemberWithoutQuorumOrWithoutAVerifiedPortIsNotWell() {
        assertThat(FakeMounts.cluster().set(3, "/ring/quorate", false).report().status())
                .isEqualTo(DoctorReport.Status.FAILURE);
        assertThat(FakeMounts.cluster()
                        .set(3, "/unknown", Map.of(NodeFacts.SERVICES, UnknownReason.TIMED_OUT))
                        .report()
                        .status())
                .isEqualTo(DoctorReport.Status.UNKNOWN);
    }

    @Test
    void aCorosyncThatRefusesItsClientsIsAFailure() {
        assertThat(new FakeClusterFacts(3)
                        .set(2, "/ring", null)
                        .set(2, "/unknown", Map.of(NodeFacts.RING, UnknownReason.REFUSES_CLIENTS))
                        .report()
                        .findings())
                .anyMatch(finding -> finding.headline().contains("no client can connect"));
    }

    @Test
    void aMinorityCannotRemoveTheMajority() {
        CorosyncSettings alone = new CorosyncSettings(Map.of(
                "totem.cluster_name", "ward",
                "totem.config_version", "5",
                "nodelist.node.0.name", "pvhp3",
                "nodelist.node.0.nodeid", "3",
                "nodelist.node.0.quorum_votes", "1"));
        FakeClusterFacts cluster = FakeMounts.cluster().out(3).set(3, "/ring/quorate", true);
        List.of("/ring/settings", "/conf/settings", "/tree/settings").forEach(place -> cluster.set(3, place, alone));

        assertThat(cluster.report().findings()).extracting(Finding::code).doesNotContain("QR-JOIN-004");
    }

    @Test
    void aPacemakerClusterNeedsNoReplicatedMount() {
        FakeClusterFacts cluster = FakeMounts.cluster()
                .all("/ring/groups", Map.of())
                .all("/tree/settings", CorosyncSettings.NONE)
                .all("/tree/view/local", true)
                .all("/tree/view/conf_changed_ms", 0);

        assertThat(cluster.report().findings()).isEmpty();
    }

    @Test
    void theNodesOfALocalClusterHaveFilesOfTheirOwn() {
        ClusterFacts machines = FakeMounts.cluster()
                .file(2, "logging.logfile", "/tmp/node2/corosync.log")
                .facts();

        assertThat(Doctor.examine(machines, false).findings())
                .extracting(Finding::code)
                .containsExactly("QR-CONF-022");
        assertThat(Doctor.examine(new ClusterFacts(machines.own(), machines.answers(), ""), false)
                        .findings())
                .isEmpty();
    }

    @Test
    void startingCorosyncLeavesOtherMaskedUnitsAlone() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).noEngine(2);
        cluster.set(
                2,
                "/units",
                List.of(
                        new SystemdUnitFacts("corosync", "inactive", 99_999, "success", 0, true, false, false, ""),
                        new SystemdUnitFacts("pacemaker", "failed", 99_999, "signal", 9, false, true, false, "")));

        assertThat(cluster.report().findings().getFirst().command()).endsWith("'systemctl start corosync'");
    }

    @Test
    void aNodeThatOnlyOneMemberCannotReachIsNotBlamedAlone() {
        FakeClusterFacts cluster = new FakeClusterFacts(3).out(3).silent(3);
        cluster.set(1, "/echoes/2/answered", 0).set(1, "/echoes/3/answered", 0);

        assertThat(cluster.report().findings().getFirst().headline())
                .startsWith("the network between pvhp3 (node 3) and pvhp1 (node 1) fails on every link");
    }
}
