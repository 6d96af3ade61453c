package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.ArrayList;
import java.util.List;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.MissingFacts;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

/** Reports a machine whose host name is not the name of its node. */
public final class HostNameMismatchCheck extends HealthCheck {

    public HostNameMismatchCheck() {
        super("QR-CONF-019", DoctorCheckStage.IDENTITY, "The host name differs from the node's name", """
                pmxcfs takes the node's name from the host name when it starts. Under another name it either does not start, or shows
                an empty directory as /etc/pve/local, so that the node's guests and certificate seem to be gone. The doctor compares
                the node list with the kernel's host name, with /etc/hostname, which counts from the next boot, and with the name
                under which pmxcfs runs. To rename a node, restore its old name first, and then run 'pvecm rename'.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        for (RespondingNode node : exam.nodes()) {
            IdentityFacts identity = node.facts().identity();
            PmxcfsFacts tree = node.facts().tree();
            if (identity != null
                    && tree != null
                    && !tree.changing()
                    && isListed(exam, node)
                    && !isOtherNode(exam, node)
                    && !node.facts().hasForeignConf()
                    && (exam.cluster().replicatesFiles() || MissingFacts.isCorosyncDown(node))) {
                examine(exam, node, identity, tree);
            }
        }
    }

    /** A node without a name is listed under its address. */
    private static boolean isListed(DoctorCheckContext exam, RespondingNode node) {
        return node.id() != 0
                && node.name().matches("(?![\\d.]+$)[A-Za-z0-9][\\w.-]*")
                && exam.cluster().own().facts().settings().node(node.id()).isPresent();
    }

    /** Returns whether another node has answered at this node's address, which is a fault of the network or of a clone. */
    private static boolean isOtherNode(DoctorCheckContext exam, RespondingNode node) {
        return node.facts().nodeId() != 0
                && node.facts().nodeId() != node.id()
                && exam.cluster().answer(node.facts().nodeId()).isPresent();
    }

    private static void examine(
            DoctorCheckContext exam, RespondingNode node, IdentityFacts identity, PmxcfsFacts tree) {
        String right = shortName(node.name());
        String kernel = node.facts().host();
        String atBoot = shortName(identity.bootHostName());
        MountFacts view = tree.view();
        String mounted = view == null ? "" : view.nodeName();
        List<String> evidence = new ArrayList<>();
        if (differs(kernel, right)) {
            evidence.add("the kernel's host name is " + kernel);
        }
        if (differs(atBoot, right)) {
            evidence.add("/etc/hostname, which counts from the next boot, has " + identity.bootHostName());
        }
        if (differs(mounted, right)) {
            evidence.add(
                    "pmxcfs runs as " + mounted + ", so " + tree.mount() + "/local is not the directory of " + right);
        }
        if (evidence.isEmpty()) {
            return;
        }
        String wrong = differs(kernel, right) ? kernel : differs(mounted, right) ? mounted : atBoot;
        boolean breaksFiles = differs(mounted, right) || (differs(kernel, right) && !tree.isAnswering());
        boolean breaksCorosync = differs(kernel, right)
                && MissingFacts.isCorosyncDown(node)
                && node.facts().nodeId() == 0;
        FindingBuilder finding = exam.report(
                        breaksFiles || breaksCorosync ? Severity.FAILURE : Severity.WARNING,
                        node.id(),
                        "the host name of " + node
                                + (wrong.equals(kernel) ? " is " : wrong.equals(mounted) ? " was " : " will be ")
                                + wrong + ", not the node's name")
                .because(evidence)
                .because(
                        breaksFiles
                                ? "corosync.conf lists the node as " + node.name()
                                : "this breaks /etc/pve on the node when pmxcfs next starts under that name");
        if (differs(kernel, right) || breaksFiles) {
            finding.explains(AffectedComponent.port(node.id()));
        }
        if (breaksFiles) {
            finding.explains(AffectedComponent.files(node.id()))
                    .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.FILES));
        }
        if (breaksCorosync) {
            finding.explains(AffectedComponent.node(node.id()))
                    .explains(AffectedComponent.conf(node.id()))
                    .explains(AffectedComponent.unit(node.id(), SystemdUnitFacts.ENGINE));
        }
        finding.suggestFix(
                "Restore the old name. If the node should have a new one, run 'pvecm rename' afterwards.",
                restore(node, identity)
                        .then(FixSteps.RESTART_PMXCFS
                                .then(restartHaManager(node))
                                .onlyIf(breaksFiles || breaksCorosync))
                        .on(node.id())
                        .losing("the new host name"));
    }

    /** The HA manager also reads the host name only when it starts. */
    private static FixStep restartHaManager(RespondingNode node) {
        return FixSteps.all(node.facts().haUnits().stream()
                .filter(SystemdUnitFacts::isActive)
                .map(unit -> Systemctl.RESTART.of(unit.name())));
    }

    /** Whoever has changed the name has often changed /etc/hosts too. */
    private static FixStep restore(RespondingNode node, IdentityFacts identity) {
        String right = shortName(node.name());
        String whole = FixCommandBuilder.name(right
                + identity.bootHostName()
                        .substring(shortName(identity.bootHostName()).length()));
        String address = HostNameResolutionCheck.rightAddress(node);
        return change("hostname " + whole + " && echo " + whole + " >/etc/hostname")
                .then(read("getent ahosts " + right + " | grep -qvE \"^(127|::1 )\"")
                        .ifItFails(NameResolutionMismatchCheck.hostsEdit(right, address))
                        .between("{ ", "; }")
                        .onlyIf(!address.isEmpty()));
    }

    private static boolean differs(String name, String right) {
        return !name.isEmpty() && !name.equals(right);
    }

    private static String shortName(String name) {
        return name.split("\\.", 2)[0];
    }
}
