package org.quorate.diagnosis.check.dev;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.QnetdProbeResult.Outcome;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Observation;
import org.quorate.diagnosis.finding.QdeviceFixCommands;
import org.quorate.diagnosis.finding.QnetdConnection;

/** Reports each qnetd to which nodes get no TCP connection or no answer, with the step that fails. */
public final class QnetdUnreachableCheck extends HealthCheck {
    private static final FixStep STATUS = read("systemctl status corosync-qnetd");

    public QnetdUnreachableCheck() {
        super("QR-DEV-002", DoctorCheckStage.MACHINE, "The QDevice server (qnetd) is unreachable", """
                A node cannot connect to corosync-qnetd. This has no effect while more than half of the nodes are
                connected to each other. But if the cluster splits evenly, neither partition gets the QDevice's
                vote. With two qnetd servers, the other one is then the only one left. The finding names the step
                that fails: the name, the route, the TCP connection or qnetd's answer.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        QnetdConnection.reportByServer(
                exam,
                QnetdUnreachableCheck::isCut,
                QnetdUnreachableCheck::observe,
                server -> server.stream()
                        .collect(Collectors.groupingBy(QnetdUnreachableCheck::cause, TreeMap::new, Collectors.toList()))
                        .forEach((cause, cut) -> report(exam, cause, cut)));
    }

    private enum Cause {
        NAME,
        ROUTE,
        OWN_FIREWALL,
        REFUSED,
        NO_ANSWER,
        HANGS
    }

    private static boolean isCut(QnetdConnection connection) {
        QnetdConnectionFacts facts = connection.facts();
        return !facts.rules().isEmpty()
                || isLost(facts)
                || facts.endedWith(Outcome.UNRESOLVED, Outcome.REFUSED, Outcome.SILENT);
    }

    private static boolean isLost(QnetdConnectionFacts facts) {
        return facts.endedWith(Outcome.NO_ROUTE, Outcome.HOST_UNREACHABLE, Outcome.TIMED_OUT);
    }

    /** A node whose own network is broken cannot reach qnetd either. */
    private static Observation observe(QnetdConnection connection) {
        long id = connection.node().id();
        return connection.facts().rules().isEmpty() && isLost(connection.facts()) && reachesNobody(connection.node())
                ? Observation.inference(Part.QNETD_ROUTE.of(id)).explains(AffectedComponent.device(id))
                : Observation.cause(AffectedComponent.device(id));
    }

    private static boolean reachesNobody(RespondingNode node) {
        return node.facts().echoes().stream().allMatch(echo -> echo.answered() == 0);
    }

    private static Cause cause(QnetdConnection connection) {
        if (!connection.facts().rules().isEmpty()) {
            return Cause.OWN_FIREWALL;
        }
        QnetdProbeResult probe = connection.facts().probe();
        return switch (probe != null ? probe.outcome() : null) {
            case UNRESOLVED -> Cause.NAME;
            case NO_ROUTE -> Cause.ROUTE;
            case REFUSED -> Cause.REFUSED;
            case SILENT -> Cause.HANGS;
            case null, default -> Cause.NO_ANSWER;
        };
    }

    private static void report(DoctorCheckContext exam, Cause cause, List<QnetdConnection> cut) {
        QnetdConnection first = cut.getFirst();
        List<QnetdConnection> working = first.working(exam);
        String names = QnetdConnection.names(cut);
        int port = first.facts().port();
        String unreachable = first.title() + " is unreachable"
                + (cut.size() == exam.nodes().size() && cut.size() > 1 ? "" : " from " + names);
        FindingBuilder finding = QnetdConnection.report(
                exam,
                cut,
                switch (cause) {
                    case NAME -> "the name of " + first.title() + " does not resolve on " + names;
                    case ROUTE -> "there is no route from " + names + " to " + first.title();
                    case OWN_FIREWALL -> "the firewall on " + names + " blocks the connection to " + first.title();
                    case REFUSED ->
                        unreachable
                                + (working.isEmpty()
                                        ? ": nothing listens on TCP port " + port
                                        : ": the connection is rejected");
                    case NO_ANSWER ->
                        unreachable
                                + (working.isEmpty()
                                        ? ": the host is down, or a firewall blocks TCP port " + port
                                        : "");
                    case HANGS -> first.title() + " accepts connections, but does not answer";
                });
        cut.forEach(each -> describe(finding, each));
        if (!working.isEmpty()) {
            finding.because("it is connected to " + QnetdConnection.names(working));
        }
        suggest(exam, finding, cause, cut);
    }

    private static void describe(FindingBuilder finding, QnetdConnection connection) {
        QnetdConnectionFacts facts = connection.facts();
        QnetdProbeResult probe = facts.probe();
        if (probe != null) {
            finding.because(
                    "from " + connection.node().name() + (probe.source().isEmpty() ? "" : " (" + probe.source() + ')')
                            + " to " + (facts.address().isEmpty() ? "" : facts.address() + ", ") + "TCP port "
                            + facts.port() + ": " + probe.detail());
        }
        facts.rules().stream().limit(1).forEach(rule -> finding.because(rule.quote()));
    }

    private static void suggest(
            DoctorCheckContext exam, FindingBuilder finding, Cause cause, List<QnetdConnection> cut) {
        QnetdConnection first = cut.getFirst();
        QdeviceFixCommands commands = new QdeviceFixCommands(exam);
        String port = "TCP port " + first.facts().port();
        String askThere = " With Quorate's package, 'quorate doctor' on the qnetd host examines that end.";
        switch (cause) {
            case NAME ->
                finding.suggestFix(
                        "Add the name to /etc/hosts there, or repair the DNS. The QDevice retries by itself.");
            case ROUTE ->
                finding.suggestFix(
                        "Restore the route or the default gateway there, and look for a blackhole route.",
                        read("ip route show table all").on(first.node().id()));
            case OWN_FIREWALL ->
                finding.suggestFix(
                        "Allow outgoing connections to " + port
                                + ", and make the change permanent in the firewall's configuration.",
                        FixSteps.all(cut.stream()
                                .map(each -> QdeviceFixCommands.allow(
                                                each.facts().rules().getFirst(),
                                                each.facts().port())
                                        .on(each.node().id()))));
            case HANGS ->
                finding.suggestFix(
                        "See whether qnetd is stopped or overloaded, or another program has its port." + askThere,
                        commands.onQnetd(first.server(), STATUS));
            case REFUSED, NO_ANSWER -> {
                if (!first.working(exam).isEmpty()) {
                    finding.suggestFix("qnetd works. Allow " + port
                            + " for the source address above in the firewalls of the qnetd host"
                            + " and in between, and check the routes in both directions." + askThere);
                } else if (cause == Cause.REFUSED) {
                    finding.suggestFix(
                            "corosync-qnetd is stopped or keeps failing, listens on another address or port, or a firewall rejects the connection."
                                    + " This command examines the qnetd host.",
                            commands.onQnetd(
                                    first.server(),
                                    FixTool.QUORATE
                                            .read("quorate doctor")
                                            .ifItFails(STATUS)
                                            .orWithoutQuorate(STATUS)
                                            .between("'", "'")));
                } else {
                    finding.suggestFix((cut.size() == 1 && reachesNobody(first.node())
                                    ? first.node().name()
                                            + " reaches no other node either, so check its own network first. "
                                    : "")
                            + "Check that the qnetd host is on and still has this address, and allow " + port
                            + " in its firewall and"
                            + " in those in between." + askThere);
                }
            }
        }
    }
}
