package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/** Builds the shell commands that findings suggest. They are meant to be pasted into a root shell on the local node. */
public final class FixCommandBuilder {
    private final ClusterFacts cluster;

    FixCommandBuilder(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a command that runs {@code command} on a node, over ssh if necessary. The caller must
     * {@linkplain TextFormatting#quoted quote} any text that came from a node.
     */
    public String on(long node, String command) {
        if (node == cluster.own().id() || cluster.practice() != null) {
            return command;
        }
        // scp may need a terminal to ask about a host key.
        return "ssh " + (command.contains("scp ") ? "-t " : "")
                + (isMountSilent(node) ? "-o PubkeyAuthentication=no " : "")
                + TextFormatting.quoted("root@" + address(node))
                + ' ' + TextFormatting.quoted(command);
    }

    /**
     * Returns whether /etc/pve hangs on the node. Root's authorized_keys is stored there, so sshd would hang on a login
     * by key.
     */
    private boolean isMountSilent(long node) {
        return cluster.node(node)
                .map(each -> each.facts().tree())
                .filter(pmxcfsFacts -> pmxcfsFacts.state() == PmxcfsFacts.State.SILENT)
                .isPresent();
    }

    private String address(long node) {
        return cluster.answer(node).map(NodeQueryResult::address).orElse("");
    }

    /**
     * Returns a command that starts or restarts corosync on a node.
     *
     * @param verb the systemctl verb: {@code start} or {@code restart}
     */
    public String engine(String verb, RespondingNode node) {
        return on(node.id(), engineHere(verb, node));
    }

    private String engineHere(String verb, RespondingNode node) {
        String practice = cluster.practice();
        if (practice != null) {
            return (verb.equals("start") ? "" : "quorate stop " + node.id() + practice + "; ") + "quorate start "
                    + node.id() + practice;
        }
        if (!node.facts().mayHaveUnit(SystemdUnitFacts.ENGINE)) {
            String start = "corosync -c " + TextFormatting.quoted(absolute(file(node)));
            return verb.equals("start") ? start : "{ corosync-cfgtool -H; sleep 2; " + start + "; }";
        }
        return "systemctl " + verb + " corosync";
    }

    /**
     * Returns a command that copies corosync.conf from one node to another and backs up the old file. It also restarts
     * corosync, unless the running configuration is already correct.
     */
    public String takeConf(RespondingNode to, RespondingNode from) {
        return take(
                to,
                from,
                file(from),
                file(to),
                !to.facts().settings().differences(from.facts().written()).isEmpty());
    }

    public String takeKey(RespondingNode to, RespondingNode from) {
        return take(
                to,
                from,
                from.facts().written().text("totem.keyfile"),
                to.facts().written().text("totem.keyfile"),
                false);
    }

    private static String file(RespondingNode node) {
        ConfigFileFacts conf = node.facts().conf();
        return conf == null ? "/etc/corosync/corosync.conf" : conf.file();
    }

    private String take(RespondingNode to, RespondingNode from, String source, String target, boolean runsWithOther) {
        if (cluster.practice() != null) {
            // Each node of a local cluster has its own paths in its file, so the file cannot be copied.
            return "quorate down" + cluster.practice() + " && quorate up" + cluster.practice();
        }
        String address = from.id() == cluster.own().id() ? ownAddress(to) : address(from.id());
        String fresh = TextFormatting.quoted(absolute(target) + ".new");
        return on(
                to.id(),
                "scp -p "
                        + TextFormatting.quoted("root@" + (address.contains(":") ? '[' + address + ']' : address) + ':'
                                + harmless(source))
                        + ' ' + fresh + " && mv -b " + fresh + ' ' + TextFormatting.quoted(absolute(target))
                        + (runsWithOther || !to.facts().isQuorate() || !cluster.isIn(to.id())
                                ? " && " + engineHere("restart", to)
                                : ""));
    }

    /**
     * Sanitizes a name that a node has reported, so that it can be read neither as an option nor as the syntax of a
     * program such as nft.
     */
    public static String name(String told) {
        return told.replaceAll("^-|[^\\w.-]", "_");
    }

    /** Makes a path absolute, so that it cannot be read as an option. */
    public static String absolute(String path) {
        return path.startsWith("/") ? path : '/' + path;
    }

    /** Replaces the special characters in a path, because an old scp passes the path to a shell. */
    private static String harmless(String path) {
        return absolute(path).replaceAll("[^\\w/.-]", "?");
    }

    /** Returns the local address on the link over which the other node answered. */
    private String ownAddress(RespondingNode other) {
        NodeFacts own = cluster.own().facts();
        int link = own.settings().node(other.id()).stream()
                .flatMap(configuredNode -> configuredNode.addresses().entrySet().stream())
                .filter(entry -> entry.getValue().equals(address(other.id())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(0);
        String address = own.addressOf(cluster.own().id(), link);
        return address.isEmpty() ? cluster.own().name() : address;
    }

    /**
     * Returns a command that sets keys in the totem section of the cluster's corosync.conf, increments config_version,
     * and makes all nodes reload the file.
     */
    public String setTotem(Map<String, Long> values) {
        if (cluster.practice() != null) {
            return quorate("config advise");
        }
        String expression = new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> "/^\\s*" + each.getKey() + ":/d; s/^totem\\s*\\{/&\\n  " + each.getKey() + ": "
                                + each.getValue() + '/')
                        .collect(Collectors.joining("; "));
        long version = cluster.own().facts().settings().version() + 1;
        String edit = "sed -E -e " + TextFormatting.quoted(expression) + " -e "
                + TextFormatting.quoted("s/(config_version:).*/\\1 " + version + '/');
        return cluster.own().facts().tree() != null
                ? edit
                        + " /etc/pve/corosync.conf >/etc/pve/corosync.conf.new && mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"
                : forAll(edit + " -i.old " + TextFormatting.quoted(absolute(file(cluster.own()))))
                        + " && corosync-cfgtool -R";
    }

    /** Returns a sentence for each node that must come back before the command of {@link #setTotem} can succeed. */
    public List<String> obstaclesToSetTotem() {
        if (cluster.practice() != null || cluster.own().facts().tree() != null) {
            return List.of();
        }
        return cluster.answers().stream()
                .filter(nodeQueryResult -> nodeQueryResult.facts() == null && !cluster.isIn(nodeQueryResult.id()))
                .map(nodeQueryResult -> cluster.title(nodeQueryResult.id())
                        + " is unreachable, and the command changes nothing until it reaches all nodes")
                .toList();
    }

    /**
     * Returns a command that runs {@code command} on every node, after checking that it can log in to all of them.
     * Skipping a node that is off would be no better than failing halfway: with an older config_version, that node
     * could not rejoin.
     */
    private String forAll(String command) {
        Stream<String> logins = cluster.answers().stream()
                .filter(nodeQueryResult -> nodeQueryResult.id() != cluster.own().id())
                .map(nodeQueryResult -> on(nodeQueryResult.id(), "true"));
        Stream<String> changes = cluster.answers().stream().map(nodeQueryResult -> on(nodeQueryResult.id(), command));
        return Stream.concat(logins, changes).collect(Collectors.joining(" && "));
    }

    /** Returns a {@code quorate} command that addresses this cluster. */
    public String quorate(String words) {
        return "quorate " + words + Objects.requireNonNullElse(cluster.practice(), "");
    }
}
