package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports files in the directory on which /etc/pve is mounted. */
public final class HiddenFilesCheck extends HealthCheck {

    public HiddenFilesCheck() {
        super("QR-FS-011", DoctorCheckStage.CONFIGURATION, "Files lie below the mount point /etc/pve", """
                Something was written to /etc/pve while pmxcfs was not running, so it went to the node's own disk. Quorate's pmxcfs
                mounts over such files, which hides them; that of Proxmox VE may refuse to start. They are not part of the cluster's
                files.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts tree = node.facts().tree();
            MountFacts view = tree == null ? null : tree.view();
            if (tree == null || view == null || view.hidden().isEmpty() || tree.changing()) {
                continue;
            }
            String aside = "/root/pve-hidden-" + node.facts().takenMs() / 1000;
            FindingBuilder finding = exam.report(
                            tree.isAnswering() ? Severity.WARNING : Severity.FAILURE,
                            node.id(),
                            "files were written to /etc/pve on " + node + " while it was not mounted")
                    .because((tree.isAnswering()
                                    ? "the mount hides "
                                    : "pmxcfs is not running, and the mount point contains ")
                            + view.hidden());
            if (view.local()) {
                finding.suggestFix("End local mode first.");
                continue;
            }
            // The test for a mount keeps the command from moving the cluster's own files.
            finding.suggestFix(
                    "Move them to " + aside + ", and copy what you need from there into /etc/pve.",
                    Systemctl.STOP
                            .of(SystemdUnitFacts.FILES)
                            .then(
                                    change("! mountpoint -q /etc/pve && mkdir " + aside
                                            + " && find /etc/pve -mindepth 1 -maxdepth 1 -exec mv -t " + aside
                                            + " {} +"),
                                    FixSteps.RESTART_PMXCFS)
                            .on(node.id()));
        }
    }
}
