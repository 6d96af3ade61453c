package org.quorate.agent.dashboard;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.quorate.agent.dashboard.LinkMatrix.State;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckStage;

/** Computes the tile that shows which links have problems. */
final class LinksTile {
    private LinksTile() {}

    /** @param aboutMembers the id of the finding about a missing or degraded node, or an empty string */
    static TileContent answer(ClusterFacts facts, List<LinkMatrix> links, Verdict verdict, String aboutMembers) {
        if (facts.answers().size() == 1) {
            return new TileContent(StatusLevel.NOTE, "None", "A single node needs no link.");
        }
        List<String> names = facts.answers().stream().map(each -> each.name()).toList();
        List<String> bad = new ArrayList<>();
        for (State state : List.of(State.DOWN, State.LOSSY, State.SLOW)) {
            bad.addAll(troubles(links, state, names));
        }
        ShownFinding cause = verdict.problems().stream()
                .filter(each -> each.stage() == DoctorCheckStage.NETWORK)
                .findFirst()
                .orElse(null);
        if (!bad.isEmpty()) {
            String rest = bad.size() == 1 ? "" : "Also: " + TileContent.some(bad.subList(1, bad.size())) + '.';
            boolean isCutOff = cutsOff(links, names.size());
            // If a node has lost all its links, the cause need not be in the network.
            return new TileContent(
                            isCutOff ? StatusLevel.FAILURE : StatusLevel.WARNING,
                            "L" + bad.getFirst().substring(1),
                            rest)
                    .linkedTo(isCutOff || cause == null ? aboutMembers : cause.id());
        }
        if (cause != null) {
            return new TileContent(cause.level(), cause.headline(), "No link is known to be down.")
                    .linkedTo(cause.id());
        }
        List<State> states = links.stream()
                .flatMap(link -> IntStream.range(0, names.size())
                        .boxed()
                        .flatMap(one -> IntStream.range(0, one).mapToObj(other -> link.between(one, other))))
                .toList();
        if (!states.contains(State.UP)) {
            return new TileContent(StatusLevel.UNKNOWN, "Unknown", "No node reports the state of its links.");
        }
        if (states.contains(State.UNKNOWN)) {
            return new TileContent(
                    StatusLevel.UNKNOWN,
                    "None known",
                    "No data for " + Collections.frequency(states, State.UNKNOWN) + " of " + states.size() + " links.");
        }
        long slowest = links.stream()
                .flatMap(link -> link.rows().stream())
                .flatMap(List::stream)
                .mapToLong(LinkMatrix.Cell::latencyUs)
                .max()
                .orElse(0);
        return new TileContent(
                StatusLevel.OK,
                "None",
                TextFormatting.count(links.size(), "link") + " between all nodes; round trips up to "
                        + TextFormatting.micros(slowest) + '.');
    }

    /** Describes the links that are down, for example as {@code link 1 between a and b is down}. */
    static List<String> down(ClusterFacts facts, List<LinkMatrix> links) {
        return troubles(
                links,
                State.DOWN,
                facts.answers().stream().map(each -> each.name()).toList());
    }

    /** Describes the links in this state. Links with the same problem between the same nodes are named together. */
    private static List<String> troubles(List<LinkMatrix> links, State state, List<String> names) {
        Map<String, List<Integer>> byPlace = new LinkedHashMap<>();
        for (LinkMatrix link : links) {
            places(link, state, names)
                    .forEach(place -> byPlace.computeIfAbsent(place, _ -> new ArrayList<>())
                            .add(link.link()));
        }
        List<String> troubles = new ArrayList<>();
        byPlace.forEach((place, numbers) -> troubles.add((numbers.size() == 1 ? "link " : "links ")
                + TextFormatting.all(numbers)
                + ' '
                + place
                + (numbers.size() == 1 ? " is " : " are ")
                + state.name().toLowerCase(Locale.ROOT)));
        return troubles;
    }

    /**
     * Describes where a link is in this state. A node that has the problem with all other nodes is named instead of all
     * its pairs.
     */
    private static List<String> places(LinkMatrix link, State state, List<String> names) {
        List<Integer> all = IntStream.range(0, names.size()).boxed().toList();
        // A node without a running corosync is the problem itself, and must not make a surviving node look like the
        // problem.
        List<Integer> telling = all.stream()
                .filter(one -> link.rows().get(one).stream().anyMatch(cell -> isKnown(cell.state())))
                .toList();
        List<Integer> lonely = all.stream()
                .filter(one -> {
                    List<State> known = telling.stream()
                            .map(other -> link.between(one, other))
                            .filter(LinksTile::isKnown)
                            .toList();
                    return known.size() > (telling.contains(one) ? 1 : 0)
                            && known.stream().allMatch(state::equals);
                })
                .toList();
        if (lonely.size() == names.size()) {
            return List.of("of all nodes");
        }
        List<String> places = new ArrayList<>();
        if (!lonely.isEmpty()) {
            places.add("to " + TileContent.some(lonely.stream().map(names::get).toList()));
        }
        for (int one = 0; one < names.size(); one++) {
            for (int other = one + 1; other < names.size(); other++) {
                if (link.between(one, other) == state && !lonely.contains(one) && !lonely.contains(other)) {
                    places.add("between " + names.get(one) + " and " + names.get(other));
                }
            }
        }
        return places;
    }

    private static boolean isKnown(State state) {
        return state != State.SELF && state != State.UNKNOWN;
    }

    /** Returns whether any two nodes have no working link left. */
    private static boolean cutsOff(List<LinkMatrix> links, int nodes) {
        return IntStream.range(0, nodes)
                .anyMatch(one -> IntStream.range(0, one)
                        .anyMatch(other -> links.stream().allMatch(link -> link.between(one, other) == State.DOWN)));
    }
}
