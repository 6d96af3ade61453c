package org.quorate.diagnosis.finding;

import org.quorate.diagnosis.fact.RespondingNode;

/** Advises how a pmxcfs that has been on its own can rejoin the cluster without replacing the cluster's files. */
public final class PmxcfsRejoin {
    private static final String STATE = "/var/lib/pve-cluster";

    private PmxcfsRejoin() {}

    /**
     * Advises moving the node's database aside, so that it takes the files of the others. There is no command unless another node
     * with quorum has them.
     *
     * @param stop a command that ends a pmxcfs outside the service, followed by {@code &&}; empty if there is none
     */
    public static void withNewDatabase(
            DoctorCheckContext exam, RespondingNode node, FindingBuilder finding, String stop) {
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
                new CommandRisk(
                        "what was written on that node alone; 'quorate fs export --database' reads it from " + aside),
                exam.commands()
                        .on(
                                node.id(),
                                "systemctl stop pve-cluster && " + stop + "mkdir -p " + aside + " && find " + STATE
                                        + " -maxdepth 1 \\( -name 'config.db*' -o -name changes \\) -exec mv -t "
                                        + aside + " {} + && systemctl start pve-cluster"));
    }

    /** Returns a command that ends a process and waits for it, followed by {@code &&}. */
    public static String end(long pid) {
        return "kill " + pid + " && tail --pid " + pid + " -f /dev/null && ";
    }
}
