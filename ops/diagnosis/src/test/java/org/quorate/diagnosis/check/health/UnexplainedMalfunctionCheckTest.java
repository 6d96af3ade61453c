package org.quorate.diagnosis.check.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.check.FakeClusterFacts;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class UnexplainedMalfunctionCheckTest {
    record Fault(String headline, Consumer<FakeClusterFacts> injection) {}

    static List<Fault> faults() {
        return List.of(
                new Fault("pvhp2 (node 2) is not a member", cluster -> cluster.noEngine(2)),
                new Fault("link 1 from pvhp1 (node 1) to pvhp2 (node 2) does not work", cluster -> cluster.down(2, 1)),
                new Fault("link 0 from pvhp2", cluster -> cluster.set(2, "/ring/links", List.of())),
                new Fault("does not count votes", cluster -> cluster.set(2, "/ring/votes", null)),
                new Fault("casts 0 votes", cluster -> cluster.all("/ring/votes/of_members/2", 0)),
                new Fault("casts no vote", cluster -> cluster.confAll("quorum.device.model", "net")),
                new Fault(
                        "is not the one in /etc/pve",
                        cluster -> cluster.all("/tree/settings/values/totem.token", "9000")),
                new Fault("is not mounted", cluster -> cluster.set(2, "/tree", null)),
                new Fault("does not work", cluster -> cluster.set(2, "/tree/state", "STALE")),
                new Fault("is read-only", cluster -> cluster.set(2, "/tree/state", "READ_ONLY")),
                new Fault("is not replicated", cluster -> cluster.set(2, "/ring/groups", Map.of())),
                new Fault(
                        "is not replicated to all", cluster -> cluster.set(2, "/tree/online", Map.of("pvhp3", false))),
                new Fault(
                        "quorate-api on pvhp2 (node 2) is failing",
                        cluster ->
                                cluster.set(2, "/units/2/state", "activating").set(2, "/units/2/result", "exit-code")));
    }

    /** The check runs alone here, as it would for a cause that no other check knows. */
    @ParameterizedTest
    @MethodSource("faults")
    void eachFunctionIsVerified(Fault fault) {
        FakeClusterFacts cluster = new FakeClusterFacts(3);
        fault.injection().accept(cluster);

        DoctorCheckContext.Result exam = DoctorCheckContext.run(
                List.of(new UnexplainedMalfunctionCheck()), cluster.facts(), false, ZoneOffset.UTC);

        assertThat(exam.findings()).anyMatch(finding -> finding.headline().contains(fault.headline()));
        assertThat(cluster.report().findings()).isNotEmpty();
    }

    @Test
    void aCauseElsewhereExplainsNothing() {
        DoctorReport report = new FakeClusterFacts(3)
                .set(2, "/tree/state", "READ_ONLY")
                .set(2, "/adapters/1/carrier", false)
                .down(2, 1)
                .report();

        assertThat(report.findings()).extracting(Finding::code).containsExactly("QR-HEALTH-001", "QR-LINK-001");
    }

    @Test
    void justAfterANewRingTheClusterIsNeitherBrokenNorWell() {
        FakeClusterFacts cluster = new FakeClusterFacts(3)
                .set(1, "/tree/online", Map.of("pvhp2", false))
                .log(1, 1000, "A new membership (1.9) was formed. Members joined: 2");

        assertThat(cluster.first(new UnexplainedMalfunctionCheck(), Severity.NOTE)
                        .advice())
                .contains("again");
        assertThat(cluster.report().status()).isEqualTo(DoctorReport.Status.UNKNOWN);
    }

    @Test
    void aNodeThatCannotBeVerifiedIsNotWell() {
        assertThat(new FakeClusterFacts(3).late(2).report().status()).isEqualTo(DoctorReport.Status.UNKNOWN);
        assertThat(new FakeClusterFacts(3).unproven(2).report().status()).isEqualTo(DoctorReport.Status.UNKNOWN);
        assertThat(new FakeClusterFacts(3)
                        .set(2, "/tree", null)
                        .set(2, "/unknown", Map.of(NodeFacts.TREE, UnknownReason.TIMED_OUT))
                        .report()
                        .status())
                .isEqualTo(DoctorReport.Status.UNKNOWN);
    }

    @Test
    void aPortThatAnswersWithoutAProofIsNotBlamedOnTheFirewall() {
        ClusterFacts healthy = new FakeClusterFacts(3).set(2, "/services", null).facts();
        List<NodeQueryResult> overSsh = healthy.answers().stream()
                .map(each -> each.id() != 2
                        ? each
                        : new NodeQueryResult(
                                2, each.name(), each.facts(), each.address(), NodeQueryResult.NOT_PROVEN, 0))
                .toList();
        DoctorCheckContext.Result exam = DoctorCheckContext.run(
                List.of(new UnexplainedMalfunctionCheck()),
                new ClusterFacts(healthy.own(), overSsh, null),
                false,
                ZoneOffset.UTC);
        assertThat(exam.findings())
                .singleElement()
                .asString()
                .contains("proves no key")
                .doesNotContain("firewall");
    }
}
