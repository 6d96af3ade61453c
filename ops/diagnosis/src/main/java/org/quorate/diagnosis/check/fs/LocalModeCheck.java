package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.Objects;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.PmxcfsRejoin;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a pmxcfs that accepts writes on its own, although its node belongs to a cluster. */
public final class LocalModeCheck extends HealthCheck {

    public LocalModeCheck() {
        super("QR-FS-004", DoctorCheckStage.IDENTITY, "pmxcfs runs in local mode", """
                /etc/pve on the node is writable, but nothing that is written there reaches another node, and the node misses the
                cluster's changes. Either 'pmxcfs -l' was left running after a repair, or the database has lost its corosync.conf, so
                that pmxcfs takes the node for a standalone machine. The service pve-cluster cannot start while another pmxcfs runs.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            PmxcfsFacts tree = node.facts().tree();
            MountFacts view = tree == null ? null : tree.view();
            if (tree == null
                    || view == null
                    || !view.local()
                    || (view.localPid() == 0 && (tree.changing() || tree.hasJoinJournal()))) {
                continue;
            }
            boolean hasCorosync = node.facts().conf() != null || node.facts().ring() != null;
            if (view.localPid() != 0
                    || (hasCorosync
                            && exam.cluster().replicatesFiles()
                            && view.confChangedMs() == 0
                            && node.facts().settings().nodes().size() > 1)) {
                report(
                        exam,
                        node,
                        view,
                        hasCorosync
                                || view.confChangedMs() != 0
                                || exam.cluster().answers().size() > 1);
            }
        }
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, MountFacts view, boolean isInCluster) {
        FindingBuilder finding = exam.report(
                        isInCluster ? Severity.FAILURE : Severity.WARNING,
                        node.id(),
                        "pmxcfs on " + node + " runs in local mode"
                                + (isInCluster
                                        ? ", so its /etc/pve takes writes that are not replicated"
                                        : ", outside its service"))
                .because(
                        view.localPid() != 0
                                ? "process " + view.localPid() + " was started as 'pmxcfs -l'"
                                : "pmxcfs started without a corosync.conf in its database")
                .explains(AffectedComponent.files(node.id()))
                .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.FILES));
        boolean isService = node.facts()
                .unit(SystemdUnitFacts.FILES)
                .filter(SystemdUnitFacts::isActive)
                .isPresent();
        FixStep stop = PmxcfsRejoin.end(view.localPid()).onlyIf(view.localPid() != 0 && !isService);
        if (MissingFacts.isCorosyncDown(node) && isInCluster) {
            finding.because("corosync does not run there");
        }
        if (isService && view.localPid() != 0) {
            finding.suggestFix(
                    "The service itself passes -l. Remove that option, and run the doctor again before you restart pve-cluster."
                            + " This command shows where it is set.",
                    read("systemctl --no-pager cat pve-cluster").on(node.id()));
        } else if (!isInCluster) {
            finding.suggestFix(
                    "Run pmxcfs as a service again.",
                    stop.then(FixSteps.RESTART_PMXCFS).on(node.id()));
        } else if (view.confChangedMs() == 0 && node.facts().conf() == null) {
            finding.because("both copies of its corosync.conf were deleted, as for separating a node")
                    .explains(AffectedComponent.conf(node.id()))
                    .explains(AffectedComponent.node(node.id()))
                    .suggestFix(
                            "Run pmxcfs as a service again, which leaves the machine standalone. The doctor then says how to remove the node or bring it back.",
                            stop.then(FixSteps.RESTART_PMXCFS).on(node.id()));
        } else if (view.confChangedMs() != 0
                && PmxcfsNotReplicatingCheck.allPreferTheQuorum(exam)
                && !hasEditedConf(exam, node)) {
            finding.suggestFix(
                    PmxcfsNotReplicatingCheck.RESTART_ADVICE,
                    stop.then(FixSteps.RESTART_PMXCFS).on(node.id()).losing(PmxcfsNotReplicatingCheck.RESTART_RISK));
        } else {
            finding.because(
                    view.confChangedMs() == 0
                            ? "its /etc/pve has no corosync.conf"
                            : "after a plain restart, its files could replace the cluster's");
            PmxcfsRejoin.withNewDatabase(exam, node, finding, stop);
        }
    }

    /** All nodes would take a corosync.conf that was edited in local mode, if the cluster has written nothing meanwhile. */
    private static boolean hasEditedConf(DoctorCheckContext exam, RespondingNode node) {
        CorosyncSettings own = Objects.requireNonNull(node.facts().tree()).settings();
        return SharedTree.of(exam.cluster())
                .filter(shared -> own.nodes().isEmpty()
                        || (own.version() >= shared.settings().version()
                                && !shared.settings().differences(own).isEmpty()))
                .isPresent();
    }
}
