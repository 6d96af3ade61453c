package org.quorate.diagnosis.check.conf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;

/** Reports a release of Proxmox VE that is newer than those whose cluster file system Quorate implements. */
public final class UntestedProxmoxCheck extends HealthCheck {
    private static final int MAJOR = 9;
    private static final int MINOR = 1;
    private static final Pattern VERSION = Pattern.compile("(?:\\d+:)?(\\d{1,6})\\.(\\d{1,6})");

    public UntestedProxmoxCheck() {
        super("QR-CONF-018", DoctorCheckStage.RISK, "Proxmox VE is newer than this release of Quorate", """
                Quorate runs the cluster file system in place of the one in Proxmox's package pve-cluster. A newer
                release of that package may use requests or files that this release of Quorate does not know.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            boolean runsQuorate = node.facts()
                    .program(ProcessFacts.FILES)
                    .filter(ProcessFacts::isQuorate)
                    .isPresent();
            if (runsQuorate && isNewer(node.facts().pveCluster())) {
                exam.report(
                                Severity.WARNING,
                                node.id(),
                                "pve-cluster " + node.facts().pveCluster() + " on " + node
                                        + " is newer than its Quorate")
                        .because("this release of Quorate follows pve-cluster up to " + MAJOR + '.' + MINOR)
                        .suggestFix(
                                "Upgrade Quorate on that node, or return to Proxmox's daemons with 'apt remove quorate-proxmox'.");
            }
        }
    }

    /** Returns whether a version of pve-cluster is newer than those that this release follows. */
    public static boolean isNewer(String version) {
        Matcher numbers = VERSION.matcher(version);
        if (!numbers.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        return major > MAJOR || (major == MAJOR && Integer.parseInt(numbers.group(2)) > MINOR);
    }
}
