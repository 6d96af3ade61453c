package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitDetails;

/** What the findings about systemd units share: which unit needs which, how a unit is described, and how it is started. */
public final class UnitCommands {
    private UnitCommands() {}

    /** Describes the state of a unit, as evidence for a finding. */
    public static String state(DoctorCheckContext exam, RespondingNode node, SystemdUnitFacts unit) {
        return unit.name() + ".service is " + (unit.masked() ? "masked and " : "") + unit.state() + " since "
                + exam.when(node, node.facts().takenMs() - unit.ageMs())
                + (unit.result().equals("success") ? "" : " (" + unit.result() + ", status " + unit.status() + ')');
    }

    /** Returns the units that cannot work without this one. */
    public static List<String> dependents(String unit) {
        return switch (unit) {
            case SystemdUnitFacts.ENGINE -> List.of(SystemdUnitFacts.DEVICE, "pacemaker");
            case SystemdUnitFacts.FILES ->
                List.of(
                        "pve-firewall",
                        "pvedaemon",
                        "pveproxy",
                        "pvestatd",
                        "pve-ha-crm",
                        "pve-ha-lrm",
                        SystemdUnitFacts.HA);
            case "sbd" -> List.of("pacemaker");
            default -> List.of();
        };
    }

    /** Says that the finding keeps a unit down. */
    public static void explainDown(FindingBuilder finding, RespondingNode node, String unit) {
        finding.explains(AffectedComponent.unit(node.id(), unit));
        explainEffects(finding, node, unit);
    }

    /** Says that the finding breaks what the unit provides. */
    static void explainEffects(FindingBuilder finding, RespondingNode node, String unit) {
        dependents(unit).forEach(dependent -> finding.explains(AffectedComponent.unit(node.id(), dependent)));
        switch (unit) {
            case SystemdUnitFacts.ENGINE -> finding.explains(AffectedComponent.node(node.id()));
            case SystemdUnitFacts.FILES -> finding.explains(AffectedComponent.files(node.id()));
            case SystemdUnitFacts.DEVICE -> finding.explains(AffectedComponent.device(node.id()));
            case SystemdUnitFacts.API -> finding.explains(AffectedComponent.port(node.id()));
            default -> {}
        }
    }

    /** Returns a step that starts one unit, and says what that can lose. */
    public static FixStep start(String unit) {
        FixStep start = Systemctl.START.of(unit);
        return switch (unit) {
            case "pacemaker", "sbd", "pve-ha-crm", "pve-ha-lrm", SystemdUnitFacts.HA ->
                start.losing("the node takes part in HA again, so services may move, and it can be fenced");
            case "pve-firewall" -> start.losing("the connections that the firewall's rules forbid");
            default -> start;
        };
    }

    /** If systemd is already about to start or stop a unit, gives advice on that and returns true. Another start would only wait too. */
    public static boolean adviseOnQueuedStart(RespondingNode node, String unit, FindingBuilder finding) {
        boolean isQueued = ServiceFacts.of(node.facts())
                .unit(unit)
                .filter(UnitDetails::hasJob)
                .isPresent();
        if (isQueued) {
            finding.because("systemd has a job for it that has not finished")
                    .suggestFix(
                            "If this lasts, find out what the job waits for. This command lists all jobs.",
                            read("systemctl list-jobs --after --no-pager").on(node.id()));
        }
        return isQueued;
    }

    /**
     * Returns a command that starts the wanted unit and every other unit that should be running but is not. It leaves out
     * those that would only fail again. The facts list the units in start order.
     */
    public static FixStep start(RespondingNode node, String wanted) {
        List<SystemdUnitFacts> down = startedWith(node, wanted);
        if (down.isEmpty()) {
            return (node.facts().mayHaveUnit(wanted) ? start(wanted) : change("pmxcfs", new FixEffect.Starts(wanted)))
                    .on(node.id());
        }
        return FixSteps.all(down.stream().map(FixSteps::unmask))
                .then(
                        FixSteps.all(down.stream()
                                .map(unit -> Systemctl.RESET_FAILED
                                        .of(unit.name())
                                        .onlyIf(unit.state().equals("failed")))),
                        FixSteps.all(down.stream().map(unit -> start(unit.name()))))
                .on(node.id());
    }

    /** A unit that is masked was switched off on purpose, so only the wanted one is unmasked. */
    private static List<SystemdUnitFacts> startedWith(RespondingNode node, String wanted) {
        return node.facts().units().stream()
                .filter(unit -> unit.name().equals(wanted)
                        || (!unit.masked()
                                && UnitFailure.of(node, unit.name()).isEmpty()
                                && (unit.state().equals("failed") || (!unit.isActive() && isNeeded(node, unit)))))
                .toList();
    }

    private static boolean isNeeded(RespondingNode node, SystemdUnitFacts unit) {
        return switch (unit.name()) {
            case SystemdUnitFacts.FILES -> node.facts().tree() != null && unit.enabled();
            case SystemdUnitFacts.ENGINE -> node.facts().conf() != null;
            default -> false;
        };
    }
}
