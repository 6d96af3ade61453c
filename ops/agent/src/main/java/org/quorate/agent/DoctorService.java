package org.quorate.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.DoctorReportRenderer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.probe.ProbeClock;
import org.quorate.diagnosis.transport.DoctorSocketServer;
import org.quorate.diagnosis.transport.RealClusterFactsCollector;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperatorConsole;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.posix.process.CpuScheduling;

/** Collects facts on behalf of {@code quorate doctor} on this machine. */
final class DoctorService {
    /** The delay before the warm-up, in which the service opens its port. */
    private static final Duration BEFORE_REHEARSAL = Duration.ofSeconds(2);

    /** The time that a warm-up may take, and that corosync gets to start before the second one. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** At the lowest priority, a warm-up on a machine this slow would hold locks of the JVM that real queries need. */
    private static final int TOO_SLOW = 5;

    private static final int NICEST = 19;

    private DoctorService() {}

    static void start(NodeFactsCollector collector, BooleanSupplier isForAllUsers, OperatorConsole log) {
        try {
            var _ = new DoctorSocketServer(
                            reach -> new RealClusterFactsCollector(collector, reach),
                            new DoctorReportRenderer(),
                            isForAllUsers,
                            log::warn)
                    .listen(DoctorSocketServer.SOCKET);
        } catch (IOException e) {
            log.warn("'quorate doctor' will be slower and see less without root, because " + DoctorSocketServer.SOCKET
                    + " cannot be created: " + e.getMessage());
        }
        Thread.ofPlatform().daemon().name("rehearsal").start(() -> warmUp(log));
    }

    /**
     * Warms up the code that collects facts, and the checks. The first query matters most, and would otherwise run cold.
     * Omitting this would save the memory of those classes only until that query.
     */
    private static void warmUp(OperatorConsole log) {
        try {
            do {
                LinuxManagedHost.INSTANCE.time().pause(BEFORE_REHEARSAL);
            } while (!Files.exists(StandardPaths.COROSYNC_CONF) || ProbeClock.SYSTEM.slowdown() >= TOO_SLOW);
            // The nice value applies to this thread and to the threads that it starts.
            CpuScheduling.nice(NICEST);
            if (!rehearse()) {
                LinuxManagedHost.INSTANCE.time().pause(PATIENCE);
                boolean _ = rehearse();
            }
        } catch (IOException e) {
            log.warn("the warm-up failed, so the first 'quorate doctor' will be slow: " + e.getMessage());
        }
    }

    /** Runs the doctor on this node alone. Returns whether corosync has answered, without which the queries to it stay cold. */
    private static boolean rehearse() {
        NodePaths site = NodePaths.machine();
        ClusterFacts cluster = new RealClusterFactsCollector(
                        new NodeFactsCollector(site), RealClusterFactsCollector.Reach.THIS_NODE)
                .take(PATIENCE);
        RealClusterFactsCollector.warmUp(cluster.own().facts());
        DoctorReport _ = Doctor.examine(cluster, false);
        if (cluster.own().facts().ring() == null) {
            return false;
        }
        RealClusterFactsCollector.askItself(site, cluster.own(), PATIENCE);
        return true;
    }
}
