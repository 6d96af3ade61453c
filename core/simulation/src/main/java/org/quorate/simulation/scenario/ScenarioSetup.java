package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.SimulatedClusterBuilder;
import org.quorate.simulation.ha.HaSetup;

/**
 * The cluster on which a scenario runs.
 *
 * @param crypto the cipher and the hash, such as {@code aes256 sha256}, or {@code none none} for clear text
 * @param totem the lines of the totem section
 * @param quorum the lines of the quorum section
 * @param votes the votes of the nodes that do not have exactly one
 * @param nodeLists the node lists of the nodes whose corosync.conf does not list all nodes
 * @param files the number of workers on each node's cluster file system, or 0 for no file systems
 * @param majorityWrites whether writes need running file systems with a majority of the votes
 * @param ha the HA stack, or null for none; it brings file systems with it
 * @param seed determines all random choices
 */
public record ScenarioSetup(
        int nodes,
        int links,
        String crypto,
        List<String> totem,
        List<String> quorum,
        Map<Integer, Integer> votes,
        Map<Integer, List<Integer>> nodeLists,
        TrafficProfile traffic,
        int files,
        boolean majorityWrites,
        @Nullable HaSetup ha,
        long seed) {
    /** A cluster of three nodes with default settings. */
    public static final ScenarioSetup DEFAULT = new ScenarioSetup(
            3, 1, "none none", List.of(), List.of(), Map.of(), Map.of(), TrafficProfile.LIGHT, 0, false, null, 1);

    public ScenarioSetup {
        totem = List.copyOf(totem);
        quorum = List.copyOf(quorum);
        votes = Collections.unmodifiableMap(new TreeMap<>(votes));
        nodeLists = Collections.unmodifiableMap(new TreeMap<>(nodeLists));
    }

    /** Returns a builder for the cluster's corosync.conf. */
    public SimulatedClusterBuilder plan() {
        String[] words = crypto.split(" ");
        SimulatedClusterBuilder plan =
                SimulatedClusterBuilder.ofNodes(nodes).links(links).crypto(words[0], words[1]);
        totem.forEach(plan::totem);
        quorum.forEach(plan::quorum);
        votes.forEach(plan::votes);
        nodeLists.forEach(plan::nodeList);
        return plan;
    }

    public ScenarioSetup withNodes(int count) {
        Map<Integer, Integer> rest = new TreeMap<>(votes);
        rest.keySet().removeIf(id -> id > count);
        return new ScenarioSetup(
                count,
                links,
                crypto,
                totem,
                quorum,
                rest,
                nodeListsOf(count),
                traffic,
                files,
                majorityWrites,
                haOf(count),
                seed);
    }

    public ScenarioSetup withLinks(int count) {
        return new ScenarioSetup(
                nodes, count, crypto, totem, quorum, votes, nodeLists, traffic, files, majorityWrites, ha, seed);
    }

    public ScenarioSetup withCrypto(String newCrypto) {
        return new ScenarioSetup(
                nodes, links, newCrypto, totem, quorum, votes, nodeLists, traffic, files, majorityWrites, ha, seed);
    }

    public ScenarioSetup withTraffic(TrafficProfile newTraffic) {
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, nodeLists, newTraffic, files, majorityWrites, ha, seed);
    }

    /** Returns a copy with a cluster file system and this many workers on each node. 0 means no file systems. */
    public ScenarioSetup withFiles(int workers) {
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, nodeLists, traffic, workers, majorityWrites, ha, seed);
    }

    /** Returns a copy in which writes do or do not need running file systems with a majority of the votes. */
    public ScenarioSetup withMajorityWrites(boolean needed) {
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, nodeLists, traffic, files, needed, ha, seed);
    }

    public ScenarioSetup withHa(HaSetup newHa) {
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, nodeLists, traffic, files, majorityWrites, newHa, seed);
    }

    public ScenarioSetup withSeed(long newSeed) {
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, nodeLists, traffic, files, majorityWrites, ha, newSeed);
    }

    ScenarioSetup withTotem(String line) {
        List<String> lines = new ArrayList<>(totem);
        lines.add(line);
        return new ScenarioSetup(
                nodes, links, crypto, lines, quorum, votes, nodeLists, traffic, files, majorityWrites, ha, seed);
    }

    ScenarioSetup withQuorum(String line) {
        List<String> lines = new ArrayList<>(quorum);
        lines.add(line);
        return new ScenarioSetup(
                nodes, links, crypto, totem, lines, votes, nodeLists, traffic, files, majorityWrites, ha, seed);
    }

    ScenarioSetup withVotes(int nodeId, int count) {
        Map<Integer, Integer> more = new TreeMap<>(votes);
        more.put(nodeId, count);
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, more, nodeLists, traffic, files, majorityWrites, ha, seed);
    }

    ScenarioSetup withNodeList(List<Integer> listed, List<Integer> on) {
        Map<Integer, List<Integer>> more = new TreeMap<>(nodeLists);
        on.forEach(node -> more.put(node, List.copyOf(listed)));
        return new ScenarioSetup(
                nodes, links, crypto, totem, quorum, votes, more, traffic, files, majorityWrites, ha, seed);
    }

    /** Returns the node lists without the nodes above {@code count}, and without the lists of those nodes. */
    private Map<Integer, List<Integer>> nodeListsOf(int count) {
        Map<Integer, List<Integer>> rest = new TreeMap<>();
        nodeLists.forEach((node, listed) -> {
            if (node <= count) {
                rest.put(node, listed.stream().filter(id -> id <= count).toList());
            }
        });
        return rest;
    }

    /** Returns the HA stack with the services of the nodes above {@code count} moved to that node. */
    private @Nullable HaSetup haOf(int count) {
        return ha == null ? null : ha.onNodesUpTo(count);
    }

    /** Returns the setup as lines of a script. */
    String text() {
        StringBuilder text = new StringBuilder("nodes " + nodes + "\nlinks " + links + "\ncrypto " + crypto + "\n");
        totem.forEach(line -> text.append("totem ").append(line).append('\n'));
        quorum.forEach(line -> text.append("quorum ").append(line).append('\n'));
        votes.forEach((node, count) ->
                text.append("votes ").append(node).append(' ').append(count).append('\n'));
        nodeLists.forEach((node, listed) -> text.append("nodelist ")
                .append(ScenarioKeywords.list(listed))
                .append(" of ")
                .append(node)
                .append('\n'));
        if (files > 0 || (ha != null && majorityWrites)) {
            text.append("files ")
                    .append(files)
                    .append(majorityWrites ? " majority" : "")
                    .append('\n');
        }
        if (ha != null) {
            text.append(HaScenarioSyntax.text(ha));
        }
        return text.append("traffic ")
                .append(ScenarioKeywords.of(traffic))
                .append("\nseed ")
                .append(seed)
                .append('\n')
                .toString();
    }
}
