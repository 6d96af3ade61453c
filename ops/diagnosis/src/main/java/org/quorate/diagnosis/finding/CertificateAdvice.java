package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.RespondingNode;

/** The advice for a node whose HTTPS certificate or key is unusable. */
public final class CertificateAdvice {
    private CertificateAdvice() {}

    /** @param isCustom whether the operator has installed the certificate, so that the cluster cannot issue another */
    public static void give(RespondingNode node, FindingBuilder finding, boolean isCustom) {
        String custom = "pveproxy-ssl.pem and pveproxy-ssl.key in /etc/pve/nodes/" + node.name();
        if (isCustom) {
            finding.suggestFix(
                    "Replace " + custom + " with a valid pair, or move both away to use the cluster's certificate.");
        } else if (!node.facts().isTreeWritable()) {
            finding.suggestFix("The node needs a new certificate. Run the doctor again when its /etc/pve is writable.");
        } else {
            finding.suggestFix(
                    "Issue a new certificate for the node. If it has " + custom + ", correct those instead.",
                    FixSteps.RENEW_CERTIFICATE
                            .then(change("systemctl try-reload-or-restart pveproxy")
                                    .onlyIf(node.facts().unit("pveproxy").isPresent()))
                            .losing(
                                    "the node's certificate; clients that have pinned its fingerprint must accept the new one")
                            .on(node.id()));
        }
    }
}
