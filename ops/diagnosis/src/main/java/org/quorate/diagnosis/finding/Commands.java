package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.Answer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.fact.Words;

/** Commands as they are to be pasted into root's shell on the node that has asked. */
public final class Commands {
    private final ClusterFacts cluster;

    Commands(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** What has come from a node must be {@linkplain Words#quoted quoted} in the command. */
    public String on(long node, String command) {
        if (node == cluster.own().id() || cluster.practice() != null) {
            return command;
        }
        // scp may have to ask about a host's key
        return "ssh " + (command.contains("scp ") ? "-t " : "")
                + (isMountSilent(node) ? "-o PubkeyAuthentication=no " : "") + Words.quoted("root@" + address(node))
                + ' ' + Words.quoted(command);
    }

    /** Root's authorized_keys is in /etc/pve, and sshd would wait for that. */
    private boolean isMountSilent(long node) {
        return cluster.node(node)
                .map(each -> each.facts().tree())
                .filter(tree -> tree.state() == Tree.State.SILENT)
                .isPresent();
    }

    private String address(long node) {
        return cluster.answer(node).map(Answer::address).orElse("");
    }

    /** @param verb of systemctl: {@code start} or {@code restart} */
    public String engine(String verb, Node node) {
        return on(node.id(), engineHere(verb, node));
    }

    private String engineHere(String verb, Node node) {
        String practice = cluster.practice();
        if (practice != null) {
            return (verb.equals("start") ? "" : "quorate stop " + node.id() + practice + "; ") + "quorate start "
                    + node.id() + practice;
        }
        if (!node.facts().mayHaveUnit(Unit.ENGINE)) {
            String start = "corosync -c " + Words.quoted(absolute(file(node)));
            return verb.equals("start") ? start : "{ corosync-cfgtool -H; sleep 2; " + start + "; }";
        }
        return "systemctl " + verb + " corosync";
    }

    /** Gives a node another's corosync.conf, keeps its own beside it, and restarts its engine unless that runs with the right one. */
    public String takeConf(Node to, Node from) {
        return take(
                to,
                from,
                file(from),
                file(to),
                !to.facts().settings().differences(from.facts().written()).isEmpty());
    }

    public String takeKey(Node to, Node from) {
        return take(
                to,
                from,
                from.facts().written().text("totem.keyfile"),
                to.facts().written().text("totem.keyfile"),
                false);
    }

    private static String file(Node node) {
        Conf conf = node.facts().conf();
        return conf == null ? "/etc/corosync/corosync.conf" : conf.file();
    }

    private String take(Node to, Node from, String source, String target, boolean runsWithOther) {
        if (cluster.practice() != null) {
            // each has a file with paths of its own
            return "quorate down" + cluster.practice() + " && quorate up" + cluster.practice();
        }
        String address = from.id() == cluster.own().id() ? ownAddress(to) : address(from.id());
        String fresh = Words.quoted(absolute(target) + ".new");
        return on(
                to.id(),
                "scp -p "
                        + Words.quoted("root@" + (address.contains(":") ? '[' + address + ']' : address) + ':'
                                + harmless(source))
                        + ' ' + fresh + " && mv -b " + fresh + ' ' + Words.quoted(absolute(target))
                        + (runsWithOther || !to.facts().isQuorate() || !cluster.isIn(to.id())
                                ? " && " + engineHere("restart", to)
                                : ""));
    }

    /** A name that a node has told, as neither an option nor anything that a program such as nft could read as its language. */
    public static String name(String told) {
        return told.replaceAll("^-|[^\\w.-]", "_");
    }

    /** So that it is no option. */
    public static String absolute(String path) {
        return path.startsWith("/") ? path : '/' + path;
    }

    /** An old scp hands the path to a shell. */
    private static String harmless(String path) {
        return absolute(path).replaceAll("[^\\w/.-]", "?");
    }

    /** On the link on which the other has answered. */
    private String ownAddress(Node other) {
        NodeFacts own = cluster.own().facts();
        int link = own.settings().node(other.id()).stream()
                .flatMap(listed -> listed.addresses().entrySet().stream())
                .filter(entry -> entry.getValue().equals(address(other.id())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(0);
        String address = own.addressOf(cluster.own().id(), link);
        return address.isEmpty() ? cluster.own().name() : address;
    }

    /** Sets keys of the section totem in the cluster's corosync.conf, with a new version, and has all nodes read it. */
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
        String edit = "sed -E -e " + Words.quoted(expression) + " -e "
                + Words.quoted("s/(config_version:).*/\\1 " + version + '/');
        return cluster.own().facts().tree() != null
                ? edit
                        + " /etc/pve/corosync.conf >/etc/pve/corosync.conf.new && mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf"
                : forAll(edit + " -i.old " + Words.quoted(absolute(file(cluster.own())))) + " && corosync-cfgtool -R";
    }

    /** Returns a sentence for each node that must come back before the command of {@link #setTotem} can succeed. */
    public List<String> obstaclesToSetTotem() {
        if (cluster.practice() != null || cluster.own().facts().tree() != null) {
            return List.of();
        }
        return cluster.answers().stream()
                .filter(answer -> answer.facts() == null && !cluster.isIn(answer.id()))
                .map(answer -> cluster.title(answer.id())
                        + " is unreachable, and the command changes nothing until it reaches all nodes")
                .toList();
    }

    /**
     * Logs in to every other node before it changes any. Skipping a node that is off would be no better than failing half way: with an
     * older config_version, that node could not rejoin.
     */
    private String forAll(String command) {
        Stream<String> logins = cluster.answers().stream()
                .filter(answer -> answer.id() != cluster.own().id())
                .map(answer -> on(answer.id(), "true"));
        Stream<String> changes = cluster.answers().stream().map(answer -> on(answer.id(), command));
        return Stream.concat(logins, changes).collect(Collectors.joining(" && "));
    }

    /** A command of {@code quorate} that is about this cluster. */
    public String quorate(String words) {
        return "quorate " + words + Objects.requireNonNullElse(cluster.practice(), "");
    }
}
