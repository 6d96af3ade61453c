package org.quorate.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.quorate.system.Cluster;
import org.quorate.system.CorosyncTestNode;
import org.quorate.system.Deadline;
import org.quorate.system.PmxcfsNode;

/** Measures pmxcfs on all nodes of a ring. Each group of rows starts with new processes and new databases. */
final class PmxcfsBenchmark {
    static final Duration LIMIT = Duration.ofSeconds(30);
    static final String CONF = "totem {\n  cluster_name: interop\n  config_version: 1\n}\n";

    private interface Rows {
        /** @param files the file system of each node; none is running */
        void measure(BenchRound round, List<PmxcfsNode> files) throws IOException;
    }

    private PmxcfsBenchmark() {}

    static void measure(List<BenchRound> rounds) {
        OverwriteBenchmark.measure(rounds);
        for (BenchRound round : rounds) {
            if (!OverwriteBenchmark.ROWS.containsAll(round.options().rows())) {
                measureInNewRing(round.announced());
            }
        }
    }

    private static void measureInNewRing(BenchRound round) {
        try (Cluster cluster = round.cluster(round.settings())) {
            cluster.form();
            if (FileAccessBenchmark.isWanted(round)) {
                measure(round, cluster, FileAccessBenchmark::measure);
            }
            if (round.wants(BenchMeasurement.GUESTS)) {
                measure(round, cluster, GuestRequestBenchmark::measure);
            }
            if (round.wants(BenchMeasurement.MANY)) {
                measure(round, cluster, TreeSizeBenchmark::measureManyFiles);
            }
            if (round.wants(BenchMeasurement.LARGE)) {
                measure(round, cluster, TreeSizeBenchmark::measureLargeFiles);
            }
        }
    }

    private static void measure(BenchRound round, Cluster cluster, Rows rows) {
        List<PmxcfsNode> files = fileSystems(round, cluster);
        try {
            rows.measure(round, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            files.forEach(PmxcfsNode::discard);
        }
    }

    /** Returns the file system of each node, which is not started yet. */
    static List<PmxcfsNode> fileSystems(BenchRound round, Cluster cluster) {
        List<PmxcfsNode> files = cluster.nodes().stream()
                .map(node -> round.options()
                        .originalPmxcfs()
                        .filter(program -> node instanceof CorosyncTestNode)
                        .map(program -> PmxcfsNode.original(node, program))
                        .orElseGet(() -> new PmxcfsNode(node)))
                .toList();
        files.forEach(each -> each.use(round.build()));
        return files;
    }

    /** Starts the file systems, and waits until they have exchanged their trees. */
    static void start(List<PmxcfsNode> files) {
        files.forEach(each -> each.start(CONF));
        files.forEach(PmxcfsBenchmark::awaitWritable);
    }

    /** Waits until a write on this node succeeds. The node then also has all earlier changes. */
    static void awaitWritable(PmxcfsNode node) {
        Deadline.measuredIn(LIMIT).await(node + " to be writable", node::isWritable, node::log);
    }
}
