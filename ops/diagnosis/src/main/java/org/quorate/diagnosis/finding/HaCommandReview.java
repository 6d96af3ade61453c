package org.quorate.diagnosis.finding;

import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaGuardFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RingFacts;

/** Withholds a suggested command that would interrupt HA services or let them run twice, and adds what HA makes the others cost. */
record HaCommandReview(HaOverview ha) {
    private static final Pattern RESTARTS_COROSYNC =
            Pattern.compile("systemctl restart corosync(?!-)|systemctl stop corosync .*systemctl start corosync");
    private static final Pattern INTERRUPTS_FILES =
            Pattern.compile("systemctl (stop|restart) (corosync(?!-)|pve-cluster)");

    Finding apply(Finding finding) {
        if (ha.state().serviceCount() == 0) {
            return finding;
        }
        if (finding.command().contains("--others-are-off")) {
            return finding.withoutCommand(
                    finding.advice()
                            + " No command is suggested, because it would tell HA that the missing nodes are off, which the doctor cannot see."
                            + " If you have verified that, run 'pvecm qdevice remove --others-are-off', and then the doctor again.");
        }
        if (ha.state().disarm().equals("disarmed")) {
            return finding;
        }
        if (endsQuorum(finding)) {
            return finding.withoutCommand(
                    finding.advice()
                            + " No command is suggested, because the restart would cost the remaining nodes their quorum, and HA might then stop their services."
                            + " Bring the missing nodes back, or run 'quorate ha-manager crm-command disarm-ha freeze', and then run the doctor again.");
        }
        return INTERRUPTS_FILES.matcher(finding.command()).find() && isResetWithoutFiles(finding.node())
                ? finding.withRisk(finding.risk()
                        + "; the HA watchdog resets the node unless /etc/pve is writable again within 50 s")
                : finding;
    }

    /** While nodes are missing, quorum may not return after a restart: it forgets lowered votes, wait_for_all and the QDevice's vote. */
    private boolean endsQuorum(Finding finding) {
        RingFacts ring = ha.cluster().mainRing().filter(RingFacts::quorate).orElse(null);
        RingFacts.Votes votes = ring == null ? null : ring.votes();
        if (ring == null
                || votes == null
                || ring.members().size() >= ring.settings().nodes().size()
                || (finding.node() != 0 && !ring.members().contains(finding.node()))) {
            return false;
        }
        if (finding.command().contains("systemctl restart corosync-qdevice")) {
            return ring.members().stream()
                            .mapToLong(id -> votes.ofMembers().getOrDefault(id, 1L))
                            .sum()
                    < votes.quorum();
        }
        return RESTARTS_COROSYNC.matcher(finding.command()).find()
                && votes.total() - votes.ofMembers().getOrDefault(finding.node(), 1L) < votes.quorum();
    }

    private boolean isResetWithoutFiles(long id) {
        HaClusterState state = ha.state();
        return state.nodes().stream()
                .filter(node -> ha.id(node.name()) == id && ha.hasLiveLrm(node))
                .anyMatch(node -> (node.armed() && !node.hasGuard(HaGuardFacts::leased))
                        || (node.name().equals(state.master()) && !state.masterNeedsNoWatchdog()));
    }
}
