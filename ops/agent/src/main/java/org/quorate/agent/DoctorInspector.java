package org.quorate.agent;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.diagnosis.ClusterVerification;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.preflight.Failover;
import org.quorate.diagnosis.preflight.Preflight;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.diagnosis.transport.RealClusterFactsCollector;
import org.quorate.management.spi.ClusterInspector;

/** Connects rolling operations to the doctor, which their module cannot use. */
public final class DoctorInspector implements ClusterInspector {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int MAX_QUERIES = 5;

    private final ClusterFactsCollector collector;

    public DoctorInspector(NodeFactsCollector own) {
        collector = new RealClusterFactsCollector(own, RealClusterFactsCollector.Reach.HTTPS);
    }

    @Override
    public Inspection inspect() {
        ClusterFacts cluster = collector.take(PATIENCE);
        // A node may still be inspecting its services, which would refuse a start for no lasting reason.
        for (int query = 1; query < MAX_QUERIES && cluster.hasLateAnswer(); query++) {
            cluster = collector.take(PATIENCE);
        }
        return new Verdicts(cluster.proven());
    }

    private record Verdicts(ClusterFacts cluster) implements Inspection {
        @Override
        public List<String> faults() {
            return ClusterVerification.faults(cluster);
        }

        @Override
        public Map<String, String> destinations(String node) {
            return Preflight.of(cluster).flatMap(preflight -> preflight.lossOf(node)).stream()
                    .flatMap(loss -> loss.services().stream())
                    .filter(failover -> !failover.target().isEmpty())
                    .collect(Collectors.toMap(Failover::sid, Failover::target));
        }

        @Override
        public List<String> obstaclesToStart(List<String> sids, String node) {
            return Preflight.ofMove(cluster, sids, node).entrySet().stream()
                    .flatMap(service -> service.getValue().stream()
                            .map(obstacle -> service.getKey() + " may not start: " + obstacle.text()))
                    .sorted()
                    .toList();
        }
    }
}
