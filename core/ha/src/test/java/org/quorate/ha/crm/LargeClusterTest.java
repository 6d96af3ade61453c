package org.quorate.ha.crm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.fake.FakeCluster;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;

/** Runs ten times the usual size. It prints the CPU time of the slowest round, which includes reading and writing all files. */
@Tag("soak")
class LargeClusterTest {
    private static final int NODES = 32;
    private static final int SERVICES = 5000;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ha=basic",
                "ha=static,ha-rebalance-on-start=1,ha-auto-rebalance=1,ha-auto-rebalance-threshold=1",
                "ha=dynamic,ha-auto-rebalance=1,ha-auto-rebalance-threshold=1,ha-auto-rebalance-method=topsis"
            })
    void allServicesStartAndThoseOfALostNodeAreRecovered(String scheduler) {
        FakeCluster cluster = FakeCluster.safe(NODES);
        // Each CRM parses the status in each round, which costs minutes if one thread does it for all nodes.
        IntStream.rangeClosed(4, NODES).forEach(node -> cluster.node("n" + node).dropCrm());
        cluster.write("datacenter.cfg", "crs: " + scheduler + "\n");
        Map<String, Load> nodes = new HashMap<>();
        Map<String, Load> services = new HashMap<>();
        StringBuilder rules = new StringBuilder();
        for (int i = 0; i < SERVICES; i++) {
            String node = "n" + (1 + i % NODES);
            cluster.add("vm:" + (1000 + i), node);
            nodes.putIfAbsent(node, new Load(20 + i, 256, 3e11 + i * 1e10, 2e12));
            services.put("vm:" + (1000 + i), new Load(0.3, 1 + i % 3, 1e9, 2e9 + i % 7 * 1e9));
            if (i % 10 == 0) {
                rules.append("resource-affinity: apart%d\n\taffinity negative\n\tresources vm:%d,vm:%d\n\n"
                        .formatted(i, 1000 + i, 1001 + i));
            }
        }
        cluster.figures = new LoadFigures(nodes, services, Map.of());
        cluster.write(SectionFormat.RULES.path(), rules.toString());
        cluster.run(35);
        assertThat(cluster.status().servicesOn("n2")).hasSizeGreaterThan(100);

        cluster.node("n2").powerOff();
        cluster.run(150);

        assertThat(cluster.status().services.values())
                .hasSize(SERVICES)
                .allMatch(entry -> entry.running && !entry.node.equals("n2"));
        assertThat(cluster.doubleRuns).isEmpty();
        System.out.printf(
                "%s: the slowest round of the master took %d ms%n",
                scheduler, cluster.node("n1").slowestCrmRoundNanos / 1_000_000);
    }
}
