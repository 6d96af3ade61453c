package org.quorate.diagnosis.preflight;

import java.util.HashMap;
import java.util.Map;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.ha.HaTimes;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;

/** Says where and when the services that are down now will start. Its sentences name no service, so that several can share one. */
public final class StartForecast {
    private StartForecast() {}

    /** Returns the sentences by service id. That of a service that runs, or is not meant to, is empty or missing. */
    public static Map<String, String> of(ClusterFacts facts) {
        Map<String, String> sentences = new HashMap<>();
        HaOverview.current(facts.proven()).ifPresent(ha -> {
            FailoverForecast failovers = new FailoverForecast(ha);
            for (HaClusterState.Node node : ha.state().nodes()) {
                if (ha.isAbsent(node.name()) || node.is(NodeState.FENCE)) {
                    failovers.from(node.name()).forEach(each -> sentences.put(each.sid(), takeover(ha, node, each)));
                }
            }
            ha.state().services().stream()
                    .filter(HaClusterState.Service::isWanted)
                    .forEach(service -> sentences.put(
                            service.id(), ofState(ha, service, sentences.getOrDefault(service.id(), ""))));
        });
        return sentences;
    }

    /** @param takeover the sentence for a service whose node is lost; otherwise empty */
    private static String ofState(HaOverview ha, HaClusterState.Service service, String takeover) {
        if (service.is(ServiceState.ERROR)) {
            return service.needsOperator() ? "No start follows until the error is cleared." : "HA will try again.";
        }
        if (service.is(ServiceState.RECOVERY)) {
            return service.hold().isEmpty()
                    ? "The start waits for a node that can take over."
                    : "The start waits for the data on " + service.node() + '.';
        }
        if (ha.state().isDisarmed()) {
            return takeover.isEmpty() ? "" : "No start follows while HA is disarmed.";
        }
        if (service.is(ServiceState.FREEZE) && !takeover.isEmpty()) {
            return "The start waits until " + service.node() + " is back or confirmed off.";
        }
        if (!takeover.isEmpty() || !ha.hasLiveMaster()) {
            return takeover;
        }
        if (service.is(ServiceState.RELOCATE)) {
            return "The start on " + service.target() + " follows the stop on " + service.node() + '.';
        }
        return service.is(ServiceState.REQUEST_START, ServiceState.STARTED) && !service.running()
                ? "The start on " + service.node() + " is under way."
                : "";
    }

    private static String takeover(HaOverview ha, HaClusterState.Node lost, Failover failover) {
        if (failover.target().isEmpty() && failover.readiness() == Readiness.AT_RISK) {
            return "No other node can take over from " + lost.name() + '.';
        }
        return "The start on " + (failover.target().isEmpty() ? "another node" : failover.target()) + ' '
                + when(ha, lost) + '.'
                + failover.obstacles().stream()
                        .filter(each -> each.kind() != Obstacle.Kind.UNKNOWN)
                        .map(each -> " It is at risk: " + each.text() + '.')
                        .findFirst()
                        .orElse("");
    }

    private static String when(HaOverview ha, HaClusterState.Node lost) {
        if (!lost.missingProof().isEmpty()) {
            return "waits until " + lost.name() + " is back or confirmed off";
        }
        if (!ha.hasLiveMaster() && !lost.name().equals(ha.state().master())) {
            return "waits for an HA master";
        }
        TakeoverForecast takeover = new TakeoverForecast(ha, lost);
        // The node has failed at most one round after its last report.
        long leftMs = takeover.takeoverMs() - Math.max(0, ha.ageMs(lost.name(), lost.lrmMs()) - HaTimes.ROUND);
        return leftMs < 2000 || !takeover.fencing().isEmpty()
                ? "waits until " + lost.name() + " is fenced"
                : "is due within about " + TextFormatting.duration(leftMs);
    }
}
