package org.quorate.management.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.Machine;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.Fellows;
import org.quorate.management.spi.Ring;

/** Verifies that all nodes run with a given version of corosync.conf, and that its links work. */
public final class EveryNode {
    public static final String PATH = "/quorate/ring";

    private static final int PATIENCE_SECONDS = 20;

    private final Machine machine;
    private final Ring ring;

    public EveryNode(Machine machine) {
        this.machine = machine;
        this.ring = machine.ring();
    }

    /**
     * Returns this node's report: the configuration version that corosync runs with, and the connected nodes of each
     * link.
     */
    public JsonNode answer() throws IOException {
        ObjectNode answer = ApiJson.object().put("config_version", ring.version());
        ring.connectedLinks()
                .forEach((id, links) -> links.forEach(
                        link -> answer.withObjectProperty("link" + link).put(Integer.toUnsignedString(id), true)));
        return answer;
    }

    /** Verifies that all nodes are online and can take part in a change. */
    void requireOnline(ClusterConf conf) throws IOException {
        List<ListedNode> absent = ring.absent(conf);
        if (!absent.isEmpty()) {
            throw new Refusal("All nodes must be online! " + ListedNode.names(absent)
                    + " would miss this change and could not rejoin.");
        }
        require(conf, Set.of());
    }

    /**
     * Waits until all nodes run with this version. If links are given, every node must also reach every other node on
     * at least one of them.
     */
    void require(ClusterConf conf, Set<Integer> links) throws IOException {
        List<String> lacks = new ArrayList<>();
        boolean isMet = machine.time().upTo(PATIENCE_SECONDS, () -> {
            lacks.clear();
            for (ListedNode node : conf.nodes()) {
                addLacks(node, conf, links, lacks);
            }
            return lacks.isEmpty();
        });
        if (!isMet) {
            throw new Refusal(String.join("\n", lacks));
        }
    }

    private void addLacks(ListedNode node, ClusterConf conf, Set<Integer> links, List<String> lacks) {
        JsonNode answer;
        try {
            answer = node.name().equals(machine.name())
                    ? answer()
                    : new Fellows(machine).call(node, Fellows.QUESTION_SECONDS, "GET", PATH, Map.of());
        } catch (IOException e) {
            lacks.add(node.name() + " cannot be queried: " + Refusal.of(e).text());
            return;
        }
        if (answer.path("config_version").asLong() != conf.version()) {
            lacks.add(node.name() + " runs with version " + answer.path("config_version") + " of corosync.conf, not "
                    + conf.version());
        }
        for (ListedNode other : conf.nodes()) {
            if (!links.isEmpty()
                    && !other.equals(node)
                    && links.stream()
                            .noneMatch(link -> answer.path("link" + link).has(Integer.toUnsignedString(other.id())))) {
                lacks.add(node.name() + " cannot reach " + other.name() + " on link "
                        + links.stream().map(String::valueOf).collect(Collectors.joining(" or ")));
            }
        }
    }
}
