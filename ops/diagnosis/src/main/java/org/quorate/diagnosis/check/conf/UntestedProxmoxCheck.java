package org.quorate.diagnosis.check.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.NewerPackage;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports each version of Proxmox's packages that is newer than the one that Quorate follows. */
public final class UntestedProxmoxCheck extends HealthCheck {
    public UntestedProxmoxCheck() {
        super("QR-CONF-018", DoctorCheckStage.RISK, "Proxmox VE is newer than this release of Quorate", """
                Quorate follows exact versions of pve-cluster, pve-ha-manager and corosync. Even a patch level or a
                revision beyond them may use requests, commands or files that this release does not know. The finding
                says what to watch. An acknowledgement covers that version on all nodes, and no other version.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        Map<NewerPackage, List<String>> nodesByPackage = new LinkedHashMap<>();
        for (RespondingNode node : exam.nodes()) {
            // The standalone doctor also examines nodes without Quorate.
            if (node.facts().unit(SystemdUnitFacts.API).isPresent()
                    || node.facts().programs().stream().anyMatch(ProcessFacts::isQuorate)) {
                node.facts()
                        .newerPackages()
                        .forEach(newer -> nodesByPackage
                                .computeIfAbsent(newer, _ -> new ArrayList<>())
                                .add(node.name()));
            }
        }
        // Only the advice names the nodes, so that an acknowledgement lasts while an upgrade reaches the other nodes.
        nodesByPackage.forEach((newer, nodes) -> exam.report(
                        Severity.WARNING,
                        0,
                        newer.name() + ' ' + newer.version() + " is newer than this release of Quorate")
                .because("this release follows " + newer.name() + " up to " + newer.followed())
                .suggestFix("It is installed on " + TextFormatting.all(nodes)
                        + ". Upgrade Quorate if a newer release exists. Until then, watch " + newer.watch()
                        + ". If all works, accept this version with 'quorate doctor --acknowledge " + code() + "'."));
    }
}
