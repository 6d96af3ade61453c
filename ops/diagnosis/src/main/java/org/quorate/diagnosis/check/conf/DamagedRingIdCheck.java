package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a stored ring id that keeps a node out of the cluster. */
public final class DamagedRingIdCheck extends HealthCheck {

    public DamagedRingIdCheck() {
        super("QR-CONF-027", DoctorCheckStage.CONFIGURATION, "The stored ring id is damaged", """
                corosync stores the number of its last ring in /var/lib/corosync/ringid_NODEID, and every new ring needs a higher one.
                The file is a directory, or holds a number that no cluster can have reached. Without the file, corosync takes the
                number from the other nodes.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            IdentityFacts identity = node.facts().identity();
            List<IdentityFacts.FileFault> faults =
                    identity == null ? List.of() : identity.faults(IdentityFacts.Kind.DAMAGED_RING_ID);
            // A huge number spreads to all members, and does no harm as long as rings form.
            if (!faults.isEmpty() && (exam.isOut(node.id()) || MissingFacts.isCorosyncDown(node))) {
                String file = FixCommandBuilder.absolute(faults.getFirst().path());
                exam.reportCause(node, "the stored ring id of " + node + " is damaged")
                        .because(faults.getFirst().evidence())
                        .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.ENGINE))
                        .suggestFix(
                                "Move the file aside, and start corosync without it.",
                                Systemctl.STOP
                                        .of(SystemdUnitFacts.ENGINE)
                                        .then(
                                                change("mv -bT " + TextFormatting.quoted(file) + ' '
                                                        + TextFormatting.quoted(file + ".damaged")),
                                                Systemctl.RESET_AND_START.of(SystemdUnitFacts.ENGINE))
                                        .on(node.id()));
            }
        }
    }
}
