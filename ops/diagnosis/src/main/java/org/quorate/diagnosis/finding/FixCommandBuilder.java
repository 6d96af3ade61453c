package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/** Builds the shell commands that findings suggest. They are meant to be pasted into a root shell on the local node. */
public final class FixCommandBuilder {
    private static final Pattern HOST_KEY = Pattern.compile("(ssh|ecdsa)-[\\w-]{1,40} [\\w+/=]{1,1500}");

    private static final String BY_PASSWORD = "-o PubkeyAuthentication=no ";

    private final ClusterFacts cluster;

    FixCommandBuilder(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a command that runs {@code command} on a node, over ssh if necessary. The caller must
     * {@linkplain TextFormatting#quoted quote} any text that came from a node.
     */
    public String on(long node, String command) {
        if (node == cluster.own().id() || cluster.localDirOption() != null) {
            return command;
        }
        return "ssh " + sshOptions(node) + TextFormatting.quoted("root@" + address(node)) + ' '
                + TextFormatting.quoted(command);
    }

    /** Returns whether a command logs in on a node that would have to ask for a password. */
    static boolean needsTerminal(String command) {
        return command.contains(BY_PASSWORD);
    }

    private String sshOptions(long node) {
        return (isMountSilent(node) ? BY_PASSWORD : "") + hostKeyOptions(node);
    }

    /**
     * Returns options that give ssh the host key from the node's answer, if ssh might otherwise ask about it. No command is shown
     * that depends on an unauthenticated answer.
     */
    private String hostKeyOptions(long node) {
        NodeFacts own = cluster.own().facts();
        IdentityFacts identity = own.identity();
        PmxcfsFacts tree = own.tree();
        boolean readsSharedList = tree != null && tree.isAnswering();
        if (identity == null || (identity.linksKnownHosts() && readsSharedList)) {
            return "";
        }
        return cluster.node(node)
                .map(each -> each.facts().identity())
                .map(IdentityFacts::sshHostKey)
                .filter(HOST_KEY.asMatchPredicate())
                .map(key -> "-o GlobalKnownHostsFile=/dev/null -o 'KnownHostsCommand=/bin/echo %H " + key + "' ")
                .orElse("");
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

    /** Returns a command that restarts pmxcfs. In a local cluster, it runs inside the node's daemon, so that is restarted instead. */
    public String restartFiles(RespondingNode node, String onMachine) {
        return cluster.localDirOption() != null ? engine("restart", node) : on(node.id(), onMachine);
    }

    /** Returns a command that prints the last lines that a unit has logged, or the node's log in a local cluster. */
    public String log(long node, String unit, int lines) {
        return cluster.localDirOption() != null
                ? quorate("logs " + node)
                : on(node, "journalctl -u " + name(unit) + " -n " + lines + " --no-pager");
    }

    private String engineHere(String verb, RespondingNode node) {
        String localDirOption = cluster.localDirOption();
        if (localDirOption != null) {
            return (verb.equals("start") ? "" : "quorate stop " + node.id() + localDirOption + "; ") + "quorate start "
                    + node.id() + localDirOption;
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
        return take(to, from, file(from), file(to), runsWithOtherConf(to, from));
    }

    private static boolean runsWithOtherConf(RespondingNode to, RespondingNode from) {
        return !to.facts().settings().differences(from.facts().written()).isEmpty();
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
        if (cluster.localDirOption() != null) {
            // Each node of a local cluster has its own paths in its file, so the file cannot be copied.
            return "quorate down" + cluster.localDirOption() + " && quorate up" + cluster.localDirOption();
        }
        String fresh = harmless(target) + ".new";
        String install = "mv -b " + TextFormatting.quoted(fresh) + ' ' + TextFormatting.quoted(absolute(target))
                + (restarts(to, runsWithOther) ? " && " + engineHere("restart", to) : "");
        return copy(from.id(), harmless(source), to.id(), fresh) + " && " + on(to.id(), install);
    }

    private boolean restarts(RespondingNode to, boolean runsWithOther) {
        return runsWithOther || !to.facts().isQuorate() || !cluster.isIn(to.id());
    }

    /** Every connection starts on the local node, because the faulty node may be unable to log in anywhere. */
    private String copy(long from, String source, long to, String target) {
        long own = cluster.own().id();
        if (from == own || to == own) {
            return "scp -p " + sshOptions(from == own ? to : from) + place(from, source) + ' ' + place(to, target);
        }
        // The two nodes need different options, so the file passes through a directory that only root can read.
        return "t=$(mktemp -d) && scp -p " + sshOptions(from) + place(from, source) + " $t/f && scp -p "
                + sshOptions(to) + "$t/f " + place(to, target) + " && rm -r $t";
    }

    private String place(long node, String path) {
        String address = address(node);
        return TextFormatting.quoted(
                node == cluster.own().id()
                        ? path
                        : "root@" + (address.contains(":") ? '[' + address + ']' : address) + ':' + path);
    }

    /** Returns what the command of {@link #takeConf} can lose. */
    public CommandRisk riskOfTakeConf(RespondingNode to, RespondingNode from) {
        return riskOfTake(to, runsWithOtherConf(to, from));
    }

    /** Returns what the command of {@link #takeKey} can lose. */
    public CommandRisk riskOfTakeKey(RespondingNode to) {
        return riskOfTake(to, false);
    }

    private CommandRisk riskOfTake(RespondingNode to, boolean runsWithOther) {
        if (cluster.localDirOption() != null) {
            return new CommandRisk("quorum, while all nodes of the local cluster restart");
        }
        return restarts(to, runsWithOther) && to.facts().isQuorate()
                ? riskOfRestart(to)
                : new CommandRisk("nothing; the old file is kept, with ~ appended to its name");
    }

    /** Returns what a restart of corosync on the node can lose, given the votes that are present now. */
    public CommandRisk riskOfRestart(RespondingNode node) {
        RingFacts ring = node.facts().ring();
        if (ring == null) {
            return node.facts().program(ProcessFacts.ENGINE).isEmpty()
                    ? CommandRisk.NOTHING
                    : CommandRisk.RESTARTS_COROSYNC;
        }
        if (!ring.quorate()) {
            return new CommandRisk("nothing; the node has no quorum now");
        }
        RingFacts.Votes votes = ring.votes();
        return votes != null
                        && votes.total()
                                        - votes.ofMembers()
                                                .getOrDefault(node.facts().nodeId(), 1L)
                                < votes.quorum()
                ? new CommandRisk("quorum on all nodes until corosync is back, because the cluster needs the vote of "
                        + node.name() + "; HA may then fence nodes")
                : CommandRisk.RESTARTS_COROSYNC;
    }

    /**
     * Returns a command that removes a node from the cluster, and its QDevice before that. The result is empty where pvecm would
     * refuse or ask a question: without quorum, for the local node, for an absent node with several votes, and with a QDevice while
     * yet another node is absent.
     */
    public Optional<String> removeNode(String name) {
        NodeFacts own = cluster.own().facts();
        PmxcfsFacts tree = own.tree();
        if (tree == null
                || !own.isTreeWritable()
                || !own.isQuorate()
                || name.equals(cluster.own().name())) {
            return Optional.empty();
        }
        List<CorosyncSettings.ConfiguredNode> absent = tree.settings().nodes().stream()
                .filter(node -> !cluster.isIn(node.id()))
                .toList();
        if (absent.stream()
                .anyMatch(node -> node.name().equals(name)
                        ? node.votes() > 1
                        : tree.settings().hasDevice())) {
            return Optional.empty();
        }
        String device = absent.isEmpty() ? "pvecm qdevice remove && " : "pvecm qdevice remove --others-are-off && ";
        return Optional.of((tree.settings().hasDevice() ? device : "") + "pvecm delnode " + name(name));
    }

    /** Returns what the command of {@link #removeNode} can lose. */
    public CommandRisk riskOfRemoveNode(String name) {
        return new CommandRisk("the membership of " + name + " and its keys, for good"
                + (cluster.own().facts().settings().hasDevice()
                        ? "; the QDevice, until you set it up again; and changes to /etc/pve in a split brain, if "
                                + name + " is still running out of reach"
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

    /**
     * Returns a command that sets keys in the totem section of the cluster's corosync.conf, increments config_version,
     * and makes all nodes reload the file.
     */
    public String setTotem(Map<String, Long> values) {
        return setTotem(values, List.of());
    }

    /** Returns a command like {@link #setTotem(Map)} that also removes keys. */
    public String setTotem(Map<String, Long> values, List<String> removed) {
        if (cluster.localDirOption() != null) {
            return quorate("config advise");
        }
        String removals = removed.stream().map(key -> "/^\\s*" + key + ":/d; ").collect(Collectors.joining());
        String expression = new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> "/^\\s*" + each.getKey() + ":/d; s/^totem\\s*\\{/&\\n  " + each.getKey() + ": "
                                + each.getValue() + '/')
                        .collect(Collectors.joining("; ", removals, ""));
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
        if (cluster.localDirOption() != null || cluster.own().facts().tree() != null) {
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

    /** Returns a command for the node itself that starts pve-cluster again, even if systemd has given up on it. */
    public static String restartPmxcfs() {
        return "{ systemctl reset-failed pve-cluster; systemctl restart pve-cluster; }";
    }

    /** Returns a {@code quorate} command that addresses this cluster. */
    public String quorate(String words) {
        return "quorate " + words + Objects.requireNonNullElse(cluster.localDirOption(), "");
    }
}
