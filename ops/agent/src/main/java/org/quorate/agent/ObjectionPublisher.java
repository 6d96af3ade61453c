package org.quorate.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.preflight.StandbyObjections;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.Objections;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveStore;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Runs the preflight on the master's node, and stores its objections for the master. */
final class ObjectionPublisher {
    private static final Path FILE = EtcPve.ROOT.resolve(PveStore.OBJECTIONS);
    private static final Duration LEAST_PAUSE = Duration.ofSeconds(15);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** A fault holds a recovery, so its repair must be noticed soon. So must the data of a service that has only just started. */
    private static final Duration SHORT_PAUSE = Duration.ofMinutes(1);

    private final ManagedHost host;
    private final ClusterFactsCollector cluster;
    private final LongSupplier requests;
    private List<Object> examined = List.of();
    private long lookedNanos;
    private long examinedNanos;
    private boolean followsChange;

    /** @param requests changes when somebody has run the preflight, after which the nodes have newer results */
    ObjectionPublisher(ManagedHost host, ClusterFactsCollector cluster, LongSupplier requests) {
        this.host = host;
        this.cluster = cluster;
        this.requests = requests;
        lookedNanos = host.time().nanoTime();
    }

    /** Does the work if it is due. One thread calls this every few seconds. */
    void run() throws IOException {
        long now = host.time().nanoTime();
        if (now - lookedNanos < LEAST_PAUSE.toNanos()) {
            return;
        }
        lookedNanos = now;
        Members members = host.etcPve().isMounted() ? host.etcPve().members() : Members.NONE;
        if (!members.isInQuorateCluster()) {
            return;
        }
        ManagerStatus status = ManagerStatusJson.parse(host.files().text(EtcPve.ROOT.resolve(PveStore.MANAGER_STATUS)));
        String former = host.files().text(FILE);
        List<Object> inputs = List.of(
                requests.getAsLong(),
                members.presence(),
                status.services.entrySet().stream()
                        .map(each -> List.of(each.getKey(), each.getValue().node, each.getValue().running))
                        .toList());
        boolean hasChoice = status.fencing != null
                && !status.services.isEmpty()
                && members.presence().size() > 1;
        Duration pause = followsChange || Objections.parse(former).hasFaults() ? SHORT_PAUSE : LONGEST_PAUSE;
        if (!host.name().equals(status.masterNode) || (!hasChoice && former.isEmpty())) {
            examined = List.of();
        } else if (!inputs.equals(examined) || now - examinedNanos >= pause.toNanos()) {
            ClusterFacts facts = cluster.take(PATIENCE);
            Optional<String> text =
                    StandbyObjections.after(Objections.parse(former), facts).map(Objections::format);
            if (text.isPresent() && !text.get().equals(former)) {
                host.etcPve().write(FILE, text.get());
            }
            followsChange = !inputs.equals(examined);
            examined = facts.hasLateAnswer() ? List.of() : inputs;
            examinedNanos = now;
        }
    }
}
