package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixEffect.General.NEEDS_QUORUM;
import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * The cluster's /etc/pve, as one node shows it that has quorum and replicates. It is the reference for every local copy.
 *
 * @param source that node
 */
public record SharedTree(RespondingNode source, PmxcfsFacts tree, MountFacts view) {
    public static final String CONF = "/etc/pve/corosync.conf";

    /** pmxcfs installs a new version of corosync.conf within this time, or never. */
    public static final long SPREADING_MS = 15_000;

    /**
     * Returns nothing if no such node has answered in detail. The local node is preferred, so that commands need no ssh. A local cluster has
     * no reference: each of its nodes has a file with its own paths, and /etc/pve is not its mount.
     */
    public static Optional<SharedTree> of(ClusterFacts cluster) {
        if (cluster.localDirOption() != null) {
            return Optional.empty();
        }
        return Stream.concat(Stream.of(cluster.own()), cluster.nodes().stream())
                .filter(node -> cluster.isIn(node.id()))
                .flatMap(node -> on(node).stream())
                .findFirst();
    }

    /** Returns the node's /etc/pve if it has quorum and replicates. */
    public static Optional<SharedTree> on(RespondingNode node) {
        PmxcfsFacts tree = node.facts().tree();
        RingFacts ring = node.facts().ring();
        MountFacts view = tree == null ? null : tree.view();
        if (tree == null
                || view == null
                || ring == null
                || view.local()
                || !ring.quorate()
                || !node.facts().isTreeWritable()) {
            return Optional.empty();
        }
        return ring.groups()
                        .getOrDefault(RingFacts.TREE_GROUP, List.of())
                        .contains(node.facts().nodeId())
                ? Optional.of(new SharedTree(node, tree, view))
                : Optional.empty();
    }

    /** Returns whether pvecm is at work on any node, so that names, keys and files may be halfway through a change. */
    public static boolean isChanging(ClusterFacts cluster) {
        return cluster.nodes().stream()
                .map(node -> node.facts().tree())
                .anyMatch(tree -> tree != null && tree.changing());
    }

    /** Returns the settings in {@link #CONF}. */
    public CorosyncSettings settings() {
        return tree.settings();
    }

    /** Returns how long ago something happened, by the clock of the source. */
    public long ageMs(long atMs) {
        return source.facts().takenMs() - atMs;
    }

    /** Returns the keys in which a node's file differs from the shared one, including those for logging, which corosync may not report. */
    public List<String> differences(CorosyncSettings written) {
        Stream<String> logging = Stream.concat(
                        settings().values().keySet().stream(), written.values().keySet().stream())
                .distinct()
                .filter(key ->
                        key.startsWith("logging.") && !settings().text(key).equals(written.text(key)))
                .sorted();
        return Stream.concat(settings().differences(written).stream(), logging).toList();
    }

    /** Returns a command that atomically makes a file the cluster's corosync.conf, with this config_version. */
    public static FixStep publish(String file, long version) {
        return change(
                "sed -E " + TextFormatting.quoted("s/(config_version:).*/\\1 " + version + '/') + ' '
                        + TextFormatting.quoted(FixCommandBuilder.absolute(file)) + " >" + CONF + ".doctor && mv "
                        + CONF
                        + ".doctor " + CONF,
                DISTURBS_CLUSTER,
                NEEDS_QUORUM);
    }
}
