package org.quorate.diagnosis.check.svc;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Commands;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports failed services that depend on corosync or pmxcfs. */
public final class StoppedServices extends Check {

    public StoppedServices() {
        super("QR-SVC-003", Stage.SERVICE, "Services that depend on the cluster have failed", """
                A service that needs corosync or pmxcfs has failed. The suggested command starts all services that
                are down, in dependency order.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            List<Unit> failed = node.facts().units().stream()
                    .filter(unit -> unit.state().equals("failed")
                            && !List.of(Unit.ENGINE, Unit.FILES, Unit.DEVICE).contains(unit.name()))
                    .toList();
            if (!failed.isEmpty() && !exam.isExplained(Subject.files(node.id()))) {
                exam.report(
                                Severity.WARNING,
                                node.id(),
                                Words.all(failed.stream().map(Unit::name).toList()) + " on " + node
                                        + (failed.size() == 1 ? " has" : " have") + " failed")
                        .because(failed.stream()
                                .map(unit -> state(exam, node, unit))
                                .toList())
                        .remedy(
                                "Start the services in dependency order. 'journalctl -u NAME' shows why a service failed.",
                                start(exam, node, failed.getFirst().name()));
            }
        }
    }

    /** Describes the state of a unit, as evidence for a finding. */
    public static String state(Examination exam, Node node, Unit unit) {
        return unit.name() + ".service is " + (unit.masked() ? "masked and " : "") + unit.state() + " since "
                + exam.when(node, node.facts().takenMs() - unit.ageMs())
                + (unit.result().equals("success") ? "" : " (" + unit.result() + ", status " + unit.status() + ')');
    }

    /**
     * Returns a command that starts the wanted unit and every other unit that should be running but is not. The facts
     * list the units in start order.
     */
    static String start(Examination exam, Node node, String wanted) {
        List<Unit> down = node.facts().units().stream()
                .filter(unit -> unit.name().equals(wanted)
                        || unit.state().equals("failed")
                        || (!unit.isActive() && isNeeded(node, unit)))
                .toList();
        Stream<String> unmask =
                down.stream().filter(Unit::masked).map(unit -> "systemctl unmask " + Commands.name(unit.name()));
        Stream<String> reset = down.stream()
                .filter(unit -> unit.state().equals("failed"))
                .map(unit -> "systemctl reset-failed " + Commands.name(unit.name()));
        Stream<String> start = down.stream().map(unit -> "systemctl start " + Commands.name(unit.name()));
        String all =
                Stream.of(unmask, reset, start).flatMap(commands -> commands).collect(Collectors.joining(" && "));
        return exam.commands()
                .on(
                        node.id(),
                        !all.isEmpty()
                                ? all
                                : node.facts().mayHaveUnit(wanted)
                                        ? "systemctl start " + Commands.name(wanted)
                                        : "pmxcfs");
    }

    private static boolean isNeeded(Node node, Unit unit) {
        return switch (unit.name()) {
            case Unit.FILES -> node.facts().tree() != null;
            case Unit.ENGINE -> node.facts().conf() != null;
            default -> false;
        };
    }
}
