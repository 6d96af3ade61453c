package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a node whose packets another node rejects. */
public final class RejectedPacketsCheck extends HealthCheck {

    private static final FixStep COMPARE = read("sha256sum /etc/corosync/authkey /etc/corosync/corosync.conf");

    public RejectedPacketsCheck() {
        super("QR-CONF-014", DoctorCheckStage.SYMPTOM, "A node's packets are rejected", """
                The link to a node is down, and its packets fail authentication or come from an address that is not
                listed for it. The node has a different key, cipher or node list. This finding is based on the log.
                It appears if the files could not be compared, or if they are equal. If they are equal, corosync on
                one node is still using an old key.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        Set<Long> told = new HashSet<>();
        for (RespondingNode node : exam.nodes()) {
            for (LinkFacts link : node.facts().links()) {
                if (!link.connected()
                        && isRejected(node, link)
                        && !told.contains(link.node())
                        && (!exam.isOut(node.id())
                                || exam.isOut(link.node())
                                || exam.nodes().size() == 1)) {
                    told.add(link.node());
                    exam.report(
                                    Severity.FAILURE,
                                    link.node(),
                                    node + " rejects the packets of "
                                            + exam.cluster().title(link.node()))
                            .because("packets from " + link.remote()
                                    + " arrive, but fail authentication or come from an unlisted address")
                            .infers(Part.ACCEPTANCE.between(node.id(), link.node(), link.link()))
                            .explains(Part.AUTHENTICATION.of(link.node()))
                            .suggestFix(
                                    "Give both nodes the same authkey and corosync.conf, then restart"
                                            + " corosync where they changed. This command prints their checksums.",
                                    COMPARE.on(node.id()).then(COMPARE.on(link.node())));
                }
            }
        }
    }

    /** A rejection says nothing about a link that has worked since. */
    private static boolean isRejected(RespondingNode node, LinkFacts link) {
        return node.facts().recent(LoggedEvent.Kind.REJECTED, Duration.ofSeconds(90)).stream()
                .filter(rejected -> rejected.text().equals(link.remote()))
                .anyMatch(rejected -> node.facts().events().stream()
                        .noneMatch(event -> event.kind() == LoggedEvent.Kind.LINK_UP
                                && event.node() == link.node()
                                && event.link() == link.link()
                                && event.atMs() > rejected.atMs()));
    }
}
