package org.quorate.diagnosis.finding;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdConnectionFacts;
import org.quorate.diagnosis.fact.QnetdProbeResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;

/**
 * One node's connection to one qnetd, as the checks of the QDevice see it.
 *
 * @param server 0, or 1 for the second qnetd
 */
public record QnetdConnection(RespondingNode node, int server, QnetdConnectionFacts facts) {
    /** Returns the matching connections of all nodes, in one list for each qnetd that has any. */
    public static List<List<QnetdConnection>> byServer(DoctorCheckContext exam, Predicate<QnetdConnection> matches) {
        return byServer(all(exam).stream().filter(matches).toList());
    }

    /** Reports the matching connections, and describes those to the same qnetd together. */
    public static void reportByServer(
            DoctorCheckContext exam,
            Predicate<QnetdConnection> matches,
            Function<QnetdConnection, Observation> observe,
            Consumer<List<QnetdConnection>> describe) {
        exam.reportTogether(
                all(exam).stream().filter(matches).toList(),
                observe,
                found -> byServer(found).forEach(describe));
    }

    private static List<List<QnetdConnection>> byServer(List<QnetdConnection> connections) {
        return List.copyOf(connections.stream()
                .collect(Collectors.groupingBy(QnetdConnection::title, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    public static List<QnetdConnection> all(DoctorCheckContext exam) {
        return exam.nodes().stream().flatMap(node -> of(node).stream()).toList();
    }

    public static List<QnetdConnection> of(RespondingNode node) {
        QdeviceFacts device = node.facts().device();
        if (device == null) {
            return List.of();
        }
        if (device.servers().isEmpty() && !device.obstacle().isEmpty()) {
            // An older release tells only why a TCP connection fails.
            QnetdProbeResult probe = new QnetdProbeResult(
                    device.obstacle().contains("refused")
                            ? QnetdProbeResult.Outcome.REFUSED
                            : QnetdProbeResult.Outcome.TIMED_OUT,
                    device.obstacle(),
                    "",
                    "",
                    false,
                    null);
            return List.of(new QnetdConnection(
                    node, 0, new QnetdConnectionFacts(device.host(), device.port(), "", null, probe, null, List.of())));
        }
        return IntStream.range(0, Math.min(2, device.servers().size()))
                .mapToObj(index ->
                        new QnetdConnection(node, index, device.servers().get(index)))
                .toList();
    }

    /** Returns a name such as {@code the second qnetd (10.0.0.9)}. */
    public String title() {
        String role = server == 1
                ? "the second qnetd"
                : of(node).size() > 1 ? "the first qnetd" : "the QDevice server (qnetd)";
        return role + ' ' + facts.host();
    }

    /** Returns the other nodes' connections to the same qnetd that work. */
    public List<QnetdConnection> working(DoctorCheckContext exam) {
        return all(exam).stream()
                .filter(each -> each.facts.isConnected() && each.title().equals(title()) && each.node.id() != node.id())
                .toList();
    }

    public static String names(List<QnetdConnection> connections) {
        return TextFormatting.all(
                connections.stream().map(QnetdConnection::node).toList());
    }

    /** Reports a cause that costs these nodes the connection. It is a failure if one of them has no quorum. */
    public static FindingBuilder report(DoctorCheckContext exam, List<QnetdConnection> affected, String headline) {
        boolean costsQuorum = affected.stream()
                .anyMatch(each -> each.node.facts().ring() != null
                        && !each.node.facts().isQuorate()
                        && !each.facts.isConnected());
        FindingBuilder finding = exam.report(
                costsQuorum ? Severity.FAILURE : Severity.WARNING,
                affected.size() == 1 ? affected.getFirst().node.id() : 0,
                headline);
        affected.stream()
                .filter(each -> !each.facts.isConnected())
                .forEach(each -> finding.explains(AffectedComponent.device(each.node.id())));
        return finding;
    }

    /** Reports a cause that also makes the QDevice exit or complain, and quotes what it has said. */
    public static FindingBuilder reportFatal(
            DoctorCheckContext exam, List<QnetdConnection> affected, String headline, List<String> evidence) {
        FindingBuilder finding = report(exam, affected, headline).because(evidence);
        List<QnetdConnection> broken =
                affected.stream().filter(each -> !each.facts.isConnected()).toList();
        broken.forEach(each -> finding.explains(Part.QNETD_ADMISSION.of(each.node.id()))
                .explains(AffectedComponent.unit(each.node.id(), SystemdUnitFacts.DEVICE)));
        broken.stream()
                .limit(1)
                .forEach(each -> finding.because(QdeviceMessages.quote(each.node, SystemdUnitFacts.DEVICE)));
        return finding;
    }
}
