package org.quorate.diagnosis.history;

import static org.quorate.diagnosis.history.EventSentence.change;
import static org.quorate.diagnosis.history.EventSentence.failure;
import static org.quorate.diagnosis.history.EventSentence.routine;
import static org.quorate.diagnosis.history.EventSentence.symptom;
import static org.quorate.diagnosis.history.EventSentence.warning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.log.EventCode;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.FormerNodes;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.finding.Severity;

/**
 * Merges the events of all nodes into one timeline of plain sentences. An event that several nodes saw together appears
 * once.
 */
public final class ClusterTimeline {
    /** Equal events from different nodes are merged if they are within this time of each other. */
    private static final long TOGETHER_MS = 3000;
    /**
     * The time after a start in which MTU changes are not reported, because links discover their MTU after every start.
     */
    private static final long SETTLING_MS = 30_000;

    /**
     * An entry of the timeline.
     *
     * @param atMs the time by the local clock, in ms since the epoch
     * @param nodes the nodes that logged the event
     * @param isSignificant whether membership, quorum, a link, a vote or the configuration changed, or something failed; other entries
     *     are routine
     * @param count how often the event happened; the text says so too if it is more than 1
     * @param lastAtMs the time of the last repetition, or {@code atMs} if there was none
     */
    public record Entry(
            long atMs,
            Severity severity,
            List<Long> nodes,
            String text,
            boolean isSignificant,
            int count,
            long lastAtMs) {
        /** Creates an entry for an event that happened once. */
        public Entry(long atMs, Severity severity, List<Long> nodes, String text, boolean isSignificant) {
            this(atMs, severity, nodes, text, isSignificant, 1, atMs);
        }

        /** Creates a significant entry. */
        public Entry(long atMs, Severity severity, List<Long> nodes, String text) {
            this(atMs, severity, nodes, text, true);
        }
    }

    private record Seen(long atMs, long node, LoggedEvent event) {}

    private final ClusterFacts cluster;
    /** The links whose MTU has been seen. The first MTU of a link is not a change. */
    private final Set<List<Long>> measured = new HashSet<>();

    private final List<Seen> seen = new ArrayList<>();
    private final List<Seen> quorumLosses;
    private final FormerNodes formerNodes = new FormerNodes();

    private ClusterTimeline(ClusterFacts cluster) {
        this.cluster = cluster;
        for (NodeQueryResult nodeQueryResult : cluster.answers()) {
            if (nodeQueryResult.facts() != null) {
                nodeQueryResult.facts().events().stream()
                        .collect(Collectors.groupingBy(
                                event -> ServiceSentences.name(event.kind()), TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .flatMap(ofDaemon -> FailureCondenser.condense(ofDaemon).stream())
                        .forEach(event -> seen.add(
                                new Seen(event.atMs() - nodeQueryResult.skewMs(), nodeQueryResult.id(), event)));
            }
        }
        seen.sort(Comparator.comparingLong(Seen::atMs));
        seen.forEach(each -> formerNodes.read(each.atMs, each.event));
        quorumLosses = seen.stream()
                .filter(each -> each.event.kind() == Kind.NOT_QUORATE)
                .toList();
    }

    /** Returns the timeline, oldest entry first. It leaves out what may come from an impostor. */
    public static List<Entry> of(ClusterFacts cluster) {
        ClusterFacts proven = cluster.proven();
        return Stream.concat(
                        new ClusterTimeline(proven).buildEntries().stream(),
                        proven.answers().stream().flatMap(ClusterTimeline::haEntries))
                .sorted(Comparator.comparingLong(Entry::atMs))
                .toList();
    }

    /** Only one node logs each HA event, so there is nothing to merge. */
    private static Stream<Entry> haEntries(NodeQueryResult node) {
        return Stream.ofNullable(node.facts())
                .flatMap(facts -> facts.haEvents().stream())
                .map(event -> new Entry(
                        event.atMs() - node.skewMs(),
                        switch (event.level()) {
                            case "error" -> Severity.FAILURE;
                            case "warning" -> Severity.WARNING;
                            default -> Severity.NOTE;
                        },
                        List.of(node.id()),
                        TextFormatting.printable("HA on " + node.name() + ": " + event.text()
                                + (event.text().endsWith(".") ? "" : ".")),
                        List.of("error", "warning").contains(event.level())));
    }

    /** Returns the nodes whose events could not be read, with the reason. */
    public static Map<Long, String> missing(ClusterFacts cluster) {
        Map<Long, String> missing = new TreeMap<>();
        for (NodeQueryResult nodeQueryResult : cluster.proven().answers()) {
            String why = nodeQueryResult.facts() == null
                    ? nodeQueryResult.failure()
                    : Stream.of(
                                    NodeFacts.HISTORY,
                                    NodeFacts.FILES_HISTORY,
                                    NodeFacts.DEVICE_HISTORY,
                                    NodeFacts.HA_HISTORY)
                            .map(nodeQueryResult.facts().unknown()::get)
                            .filter(Objects::nonNull)
                            .map(UnknownReason::text)
                            .findFirst()
                            .orElse(null);
            if (why != null) {
                missing.put(nodeQueryResult.id(), why);
            }
        }
        return missing;
    }

    private List<Entry> buildEntries() {
        List<List<Seen>> groups = new ArrayList<>();
        Map<String, List<Seen>> open = new HashMap<>();
        Map<Long, Long> startedMs = new HashMap<>();
        Set<List<Long>> linksDown = new HashSet<>();
        for (Seen each : seen) {
            if (each.event.kind() == Kind.STARTED) {
                startedMs.put(each.node, each.atMs);
            }
            if (isWorthReporting(each, startedMs, linksDown)) {
                List<Seen> group = open.get(key(each));
                if (group == null
                        || isRepetition(each, group)
                        || each.atMs - group.getFirst().atMs
                                > (each.event.kind() == Kind.REJECTED ? 3_600_000 : TOGETHER_MS)) {
                    group = new ArrayList<>();
                    open.put(key(each), group);
                    groups.add(group);
                }
                group.add(each);
            }
        }
        return RepeatFolder.fold(groups.stream().map(this::candidate).toList());
    }

    /** A node's second start or failure is an event of its own, however soon it follows. */
    private static boolean isRepetition(Seen each, List<Seen> group) {
        boolean isCounted = FailureCondenser.isFailure(each.event)
                || each.event.kind() == Kind.STARTED
                || (!each.event.kind().isOfCorosync() && !FailureCondenser.isProblem(each.event));
        return isCounted && group.stream().anyMatch(other -> other.node == each.node);
    }

    /** The entry for a loss of quorum already says that the node became read-only. */
    private boolean hasLostQuorum(Seen each) {
        return quorumLosses.stream()
                .anyMatch(loss -> loss.node == each.node && Math.abs(loss.atMs - each.atMs) <= TOGETHER_MS);
    }

    private boolean isWorthReporting(Seen each, Map<Long, Long> startedMs, Set<List<Long>> linksDown) {
        LoggedEvent event = each.event;
        List<Long> link = List.of(each.node, event.node(), (long) event.link());
        boolean isSettling = Stream.of(each.node, event.node())
                .anyMatch(id -> each.atMs - startedMs.getOrDefault(id, 0L) < SETTLING_MS);
        return switch (event.kind()) {
            case TOKEN_TIMES -> false;
            case RING -> !event.cause().equals("start");
            case LINK_DOWN -> linksDown.add(link);
            case LINK_UP -> linksDown.remove(link);
            case MTU -> !measured.add(link) && !isSettling;
            case FILES -> !event.cause().equals(EventCode.READ_ONLY.id()) || !hasLostQuorum(each);
            default -> true;
        };
    }

    private String key(Seen each) {
        LoggedEvent event = each.event;
        return event.kind() + " "
                + switch (event.kind()) {
                    case RING, REJECTED -> event.text();
                    case PROBLEM, FILES, DEVICE ->
                        candidate(List.of(new Seen(0, 0, event))).entry().text();
                    case RELOADED -> event.cause().isEmpty() ? "" : event.cause() + event.text();
                    case EXPECTED_VOTES -> event.previous() + " " + event.amount();
                    case LINK_DOWN, LINK_UP -> "" + event.link();
                    case MTU -> event.link() + " " + event.amount();
                    case STALLED -> "" + each.node;
                    default -> "";
                };
    }

    private RepeatFolder.Candidate candidate(List<Seen> group) {
        LoggedEvent event = group.getFirst().event;
        List<Long> nodes = group.stream().map(Seen::node).distinct().sorted().toList();
        EventSentence sentence =
                FailureCondenser.isFailure(event) ? exit(group, names(group, nodes.stream())) : sentence(group, nodes);
        return new RepeatFolder.Candidate(
                new Entry(
                        group.getFirst().atMs,
                        sentence.severity(),
                        nodes,
                        TextFormatting.printable(sentence.text()),
                        sentence.isSignificant()),
                FailureCondenser.isFailure(event)
                        || FailureCondenser.isProblem(event)
                        || event.cause().equals(EventCode.QNETD_UNREACHABLE.id()));
    }

    private EventSentence sentence(List<Seen> group, List<Long> nodes) {
        LoggedEvent event = group.getFirst().event;
        String who = names(group, nodes.stream());
        return switch (event.kind()) {
            case STARTED -> change("corosync started on " + who);
            case STOPPED -> change("corosync was stopped on " + who);
            case RING ->
                List.of("join", "leave").contains(cause(group))
                        ? change(ring(group, nodes))
                        : warning(ring(group, nodes));
            case QUORATE -> change(who + " gained quorum");
            case NOT_QUORATE -> failure(who + " lost quorum and became read-only");
            case LINK_DOWN -> warning("Link " + event.link() + " went down " + ends(group));
            case LINK_UP -> change("Link " + event.link() + " came back up " + ends(group));
            case MTU ->
                routine("The data MTU of link " + event.link() + " changed to " + event.amount() + " bytes "
                        + ends(group));
            case RELOADED -> reload(group, who);
            case STALLED ->
                warning(who + " resumed after a stall of " + TextFormatting.duration(event.amount())
                        + (event.isDiskHang()
                                ? ", in which corosync waited for a disk"
                                : ", in which corosync got no CPU time"));
            case TOKEN_LATE ->
                symptom(who + " had waited " + TextFormatting.duration(event.amount()) + " for the token");
            case REJECTED ->
                warning(who + " began to reject packets from " + event.text()
                        + ": the sender has a different authkey, cipher or node list");
            case EXPECTED_VOTES -> expectedVotes(group, who);
            case FILES, DEVICE -> ServiceSentences.of(event, who, id -> name(group, id));
            case PROBLEM, TOKEN_TIMES ->
                ProblemSentences.of(event.text(), "corosync on " + who, id -> name(group, id))
                        .orElseGet(() -> symptom(ProblemSentences.quoted(event.text(), "corosync on " + who)));
        };
    }

    private EventSentence exit(List<Seen> group, String where) {
        LoggedEvent event = group.getFirst().event;
        String what = ServiceSentences.name(event.kind()) + " on " + where
                + (event.cause().equals(FailureCondenser.NOT_STARTED) ? " could not start" : " exited with an error");
        if (event.text().isEmpty()) {
            return failure(what);
        }
        return failure(ProblemSentences.of(event.text(), "It", id -> name(group, id))
                .filter(_ -> !event.text().contains("; "))
                .map(reason -> what + ". " + reason.text())
                .orElse(what + ": " + event.text()));
    }

    private EventSentence reload(List<Seen> group, String who) {
        LoggedEvent event = group.getFirst().event;
        String asked = event.node() == 0 ? "" : " at the request of " + name(group, event.node());
        if (event.cause().equals(LoggedEvent.REFUSED)) {
            return warning(who + " refused to reload corosync.conf: " + event.text());
        }
        String reloaded = who + " reloaded corosync.conf" + asked;
        if (!event.cause().equals(LoggedEvent.APPLIED)) {
            return change(reloaded);
        }
        return event.text().isEmpty()
                ? routine(reloaded + ", which changed nothing")
                : change(reloaded + ": " + event.text());
    }

    /** Only the node of the client knows its user and program. */
    private EventSentence expectedVotes(List<Seen> group, String who) {
        LoggedEvent event = group.stream()
                .map(Seen::event)
                .max(Comparator.comparing((LoggedEvent each) -> !each.text().isEmpty())
                        .thenComparingLong(LoggedEvent::node))
                .orElseThrow();
        boolean isLowered = event.amount() < event.previous();
        String values = " from " + event.previous() + " to " + event.amount();
        if (event.node() == 0) {
            return change("The expected votes " + (isLowered ? "fell" : "rose") + values + " on " + who);
        }
        String text = "The expected votes were " + (isLowered ? "lowered" : "raised") + values + " by "
                + (event.text().isEmpty() ? "a client" : event.text()) + " on " + name(group, event.node());
        return isLowered ? warning(text) : change(text);
    }

    /** Returns the most specific cause that any member of the ring has logged. */
    private static String cause(List<Seen> group) {
        return Stream.of("gone", "silent", "token-timeout", "failure", "leave", "join")
                .filter(cause ->
                        group.stream().anyMatch(each -> each.event.cause().equals(cause)))
                .findFirst()
                .orElse("other");
    }

    private String ring(List<Seen> group, List<Long> nodes) {
        // Each side of a merge sees the other side join, so report the smaller side as the one that joined.
        List<Long> joined = group.stream()
                .map(each -> each.event.joined())
                .min(Comparator.comparingInt(List<Long>::size)
                        .thenComparingLong(ids -> ids.isEmpty() ? 0 : -ids.getFirst()))
                .orElseThrow();
        List<Long> left = group.stream()
                .flatMap(each -> each.event.left().stream())
                .filter(id -> !nodes.contains(id))
                .distinct()
                .toList();
        String members = names(group, nodes.stream());
        String others = names(group, nodes.stream().filter(id -> !joined.contains(id)));
        String why = switch (cause(group)) {
            case "gone" -> ", whose daemon had crashed";
            case "silent" -> ", which had been unresponsive for too long";
            case "token-timeout" -> ", after the token was lost";
            case "failure" -> ", which had failed";
            case "leave" -> ", which had left cleanly";
            default -> "";
        };
        if (!left.isEmpty()) {
            return members + " continued without " + names(group, left.stream()) + why + " (ring "
                    + group.getFirst().event.text() + ").";
        }
        return (joined.isEmpty()
                        ? members + " formed a new ring with the same members" + why
                        : names(group, joined.stream()) + " joined " + (others.isEmpty() ? "the others" : others))
                + " (ring " + group.getFirst().event.text() + ").";
    }

    /**
     * Describes the ends of a link, as "between a and b", or as "from a to b and c" if all pairs have one node in
     * common.
     */
    private String ends(List<Seen> group) {
        Set<Set<Long>> pairs = group.stream()
                .map(each -> Set.copyOf(List.of(each.node, each.event.node())))
                .collect(Collectors.toSet());
        List<Long> all = pairs.stream().flatMap(Set::stream).distinct().sorted().toList();
        return all.stream()
                .filter(id -> pairs.stream().allMatch(pair -> pair.contains(id)))
                .findFirst()
                .map(id -> (all.size() == 2
                        ? "between " + names(group, all.stream())
                        : "from " + names(group, Stream.of(id)) + " to "
                                + names(group, all.stream().filter(other -> !other.equals(id)))))
                .orElse("among " + names(group, all.stream()));
    }

    private String names(List<Seen> group, Stream<Long> ids) {
        return TextFormatting.all(
                ids.distinct().sorted().map(id -> name(group, id)).toList());
    }

    /** Returns the name that the id had at the time of the events. A node's own log is never that of a former owner of its id. */
    private String name(List<Seen> group, long id) {
        return formerNodes
                .name(id, group.getFirst().atMs)
                .filter(_ -> group.stream().noneMatch(each -> each.node == id))
                .or(() -> cluster.answer(id).map(NodeQueryResult::name))
                .orElse("node " + id);
    }
}
