package org.quorate.bench;

import java.util.Collection;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.quorate.system.Cluster;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.ProcessUsage;

/**
 * The work that the nodes of a cluster have done, as sums over all of them.
 *
 * @param rotations the rotations of the token, which node 1 counts alone
 * @param daemonMillis the CPU time of the daemons
 * @param pmxcfsMillis the CPU time of the file systems
 * @param messages the messages that the ring has ordered, each of which may pack several messages of clients
 */
record ClusterCounters(
        double rotations,
        double datagrams,
        double daemonMillis,
        double pmxcfsMillis,
        double daemonWakeUps,
        double pmxcfsWakeUps,
        double messages) {

    static ClusterCounters read(Cluster cluster, List<PmxcfsNode> files) {
        List<ProcessUsage> daemons = cluster.nodes().stream()
                .map(node -> new ProcessUsage(node.pid()))
                .toList();
        return new ClusterCounters(
                (double) cluster.node(1).statistic("stats.srp.orf_token_rx"),
                sum(daemons, daemon -> (double) daemon.datagramsSent()),
                sum(daemons, ProcessUsage::cpuSeconds) * 1e3,
                sum(files, each -> each.usage().cpuSeconds()) * 1e3,
                sum(daemons, daemon -> (double) daemon.wakeUps()),
                sum(files, each -> (double) each.usage().wakeUps()),
                sum(cluster.nodes(), node -> (double) node.statistic("stats.srp.mcast_tx")));
    }

    private static <T> double sum(Collection<T> all, ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).sum();
    }

    /** Returns the average cost of the operations since an earlier reading. */
    ClusterCounters since(ClusterCounters before, int operations) {
        return new ClusterCounters(
                (rotations - before.rotations) / operations,
                (datagrams - before.datagrams) / operations,
                (daemonMillis - before.daemonMillis) / operations,
                (pmxcfsMillis - before.pmxcfsMillis) / operations,
                (daemonWakeUps - before.daemonWakeUps) / operations,
                (pmxcfsWakeUps - before.pmxcfsWakeUps) / operations,
                (messages - before.messages) / operations);
    }
}
