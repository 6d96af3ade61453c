package org.quorate.cli.target;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.playground.LocalNode;
import org.quorate.cli.playground.Playground;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Words;
import org.quorate.diagnosis.gather.Gatherer;
import org.quorate.diagnosis.gather.MachineSurvey;
import org.quorate.diagnosis.gather.PracticeSurvey;
import org.quorate.diagnosis.gather.ServedSurvey;
import org.quorate.diagnosis.gather.Site;
import org.quorate.diagnosis.gather.Survey;
import org.quorate.diagnosis.gather.SurveyServer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the cluster to diagnose: the machine's own, or a local cluster of {@code quorate up}. */
public final class Patient {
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
    private final LocalCluster local = new LocalCluster();

    private final SortedMap<Long, Gatherer> gatherers = new TreeMap<>();
    private @Nullable Gatherer own;
    private long ownId;
    private boolean hasAsked;

    public Survey survey() throws CommandFailure {
        return survey(true);
    }

    /**
     * Returns a collector for the selected cluster.
     *
     * @param asksOthers whether to query the other nodes; the nodes of a local cluster are always queried
     */
    public Survey survey(boolean asksOthers) throws CommandFailure {
        Gatherer gatherer = gatherer();
        if (!gatherers.isEmpty()) {
            return new PracticeSurvey(
                    gatherers,
                    ownId,
                    local.isChosen() || MachineCluster.here().exists()
                            ? " --dir " + Words.quoted(local.directory().toString())
                            : "");
        }
        Survey direct = new MachineSurvey(gatherer, asksOthers);
        return conf == null ? new ServedSurvey(SurveyServer.SOCKET, asksOthers, direct) : direct;
    }

    /** Returns the collector for the node from which the cluster is examined. */
    public Gatherer gatherer() throws CommandFailure {
        if (own == null) {
            own = isPractice()
                    ? ofPlayground()
                    : new Gatherer(conf == null ? Site.machine() : Site.machine(conf.toAbsolutePath()));
        }
        return own;
    }

    private boolean isPractice() throws CommandFailure {
        return node != null
                || local.isChosen()
                || (conf == null && !MachineCluster.here().exists() && local.openPlayground() != null);
    }

    private Gatherer ofPlayground() throws CommandFailure {
        Playground playground = local.playground();
        ownId = (node == null ? local.firstRunning() : LocalCluster.node(playground, node)).id();
        playground.nodes().forEach(each -> gatherers.put((long) each.id(), new Gatherer(site(each))));
        return Objects.requireNonNull(gatherers.get(ownId));
    }

    private static Site site(LocalNode node) {
        Supplier<Map<String, Long>> pids = () -> {
            Map<String, Long> running = new TreeMap<>();
            node.process().ifPresent(process -> running.put(Program.ENGINE, process.pid()));
            node.files().process().ifPresent(process -> running.put(Program.FILES, process.pid()));
            return running;
        };
        return new Site(
                node.configuration(),
                node.files().mount(),
                node.files().database(),
                new Site.Practice(node.name(), node.clientSockets(), node.state(), pids));
    }

    /**
     * Returns the time for the next round of queries, which aims at a result within five seconds. The first round
     * counts from the start of the process.
     */
    public Duration nextBudget() {
        long spentMs = hasAsked ? 0 : Gatherer.processAgeMs();
        hasAsked = true;
        return Duration.ofMillis(Math.max(ASKING_MS - spentMs, LEAST_ASKING_MS));
    }
}
