package org.quorate.diagnosis.preflight;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.Objections.Copy;

/**
 * Derives from the preflight which standbys the master should take last, and which not at all. What could not be examined stays as it was:
 * when a service or its node fails, there is nothing left to observe, and that is when the master needs the answer.
 */
public final class StandbyObjections {
    /** A replica holds a recovery once a run has been missing for this long. A large transfer can delay a run by less. */
    private static final Duration LONG_OVERDUE = Duration.ofHours(1);

    private final HaOverview ha;
    private final FailoverForecast forecast;
    private final Objections former;

    private StandbyObjections(HaOverview ha, Objections former) {
        this.ha = ha;
        this.former = former;
        forecast = new FailoverForecast(ha);
    }

    /** Returns the objections after an inspection, or nothing without a current HA state. */
    public static Optional<Objections> after(Objections former, ClusterFacts facts) {
        return HaOverview.current(facts.proven()).map(ha -> new StandbyObjections(ha, former).updated());
    }

    private Objections updated() {
        Objections all = new Objections(new TreeMap<>(), new TreeMap<>());
        // Proxmox's master ignores the file, so the forecast of its choices must find no entry there.
        for (HaClusterState.Service service :
                ha.state().masterIsQuorate() ? ha.state().services() : List.<HaClusterState.Service>of()) {
            all.nodesByService().put(service.id(), failingNodes(service));
            List<Copy> copies = new ArrayList<>();
            for (HaClusterState.Node node : ha.state().nodes()) {
                Optional<Copy> known = former.copyOn(node.name(), service.id(), service.node());
                if (forecast.standbys(service).contains(node.name())) {
                    known = ServiceIds.isHostService(service.id())
                            ? ofHostService(node.name(), service, known)
                            : ofGuest(node.name(), service, known);
                }
                known.ifPresent(copies::add);
            }
            all.copies().put(service.id(), copies);
        }
        return all;
    }

    private boolean isObserved(HaClusterState.Service service) {
        return service.running() && forecast.hasInspected(service.node(), service);
    }

    private SortedSet<String> failingNodes(HaClusterState.Service service) {
        SortedSet<String> nodes = new TreeSet<>(former.nodesByService().getOrDefault(service.id(), new TreeSet<>()));
        nodes.removeIf(node -> node.equals(service.node()) && service.running());
        for (String node : isObserved(service) ? forecast.standbys(service) : List.<String>of()) {
            if (forecast.obstaclesOn(node, service, 0).stream().anyMatch(each -> each.kind() == Obstacle.Kind.START)) {
                nodes.add(node);
            } else if (forecast.hasInspected(node, service)) {
                nodes.remove(node);
            }
        }
        return nodes;
    }

    private Optional<Copy> ofHostService(String node, HaClusterState.Service service, Optional<Copy> known) {
        if (!isObserved(service)) {
            // The standby was still booting when the service's node died, or the operator has mounted the share since.
            return known.filter(copy -> forecast.mountsOf(node).stream()
                    .noneMatch(point -> copy.fault().contains(' ' + point + UsageComparison.UNMOUNTED)));
        }
        // The master learns of a crash only later. A unit that is down, starts or idles shows no data, which is no
        // repair.
        boolean isConclusive = forecast.hasInspected(node, service)
                && forecast.inspection(service.node(), service.id())
                        .map(PreflightFacts.Service::usage)
                        .filter(usage -> !usage.unsettled())
                        .isPresent();
        return forecast.wrongDataOn(node, service).stream()
                .findFirst()
                .map(obstacle -> new Copy(false, service.node(), node, 0, obstacle.text()))
                .or(() -> known.filter(_ -> !isConclusive));
    }

    /** The standby alone knows what it has of a guest, so this goes on after the guest's node has died. */
    private Optional<Copy> ofGuest(String node, HaClusterState.Service service, Optional<Copy> known) {
        PreflightFacts.Service standby = forecast.inspection(node, service.id()).orElse(null);
        if (standby == null || !forecast.hasInspected(node, service)) {
            return known;
        }
        long nowMs = forecast.takenMs(node);
        // A guest writes nothing while its node is down, so no run is missing from then on.
        long aliveMs = ha.isAbsent(service.node())
                ? ha.state()
                        .node(service.node())
                        .map(HaClusterState.Node::lrmMs)
                        .orElse(0L)
                : nowMs;
        Optional<Obstacle> fault = FailoverForecast.lacksLocalData(node, service, standby)
                .or(() -> standby.replicas().stream()
                        .filter(replica -> !replica.risk().isEmpty()
                                && (replica.dueMs() > 0 || replica.snapshotMs() == 0)
                                && replica.dueMs() + LONG_OVERDUE.toMillis() < aliveMs)
                        .findFirst()
                        .flatMap(replica -> ReplicaAge.of(node, replica, nowMs).obstacle()));
        if (fault.isEmpty() && standby.replicas().isEmpty()) {
            return known.filter(_ -> !Boolean.FALSE.equals(standby.needsReplicas()));
        }
        long takenMs = standby.replicas().stream()
                .mapToLong(PreflightFacts.Replica::snapshotMs)
                .min()
                .orElse(0);
        return Optional.of(new Copy(
                true,
                service.node(),
                node,
                Math.max(0, takenMs / 1000),
                fault.map(Obstacle::text).orElse("")));
    }
}
