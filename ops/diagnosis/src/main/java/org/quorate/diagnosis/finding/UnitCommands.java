package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Returns what starting a unit can lose. */
    public static CommandRisk riskOfStart(String unit) {
        return List.of("pacemaker", "sbd", "pve-ha-crm", "pve-ha-lrm", SystemdUnitFacts.HA)
                        .contains(unit)
                ? new CommandRisk("the node takes part in HA again, so services may move, and it can be fenced")
                : unit.equals("pve-firewall")
                        ? new CommandRisk("the connections that the firewall's rules forbid")
                        : CommandRisk.NOTHING;
    }

    /** If systemd is already about to start or stop a unit, gives advice on that and returns true. Another start would only wait too. */
    public static boolean adviseOnQueuedStart(
            DoctorCheckContext exam, RespondingNode node, String unit, FindingBuilder finding) {
        boolean isQueued = ServiceFacts.of(node.facts())
                .unit(unit)
                .filter(UnitDetails::hasJob)
                .isPresent();
        if (isQueued) {
            finding.because("systemd has a job for it that has not finished")
                    .suggestFix(
                            "If this lasts, find out what the job waits for. This command lists all jobs.",
                            CommandRisk.ONLY_READS,
                            exam.commands().on(node.id(), "systemctl list-jobs --after --no-pager"));
        }
        return isQueued;
    }

    /** Returns a command that shows why a unit has ended. */
    public static String journal(DoctorCheckContext exam, RespondingNode node, String unit) {
        return exam.commands().on(node.id(), "journalctl -u " + FixCommandBuilder.name(unit) + " -n 100 --no-pager");
    }

    /**
     * Returns a command that starts the wanted unit and every other unit that should be running but is not. It leaves out
     * those that would only fail again. The facts list the units in start order.
     */
    public static String start(DoctorCheckContext exam, RespondingNode node, String wanted) {
        List<SystemdUnitFacts> down = startedWith(node, wanted);
        Stream<String> unmask = down.stream()
                .filter(SystemdUnitFacts::masked)
                .map(unit -> "systemctl unmask " + FixCommandBuilder.name(unit.name()));
        Stream<String> reset = down.stream()
                .filter(unit -> unit.state().equals("failed"))
                .map(unit -> "systemctl reset-failed " + FixCommandBuilder.name(unit.name()));
        Stream<String> start = down.stream().map(unit -> "systemctl start " + FixCommandBuilder.name(unit.name()));
        String all =
                Stream.of(unmask, reset, start).flatMap(commands -> commands).collect(Collectors.joining(" && "));
        return exam.commands()
                .on(
                        node.id(),
                        !all.isEmpty()
                                ? all
                                : node.facts().mayHaveUnit(wanted)
                                        ? "systemctl start " + FixCommandBuilder.name(wanted)
                                        : "pmxcfs");
    }

    /** Returns what the command of {@link #start} can lose. */
    public static CommandRisk riskOfStart(RespondingNode node, String wanted) {
        List<String> risks = startedWith(node, wanted).stream()
                .map(unit -> riskOfStart(unit.name()))
                .filter(risk -> !risk.equals(CommandRisk.NOTHING))
                .map(CommandRisk::text)
                .distinct()
                .toList();
        return risks.isEmpty() ? CommandRisk.NOTHING : new CommandRisk(String.join("; ", risks));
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
