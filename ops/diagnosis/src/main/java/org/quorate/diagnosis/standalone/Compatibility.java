package org.quorate.diagnosis.standalone;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NewerPackage;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.transport.StandaloneCollector;

/**
 * Says whether Quorate's packages and daemon would accept a cluster. The architecture needs no rule, because only a
 * node with a supported one can run the probes.
 */
final class Compatibility {
    private static final Set<String> SYSTEMS = Set.of("debian 12", "debian 13");
    private static final Pattern OLD_SYSTEM = Pattern.compile("debian (\\d|10|11)");
    private static final Pattern OLD_PROXMOX = Pattern.compile("[0-7]\\..*");

    /** Both map a reason to the nodes for which it holds. */
    private final Map<String, List<Long>> obstacles = new LinkedHashMap<>();

    private final Map<String, List<Long>> unknown = new LinkedHashMap<>();
    private final ClusterFacts cluster;

    Compatibility(StandaloneCollector.Result result) {
        cluster = result.cluster();
        for (NodeQueryResult answer : cluster.answers()) {
            long id = answer.id();
            NodeFacts facts = answer.facts();
            PlatformFacts platform = result.platforms().get(id);
            if (facts == null) {
                add(unknown, id, "the node was not examined");
            } else if (platform == null) {
                add(
                        unknown,
                        id,
                        "the system was not examined: "
                                + result.platformFailures().get(id));
            } else {
                examineSystem(id, facts, platform);
                examineProxmox(id, facts, platform);
                examineCorosync(id, facts, platform);
            }
        }
    }

    private void examineSystem(long id, NodeFacts facts, PlatformFacts platform) {
        if (!SYSTEMS.contains(platform.system())) {
            add(
                    OLD_SYSTEM.matcher(platform.system()).matches() ? obstacles : unknown,
                    id,
                    "the packages are for Debian 12 and 13, but the system is '" + platform.system() + "'");
        }
        if (!platform.hasSystemd()) {
            add(obstacles, id, "the packages need systemd, which is not running");
        }
        if (!platform.hasFuse()) {
            add(facts.tree() != null ? obstacles : unknown, id, "/dev/fuse is missing, so /etc/pve cannot be mounted");
        }
    }

    private void examineProxmox(long id, NodeFacts facts, PlatformFacts platform) {
        String version = facts.pveCluster();
        if (facts.unknown().containsKey(NodeFacts.PVE_CLUSTER)) {
            add(unknown, id, NodeFacts.PVE_CLUSTER + " could not be read");
        } else if (OLD_PROXMOX.matcher(version).matches()) {
            add(obstacles, id, "pve-cluster " + version + " is too old. Upgrade to Proxmox VE 8 or 9");
        } else if (version.isEmpty() && platform.corosyncLibrary().contains("-pve")) {
            add(
                    obstacles,
                    id,
                    "libcorosync-common4 is Proxmox's build, but pve-cluster is not installed. Install Debian's build");
        }
        for (NewerPackage newer : facts.newerPackages()) {
            add(
                    unknown,
                    id,
                    newer.name() + ' ' + newer.version() + " is newer than " + newer.followed()
                            + ", which this release of Quorate follows");
        }
    }

    private void examineCorosync(long id, NodeFacts facts, PlatformFacts platform) {
        platform.configErrors().forEach(error -> add(obstacles, id, error));
        if (facts.written().nodes().isEmpty() && platform.configErrors().isEmpty()) {
            add(unknown, id, "no corosync.conf with a node list could be read");
        }
        if (!platform.lockspaces().isEmpty()) {
            add(
                    obstacles,
                    id,
                    "dlm has active lockspaces (" + String.join(", ", platform.lockspaces())
                            + "). Unmount GFS2 and stop the other users of dlm on each node while you switch it");
        }
    }

    private static void add(Map<String, List<Long>> reasons, long id, String reason) {
        reasons.computeIfAbsent(TextFormatting.printable(reason), _ -> new ArrayList<>())
                .add(id);
    }

    private String packageName() {
        return cluster.nodes().stream()
                        .allMatch(node -> node.facts().pveCluster().isEmpty())
                ? "quorate"
                : "quorate-proxmox";
    }

    String text() {
        if (obstacles.isEmpty() && unknown.isEmpty()) {
            return "Quorate would accept this cluster; the package for it is " + packageName() + ".\n";
        }
        return (obstacles.isEmpty()
                        ? "It is unknown whether Quorate would accept this cluster:\n"
                        : "Quorate would not accept this cluster as it is:\n")
                + lines(obstacles)
                + lines(unknown);
    }

    private String lines(Map<String, List<Long>> reasons) {
        StringBuilder text = new StringBuilder();
        reasons.forEach((reason, ids) -> {
            String nodes = ids.size() > 1 && ids.size() == cluster.answers().size()
                    ? "all nodes"
                    : TextFormatting.all(ids.stream().map(cluster::title).toList());
            text.append("  " + TextFormatting.printable(nodes) + ": " + reason + '\n');
        });
        return text.toString();
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("accepted", !obstacles.isEmpty() ? "no" : unknown.isEmpty() ? "yes" : "unknown")
                .put("package", packageName());
        addAll(json.putArray("obstacles"), obstacles);
        addAll(json.putArray("unknown"), unknown);
        return json;
    }

    private static void addAll(ArrayNode array, Map<String, List<Long>> reasons) {
        reasons.forEach((reason, ids) ->
                ids.forEach(array.addObject().put("reason", reason).putArray("node_ids")::add));
    }
}
