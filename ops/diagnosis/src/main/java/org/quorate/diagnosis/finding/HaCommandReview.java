package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixEffect.General.DECLARES_NODES_OFF;

import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Withholds a suggested command that would interrupt HA services or let them run twice. */
record HaCommandReview(HaOverview ha) {
    Finding apply(Finding finding) {
        if (ha.state().serviceCount() == 0) {
            return finding;
        }
        FixEffects effects = new FixEffects(ha.cluster(), finding.fix());
        // A node that is only cut off still runs its services, and HA would start them a second time.
        if (effects.has(DECLARES_NODES_OFF)) {
            return finding.withoutCommand(
                    finding.advice()
                            + " No command is suggested, because it would tell HA that the missing nodes are off, which the doctor cannot see."
                            + " If you have verified that, run 'pvecm qdevice remove --others-are-off', and then the doctor again.");
        }
        if (!ha.state().isFullyDisarmed() && effects.nodes().stream().anyMatch(node -> endsQuorum(effects, node))) {
            return finding.withoutCommand(
                    finding.advice()
                            + " No command is suggested, because the restart would cost the remaining nodes their quorum, and HA might then stop their services."
                            + " Bring the missing nodes back, or run 'quorate ha-manager crm-command disarm-ha freeze', and then run the doctor again.");
        }
        return finding;
    }

    /** While nodes are missing, quorum may not return after a restart: it forgets lowered votes, wait_for_all and the QDevice's vote. */
    private boolean endsQuorum(FixEffects effects, long node) {
        RingFacts ring = ha.cluster().mainRing().filter(RingFacts::quorate).orElse(null);
        RingFacts.Votes votes = ring == null ? null : ring.votes();
        if (ring == null
                || votes == null
                || ring.members().size() >= ring.settings().nodes().size()
                || !ring.members().contains(node)) {
            return false;
        }
        if (effects.restarts(node, SystemdUnitFacts.DEVICE)) {
            return ring.members().stream()
                            .mapToLong(id -> votes.ofMembers().getOrDefault(id, 1L))
                            .sum()
                    < votes.quorum();
        }
        return effects.restarts(node, SystemdUnitFacts.ENGINE) && ring.needsVoteOf(node);
    }
}
