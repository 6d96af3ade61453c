package org.quorate.architecture.compatibility;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.client.micrometer.ClusterMetrics;
import org.quorate.testkit.TestCluster;

/** Lists the metrics and their labels: those that the agent serves to Prometheus, and the meters that the client binds to Micrometer. */
final class MetricNames {
    private MetricNames() {}

    static Set<String> names() throws ReflectiveOperationException {
        Set<String> names = new TreeSet<>();
        Class<?> table = Class.forName("org.quorate.agent.metrics.PrometheusMetric");
        for (Object metric : table.getEnumConstants()) {
            String name = "metric " + ReflectiveAccess.call(table, metric, "sampleName");
            names.add(name);
            for (Object label : (List<?>) ReflectiveAccess.call(table, metric, "labels")) {
                names.add(name + " label " + label);
            }
        }
        for (Meter.Id meter : meters()) {
            names.add("micrometer " + meter.getName());
            meter.getTags().forEach(tag -> names.add("micrometer " + meter.getName() + " tag " + tag.getKey()));
        }
        return names;
    }

    /** The meters of links exist only if the node has a peer. */
    private static List<Meter.Id> meters() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (TestCluster nodes = TestCluster.ofNodes(2, 1)) {
            nodes.awaitRing();
            try (ClusterMetrics metrics = new ClusterMetrics(nodes.connect(1), Tags.empty())) {
                metrics.bindTo(registry);
                return registry.getMeters().stream().map(Meter::getId).toList();
            }
        }
    }
}
