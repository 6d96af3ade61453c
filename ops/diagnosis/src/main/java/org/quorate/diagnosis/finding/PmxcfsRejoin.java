package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.change;

import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Advises how a pmxcfs that has been on its own can rejoin the cluster without replacing the cluster's files. */
public final class PmxcfsRejoin {
    private static final String STATE = "/var/lib/pve-cluster";

    private PmxcfsRejoin() {}

    /**
     * Advises moving the node's database aside, so that it takes the files of the others. There is no command unless another node
     * with quorum has them.
     *
     * @param stop the step that ends a pmxcfs outside the service, if there is one
     */
    public static void withNewDatabase(
            DoctorCheckContext exam, RespondingNode node, FindingBuilder finding, FixStep stop) {
        boolean othersHaveFiles = exam.nodes().stream()
                .filter(other -> other.id() != node.id())
                .flatMap(other -> SharedTree.on(other).stream())
                .anyMatch(shared -> !shared.settings().nodes().isEmpty());
        if (othersHaveFiles && node.facts().written().nodes().isEmpty()) {
            finding.suggestFix(
                    "Give the node a valid /etc/corosync/corosync.conf first, and run the doctor again. Do not restart pmxcfs there before that.");
            return;
        }
        if (!othersHaveFiles || exam.cluster().localDirOption() != null) {
            finding.suggestFix(
                    "Do not restart pmxcfs there yet: this database could replace the cluster's, or be the only copy. Back it up with"
                            + " 'quorate fs backup FILE', bring the other nodes to quorum, and run the doctor again.");
            return;
        }
        String aside = STATE + "/backup/aside-" + node.facts().takenMs() / 1000;
        finding.suggestFix(
                "Move the node's database aside, so that it takes the cluster's files.",
                Systemctl.STOP
                        .of(SystemdUnitFacts.FILES)
                        .then(
                                stop,
                                change("mkdir -p " + aside + " && find " + STATE
                                        + " -maxdepth 1 \\( -name 'config.db*' -o -name changes \\) -exec mv -t "
                                        + aside + " {} +"),
                                Systemctl.START.of(SystemdUnitFacts.FILES))
                        .losing("what was written on that node alone; 'quorate fs export --database' reads it from "
                                + aside)
                        .on(node.id()));
    }

    /** Returns a step that ends the pmxcfs with this process id, and waits for it. */
    public static FixStep end(long pid) {
        return change(
                "kill " + pid + " && tail --pid " + pid + " -f /dev/null", new FixEffect.Stops(SystemdUnitFacts.FILES));
    }
}
