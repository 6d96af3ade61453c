package org.quorate.diagnosis.check.join;

import java.time.Duration;
import java.util.List;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.TrustFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a certificate of a node, or of the cluster's CA, that cannot be used. */
public final class CertificateCheck extends HealthCheck {
    private static final long NOTICE_MS = Duration.ofDays(7).toMillis();

    public CertificateCheck() {
        super("QR-JOIN-008", DoctorCheckStage.SERVICE, "A certificate is missing, mismatched or expired", """
                The cluster's CA or a node's certificate is missing or damaged, does not match its key, has expired or is not valid
                yet; or the node's certificate is from another CA. Joins, the web interface and requests between nodes then fail, at
                the latest when the service restarts. The doctor warns a week before the expiry. corosync does not use these
                certificates.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        boolean isCaReported = false;
        for (RespondingNode node : exam.nodes()) {
            // Under a wrong host name, the files of another node were examined.
            TrustFacts trust = SharedTree.on(node)
                    .filter(shared -> shared.view().nodeName().isEmpty()
                            || (node.name() + '.').startsWith(shared.view().nodeName() + '.'))
                    .map(shared -> shared.tree().trust())
                    .orElse(null);
            if (trust == null
                    || MissingFacts.lacks(node, NodeFacts.IDENTITY)
                    || SharedTree.isChanging(exam.cluster())) {
                continue;
            }
            for (TrustFacts.Certificate certificate : trust.certificates()) {
                boolean isCa = certificate.file().equals(TrustFacts.CA);
                String fault = fault(certificate, node.facts().takenMs());
                if (!fault.isEmpty() && !(isCa && isCaReported)) {
                    report(exam, node, certificate, fault);
                    isCaReported |= isCa;
                }
                if (!fault.isEmpty() && isCa) {
                    break;
                }
            }
        }
    }

    private static String fault(TrustFacts.Certificate certificate, long nowMs) {
        if (!certificate.fault().isEmpty()) {
            return certificate.fault();
        }
        if (certificate.notAfterMs() < nowMs) {
            return "expired " + TextFormatting.duration(nowMs - certificate.notAfterMs()) + " ago";
        }
        if (certificate.notBeforeMs() > nowMs) {
            return "is not valid for another " + TextFormatting.duration(certificate.notBeforeMs() - nowMs);
        }
        return certificate.notAfterMs() - nowMs < NOTICE_MS
                ? "expires in " + TextFormatting.duration(certificate.notAfterMs() - nowMs)
                : "";
    }

    private static void report(
            DoctorCheckContext exam, RespondingNode node, TrustFacts.Certificate certificate, String fault) {
        boolean isCa = certificate.file().equals(TrustFacts.CA);
        // Nodes compare fingerprints, so they accept a certificate that the operator has put in the place of the
        // cluster's.
        long nowMs = node.facts().takenMs();
        boolean stillWorks = certificate.fault().isEmpty()
                ? certificate.notBeforeMs() <= nowMs && nowMs <= certificate.notAfterMs()
                : certificate.code() == TrustFacts.CertificateFault.FOREIGN_CA && !certificate.ofCluster();
        String file = "/etc/pve/" + certificate.file().replace("local/", "nodes/" + node.name() + '/');
        FindingBuilder finding = exam.report(
                        stillWorks ? Severity.WARNING : Severity.FAILURE,
                        isCa ? 0 : node.id(),
                        (isCa ? "the certificate of the cluster's CA " : "the certificate of " + node + ' ') + fault)
                .because("the file is " + file);
        if (!isCa) {
            finding.infers(Part.CERTIFICATE.of(node.id()));
        }
        if (!stillWorks) {
            (isCa ? exam.nodes() : List.of(node)).forEach(each -> finding.explains(AffectedComponent.port(each.id())));
        }
        if (!certificate.ofCluster()) {
            finding.suggestFix(
                    "The cluster has not issued it. Install a valid certificate with its key as pveproxy-ssl.pem and pveproxy-ssl.key, or delete both files and run 'pvecm updatecerts'.");
        } else if (isCa && certificate.fault().isEmpty()) {
            // A renewal keeps the start of the CA.
            finding.suggestFix("Check the clocks. If they are right, "
                    + (certificate.notBeforeMs() > nowMs
                            ? "replace the CA with 'quorate pvecm ca rotate'."
                            : "renew the CA with 'quorate pvecm updatecerts'."));
        } else if (isCa && certificate.notAfterMs() != 0) {
            finding.suggestFix(
                    "Restore the CA's key if you can: 'quorate fs log PATH' lists its earlier versions. Otherwise, or if a rotation was"
                            + " interrupted, run 'quorate pvecm ca rotate'. Clients must then trust the new CA.");
        } else if (isCa) {
            finding.suggestFix(
                    "Restore the CA's files if you can: 'quorate fs log PATH' lists their earlier versions. Otherwise create a new CA,"
                            + " and new certificates on all nodes.",
                    FixSteps.all(exam.nodes().stream()
                                    .filter(each -> SharedTree.on(each).isPresent())
                                    .map(each -> FixSteps.RENEW_CERTIFICATE.on(each.id())))
                            .losing("the trust of every client that knows the old CA or a node's fingerprint"));
        } else {
            finding.suggestFix(
                    "Issue a new certificate."
                            + (node.facts().pveCluster().isEmpty() ? "" : " Then restart pveproxy there."),
                    FixSteps.RENEW_CERTIFICATE
                            .on(node.id())
                            .losing(
                                    "the trust of clients that know the old fingerprint, and open join tokens of that node"));
        }
    }
}
