package org.quorate.management.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.DlmLockspaces;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.PeerApiClient;
import org.quorate.management.spi.CorosyncControl;

/** Verifies that all nodes run with a given version of corosync.conf, and that its links work. */
public final class ConfigRolloutVerifier {
    public static final String PATH = "/quorate/ring";

    /** The member of a report that is present while corosync accepts a secondary key. */
    static final String SECONDARY_KEY = "secondary_key";

    /** The member of a report that is present while the node is in dlm lockspaces, and lists their names. */
    static final String DLM_LOCKSPACES = "dlm_lockspaces";

    private static final int PATIENCE_SECONDS = 20;

    private final ManagedHost managedHost;
    private final CorosyncControl corosyncControl;

    public ConfigRolloutVerifier(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.corosyncControl = managedHost.ring();
    }

    /**
     * Returns this node's report: the configuration version that corosync runs with, the connected nodes of each
     * link, whether corosync accepts a secondary key, and dlm's lockspaces.
     */
    public JsonNode answer() throws IOException {
        ObjectNode answer = ApiJson.object().put("config_version", corosyncControl.version());
        if (corosyncControl.hasSecondaryKey()) {
            answer.put(SECONDARY_KEY, true);
        }
        corosyncControl
                .connectedLinks()
                .forEach((id, links) -> links.forEach(
                        link -> answer.withObjectProperty("link" + link).put(Integer.toUnsignedString(id), true)));
        for (String lockspace : DlmLockspaces.names(managedHost)) {
            answer.withArrayProperty(DLM_LOCKSPACES).add(lockspace);
        }
        return answer;
    }

    /** Verifies that all nodes are online and can take part in a change. */
    void requireOnline(EditableCorosyncConf conf) throws IOException {
        requireMembers(conf);
        require(conf, Set.of());
    }

    /** Verifies that all nodes are members of the ring, whatever version they run with. */
    void requireMembers(EditableCorosyncConf conf) throws IOException {
        List<NodelistEntry> absent = corosyncControl.absent(conf);
        if (!absent.isEmpty()) {
            throw new OperationException("All nodes must be online! " + NodelistEntry.names(absent)
                    + " would miss this change and could not rejoin.");
        }
    }

    /** Returns the {@link #answer} of a node. */
    JsonNode reportOf(NodelistEntry node) throws IOException {
        try {
            return node.name().equals(managedHost.name())
                    ? answer()
                    : new PeerApiClient(managedHost).call(node, PeerApiClient.QUESTION_SECONDS, "GET", PATH, Map.of());
        } catch (IOException e) {
            throw new OperationException(node.name() + " cannot be queried: "
                    + OperationException.of(e).text());
        }
    }

    /**
     * Waits until all nodes run with this version. If links are given, every node must also reach every other node on
     * at least one of them.
     */
    void require(EditableCorosyncConf conf, Set<Integer> links) throws IOException {
        List<String> lacks = new ArrayList<>();
        boolean isMet = managedHost.time().waitUntil(managedHost.ringSeconds(PATIENCE_SECONDS), () -> {
            lacks.clear();
            for (NodelistEntry node : conf.nodes()) {
                addProblems(node, conf, links, lacks);
            }
            return lacks.isEmpty();
        });
        if (!isMet) {
            throw new OperationException(String.join("\n", lacks));
        }
    }

    private void addProblems(NodelistEntry node, EditableCorosyncConf conf, Set<Integer> links, List<String> lacks) {
        JsonNode answer;
        try {
            answer = reportOf(node);
        } catch (IOException e) {
            lacks.add(OperationException.of(e).text());
            return;
        }
        if (answer.path("config_version").asLong() != conf.version()) {
            lacks.add(node.name() + " runs with version " + answer.path("config_version") + " of corosync.conf, not "
                    + conf.version());
        }
        for (NodelistEntry other : conf.nodes()) {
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
