package org.quorate.cli.selection;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.probe.NodePaths;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.diagnosis.transport.DoctorSocketClient;
import org.quorate.diagnosis.transport.DoctorSocketServer;
import org.quorate.diagnosis.transport.LocalClusterFactsCollector;
import org.quorate.diagnosis.transport.RealClusterFactsCollector;
import org.quorate.posix.process.UnixAccounts;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the cluster to diagnose: the machine's own, or a local cluster of {@code quorate up}. */
public final class DiagnosisTargetOptions {
    private static final long ASKING_MS = 4400;
    /**
     * The minimum time for the queries. On a machine so slow that startup has used up the time, a late answer is better
     * than none.
     */
    private static final long LEAST_ASKING_MS = 3000;

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Run as node N of the local test cluster ('quorate up')."
                    + " Default: the machine's own node if it belongs to a cluster.")
    private @Nullable Integer node;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The machine's corosync.conf, if corosync is started with a file other than /etc/corosync/corosync.conf.")
    private @Nullable Path conf;

    @Mixin
    private final LocalClusterOption local;

    private final SortedMap<Long, NodeFactsCollector> gatherers = new TreeMap<>();
    private @Nullable NodeFactsCollector own;
    private long ownId;
    private boolean hasAsked;

    public DiagnosisTargetOptions() {
        this(new LocalClusterOption(), null);
    }

    /** Selects a cluster for a command that parses its options itself. */
    public DiagnosisTargetOptions(LocalClusterOption local, @Nullable Integer node) {
        this.local = local;
        this.node = node;
    }

    /** Returns the value of {@code --node} for a caller that gives it another meaning. It then no longer selects a local cluster. */
    public @Nullable Integer takeNode() {
        Integer given = node;
        node = null;
        return given;
    }

    public ClusterFactsCollector survey() throws CommandFailure {
        return survey(true);
    }

    /**
     * Returns a collector for the selected cluster.
     *
     * @param asksOthers whether to query the other nodes; the nodes of a local cluster are always queried
     */
    public ClusterFactsCollector survey(boolean asksOthers) throws CommandFailure {
        return survey(asksOthers, true);
    }

    /**
     * Returns a collector on behalf of anonymous viewers, who must not cause ssh logins.
     *
     * @param needsDetails false for viewers who see only the health, and must not make root run the HA preflight either
     */
    public ClusterFactsCollector surveyForViewers(boolean needsDetails) throws CommandFailure {
        NodeFactsCollector collector = gatherer();
        return needsDetails || !gatherers.isEmpty()
                ? survey(true, false)
                : new RealClusterFactsCollector(collector, RealClusterFactsCollector.Reach.HEALTH);
    }

    private ClusterFactsCollector survey(boolean asksOthers, boolean mayUseSsh) throws CommandFailure {
        NodeFactsCollector collector = gatherer();
        if (!gatherers.isEmpty()) {
            return new LocalClusterFactsCollector(
                    gatherers,
                    ownId,
                    local.isChosen() || HostClusterDetector.here().exists()
                            ? " --dir "
                                    + TextFormatting.quoted(local.directory().toString())
                            : "");
        }
        // The user is looked up only if the service does not answer, because the first native call of a process is
        // slow.
        ClusterFactsCollector.Waiting direct = (length, patience) -> new RealClusterFactsCollector(
                        collector,
                        RealClusterFactsCollector.Reach.of(asksOthers, mayUseSsh && UnixAccounts.effectiveUser() == 0))
                .take(length, patience);
        // The service would take the viewers of a dashboard for the user who runs it.
        return conf == null && (mayUseSsh || UnixAccounts.effectiveUser() != 0)
                ? new DoctorSocketClient(DoctorSocketServer.SOCKET, asksOthers, direct)
                : direct;
    }

    /** Returns the collector for the node from which the cluster is examined. */
    public NodeFactsCollector gatherer() throws CommandFailure {
        if (own == null) {
            own = isLocalCluster()
                    ? ofLocalCluster()
                    : new NodeFactsCollector(
                            conf == null ? NodePaths.machine() : NodePaths.machine(conf.toAbsolutePath()));
        }
        return own;
    }

    private boolean isLocalCluster() throws CommandFailure {
        return node != null
                || local.isChosen()
                || (conf == null && !HostClusterDetector.here().exists() && local.openCluster() != null);
    }

    private NodeFactsCollector ofLocalCluster() throws CommandFailure {
        LocalClusterDirectory directory = local.cluster();
        ownId = (node == null ? local.firstRunning() : LocalClusterOption.node(directory, node)).id();
        directory.nodes().forEach(each -> gatherers.put((long) each.id(), new NodeFactsCollector(site(each))));
        return Objects.requireNonNull(gatherers.get(ownId));
    }

    private static NodePaths site(LocalClusterDaemon node) {
        Supplier<Map<String, Long>> pids = () -> {
            Map<String, Long> running = new TreeMap<>();
            node.process().ifPresent(process -> running.put(ProcessFacts.ENGINE, process.pid()));
            node.files().process().ifPresent(process -> running.put(ProcessFacts.FILES, process.pid()));
            return running;
        };
        return new NodePaths(
                node.configuration(),
                node.files().mount(),
                node.files().database(),
                new NodePaths.LocalClusterNode(node.name(), node.clientSockets(), node.state(), pids));
    }

    /**
     * Returns the time for the next round of queries, which aims at a result within five seconds. The first round
     * counts from the start of the process.
     */
    public Duration nextBudget() {
        long spentMs = hasAsked ? 0 : NodeFactsCollector.processAgeMs();
        hasAsked = true;
        return Duration.ofMillis(Math.max(ASKING_MS - spentMs, LEAST_ASKING_MS));
    }
}
