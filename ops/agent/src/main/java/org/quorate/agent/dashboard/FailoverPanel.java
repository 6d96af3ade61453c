package org.quorate.agent.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.dashboard.HaPanel.Status;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.preflight.Failover;
import org.quorate.diagnosis.preflight.NodeLoss;
import org.quorate.diagnosis.preflight.Obstacle;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.preflight.Readiness;

/** The result of {@code ha-manager preflight}, as the page shows it. */
record FailoverPanel(Status summary, List<Loss> losses, List<Doubt> doubts) {
    /** Why a service may not start on a node. The page shows it where the operator chooses the target of a move. */
    record Doubt(String sid, String node, String text) {}

    /**
     * What the failure of one node would lead to.
     *
     * @param lines the obstacles, and then where each service would go
     */
    record Loss(String node, Status outcome, List<String> lines) {}

    static FailoverPanel of(Preflight preflight, Verdict verdict) {
        List<String> gaps = preflight.obstacles().stream().map(Obstacle::text).toList();
        String summary = preflight.summary() + (gaps.isEmpty() ? "" : " Not covered: " + TileContent.some(gaps) + '.');
        return new FailoverPanel(
                new Status(level(preflight.readiness()), summary).within(verdict),
                preflight.losses().stream()
                        .map(loss -> new Loss(
                                TextFormatting.printable(loss.node()),
                                new Status(level(loss.readiness()), outcome(loss)).within(verdict),
                                lines(loss)))
                        .toList(),
                preflight.losses().stream()
                        .flatMap(loss -> loss.services().stream())
                        .flatMap(service -> service.allObstacles()
                                .filter(each -> each.kind() != Obstacle.Kind.REPLICA)
                                .map(each ->
                                        new Doubt(service.sid(), each.node(), TextFormatting.printable(each.text()))))
                        .toList());
    }

    private static StatusLevel level(Readiness readiness) {
        return switch (readiness) {
            case READY -> StatusLevel.OK;
            case UNKNOWN -> StatusLevel.UNKNOWN;
            case AT_RISK -> StatusLevel.WARNING;
        };
    }

    private static String outcome(NodeLoss loss) {
        if (loss.services().stream()
                .flatMap(each -> each.obstacles().stream())
                .anyMatch(each -> each.kind() == Obstacle.Kind.REPLICA)) {
            return "services may lose data or stay down";
        }
        if (loss.readiness() != Readiness.READY) {
            return loss.readiness() == Readiness.UNKNOWN ? "the outcome is unknown" : "services may stay down";
        }
        if (loss.services().isEmpty()) {
            return "no service is affected";
        }
        return "failover"
                + (loss.seconds().isPresent() ? " after about " + loss.seconds().getAsInt() + " s" : "");
    }

    private static List<String> lines(NodeLoss loss) {
        List<String> lines =
                new ArrayList<>(loss.obstacles().stream().map(Obstacle::text).toList());
        for (Failover service : loss.services().stream()
                .sorted(Comparator.comparing(Failover::readiness).reversed())
                .toList()) {
            String nowhere = service.readiness() == Readiness.UNKNOWN ? "unknown" : "no node";
            lines.add(service.sid() + " → " + (service.target().isEmpty() ? nowhere : service.target())
                    + Stream.concat(service.allObstacles().map(Obstacle::text), service.remarks())
                            .map(text -> "; " + text)
                            .collect(Collectors.joining()));
        }
        lines.replaceAll(TextFormatting::printable);
        return lines;
    }
}
