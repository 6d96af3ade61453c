package org.quorate.diagnosis.check.join;

import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;

import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.TrustFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a node that has dropped out of the ssh trust between the nodes. */
public final class SshTrustCheck extends HealthCheck {

    public SshTrustCheck() {
        super("QR-JOIN-009", DoctorCheckStage.RISK, "Root's ssh logins between nodes can fail", """
                Root on each node logs in on the others with the keys in /etc/pve/priv/authorized_keys, and checks their host keys
                against those in /etc/pve. Here a node's authorized_keys is no longer a link to that list, its root key is not in the
                list, its host key has changed, its sshd refuses root or does not listen, or its ssh cannot read its configuration. Migrations, consoles and
                the doctor's commands need these logins; corosync does not. Without sshd, only the configuration of ssh is examined.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            TrustFacts trust =
                    SharedTree.on(node).map(shared -> shared.tree().trust()).orElse(null);
            // Under a wrong host name, the files of another node were examined.
            if (trust == null
                    || MissingFacts.lacks(node, NodeFacts.IDENTITY)
                    || trust.sshFaults().isEmpty()
                    || SharedTree.isChanging(exam.cluster())) {
                continue;
            }
            FindingBuilder finding = exam.report(
                            Severity.WARNING,
                            node.id(),
                            "root's ssh trust between " + node + " and the other nodes is broken")
                    .about(Part.SSH_TRUST.of(node.id()))
                    .because(trust.sshFaults());
            if (trust.sshCodes().contains(TrustFacts.SshFault.CLIENT_CONFIGURATION)) {
                finding.suggestFix(
                        "Correct that file on " + node.name() + ". 'ssh -G localhost' there lists all errors.");
            } else if (trust.sshCodes().contains(TrustFacts.SshFault.NOT_LISTENING)) {
                finding.suggestFix("On " + node.name()
                        + ", start sshd, and let it listen on that port too. If the nodes reach it in another way, or not at all on purpose,"
                        + " acknowledge this warning.");
            } else if (trust.sshCodes().contains(TrustFacts.SshFault.ROOT_REFUSED)) {
                finding.suggestFix(
                        "In /etc/ssh on that node, let root log in with a key ('PermitRootLogin prohibit-password'), and reload sshd. If root is shut out on purpose, acknowledge this warning.");
            } else if (trust.sshCodes().contains(TrustFacts.SshFault.DAMAGED_KEY)) {
                finding.suggestFix(
                        "On that node, restore the key from a backup. Otherwise move id_rsa and id_rsa.pub away, and run 'pvecm updatecerts'; other machines that know the old key then refuse the node.");
            } else if (node.id() == exam.cluster().own().id()) {
                finding.suggestFix(
                        "Share this node's keys again.",
                        FixTool.PROXMOX
                                .change("pvecm updatecerts", NEEDS_QUORUM)
                                .noting("root's keys on this node become valid on all nodes"));
            } else {
                finding.suggestFix("Log in on " + node.name()
                        + ", where ssh from here may be refused, and run 'pvecm updatecerts'."
                        + " Root's keys on that node then become valid on all nodes.");
            }
        }
    }
}
