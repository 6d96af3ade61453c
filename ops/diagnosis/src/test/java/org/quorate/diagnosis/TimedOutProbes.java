package org.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.UnknownReason;

/** Removes facts from a recording in the way in which {@code StagedProbeRunner} leaves them out after a timeout. */
final class TimedOutProbes {
    /** The node does not answer at all. */
    static final String ANSWER = "the answer";

    /** The capture only adds evidence, so it leaves no entry in {@link NodeFacts#unknown}. */
    private static final String CAPTURE = "the capture";

    static final List<String> ALL = Stream.concat(
                    NodeFacts.ALL_PARTS.stream(), Stream.of(NodeFacts.PREFLIGHT, CAPTURE, ANSWER))
            .distinct()
            .toList();

    private TimedOutProbes() {}

    static ClusterFacts without(ClusterFacts cluster, long id, String probe) {
        boolean isOwn = id == cluster.own().id();
        List<NodeQueryResult> answers = cluster.answers().stream()
                .map(answer -> {
                    NodeFacts facts = answer.facts();
                    if (answer.id() != id || facts == null) {
                        return answer;
                    }
                    return probe.equals(ANSWER) && !isOwn
                            ? new NodeQueryResult(
                                    id, answer.name(), null, answer.address(), UnknownReason.TIMED_OUT.text(), 0)
                            : with(answer, "facts", without(facts, probe));
                })
                .toList();
        RespondingNode own = cluster.own();
        return new ClusterFacts(isOwn ? with(own, "facts", without(own.facts(), probe)) : own, answers, null);
    }

    private static NodeFacts without(NodeFacts whole, String... probes) {
        NodeFacts facts = whole;
        for (String probe : probes) {
            facts = erase(facts, probe);
            if (!probe.equals(CAPTURE) && !probe.equals(ANSWER)) {
                Map<String, UnknownReason> unknown = new TreeMap<>(facts.unknown());
                unknown.put(probe, UnknownReason.TIMED_OUT);
                facts = with(facts, "unknown", unknown);
            }
        }
        return facts.ring() == null && facts.conf() == null ? with(facts, "nodeId", 0L) : facts;
    }

    private static NodeFacts erase(NodeFacts facts, String probe) {
        RingFacts ring = facts.ring();
        NetworkFacts network = facts.network();
        HaFacts ha = facts.ha();
        return switch (probe) {
            case ANSWER -> NodeFacts.unknown(facts.host(), facts.takenMs(), UnknownReason.TIMED_OUT.text());
            // Without the ring's state, nothing calls for a look at the packets and the firewall.
            case NodeFacts.RING -> with(erase(erase(facts, CAPTURE), NodeFacts.FIREWALL), "ring", null);
            case NodeFacts.COUNTERS ->
                ring == null ? facts : with(facts, "ring", with(with(ring, "counters", Map.of()), "stalls", List.of()));
            case NodeFacts.CLIENTS -> ring == null ? facts : with(facts, "ring", with(ring, "clients", List.of()));
            case NodeFacts.CONF ->
                without(
                        with(erase(facts, NodeFacts.FIREWALL), "conf", null),
                        NodeFacts.PINGS,
                        NodeFacts.ROUTES,
                        NodeFacts.DEVICE,
                        NodeFacts.HISTORY);
            case NodeFacts.PROGRAMS ->
                without(with(facts, "programs", List.of()), CAPTURE, NodeFacts.HISTORY, NodeFacts.FILES_HISTORY);
            case NodeFacts.UNITS -> without(with(facts, "units", List.of()), NodeFacts.SERVICES);
            case NodeFacts.TREE -> without(with(facts, "tree", null), NodeFacts.HA_FILES);
            case NodeFacts.HISTORY -> withoutEvents(with(facts, "log", List.of()), LoggedEvent.Kind::isOfCorosync);
            case NodeFacts.FILES_HISTORY -> withoutEvents(facts, kind -> kind == LoggedEvent.Kind.FILES);
            case NodeFacts.DEVICE_HISTORY -> withoutEvents(facts, kind -> kind == LoggedEvent.Kind.DEVICE);
            case NodeFacts.HA_FILES -> with(facts, "ha", ha == null ? null : new HaFacts(null, "", ha.events()));
            case NodeFacts.HA_HISTORY -> ha == null ? facts : with(facts, "ha", with(ha, "events", List.of()));
            case NodeFacts.HA_UNITS -> withoutLocalHa(withoutLocalHa(facts, "instances"), "impediments");
            case NodeFacts.HA_SERVICES -> withoutLocalHa(facts, "instances");
            case NodeFacts.HA_STORAGE -> withoutLocalHa(facts, "impediments");
            case NodeFacts.QDISCS ->
                with(
                        facts,
                        "adapters",
                        facts.adapters().stream()
                                .map(each -> with(each, "shaper", ""))
                                .toList());
            case NodeFacts.FIREWALL ->
                with(
                        with(facts, "rules", List.of()),
                        "network",
                        network == null ? null : with(network, "translations", List.of()));
            case CAPTURE -> network == null ? facts : with(facts, "network", with(network, "traffic", null));
            case NodeFacts.DEVICE -> with(facts, "device", null);
            case NodeFacts.SERVICES -> with(facts, "services", null);
            case NodeFacts.QNETD -> with(facts, "qnetd", null);
            case NodeFacts.ROUTES -> with(facts, "network", null);
            case NodeFacts.IDENTITY -> with(facts, "identity", null);
            case NodeFacts.PREFLIGHT -> with(facts, "preflight", null);
            case NodeFacts.INTERFACES -> with(facts, "adapters", List.of());
            case NodeFacts.PINGS -> with(facts, "echoes", List.of());
            case NodeFacts.DISKS -> with(facts, "disks", List.of());
            case NodeFacts.ACKNOWLEDGEMENTS -> with(facts, "acknowledged", List.of());
            case NodeFacts.PVE_CLUSTER -> with(with(facts, "pveCluster", ""), "newerPackages", List.of());
            default -> throw new AssertionError("add a case that removes " + probe);
        };
    }

    private static NodeFacts withoutLocalHa(NodeFacts facts, String list) {
        HaFacts ha = facts.ha();
        return ha == null || ha.local() == null
                ? facts
                : with(facts, "ha", with(ha, "local", with(ha.local(), list, List.of())));
    }

    private static NodeFacts withoutEvents(NodeFacts facts, Predicate<LoggedEvent.Kind> isLost) {
        return with(
                facts,
                "events",
                facts.events().stream()
                        .filter(event -> !isLost.test(event.kind()))
                        .toList());
    }

    /** Copies a record with one other component. A detour through JSON would take most of the test's time. */
    @SuppressWarnings("unchecked")
    private static <T extends Record> T with(T original, String name, @Nullable Object value) {
        RecordComponent[] components = original.getClass().getRecordComponents();
        assertThat(components).anyMatch(each -> each.getName().equals(name));
        try {
            List<@Nullable Object> values = new ArrayList<>();
            for (RecordComponent each : components) {
                values.add(
                        each.getName().equals(name) ? value : each.getAccessor().invoke(original));
            }
            return (T) original.getClass()
                    .getConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }
}
