package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.TextFormatting;

/**
 * Turns the steps of a fix into a command for a root shell on the local node.
 *
 * @param tools what the nodes have installed
 */
public record FixRenderer(ClusterFacts cluster, Set<FixTool> tools) {
    private static final Pattern HOST_KEY = Pattern.compile("(ssh|ecdsa)-[\\w-]{1,40} [\\w+/=]{1,1500}");

    /** Returns the renderer for nodes that run Quorate, or for a local cluster. */
    static FixRenderer forQuorate(ClusterFacts cluster) {
        return new FixRenderer(cluster, Set.of(FixTool.values()));
    }

    /** Returns the renderer for nodes that have only the programs of corosync, and perhaps of Proxmox VE. */
    public static FixRenderer forStock(ClusterFacts cluster, boolean isProxmox) {
        return new FixRenderer(
                cluster,
                isProxmox
                        ? Set.of(FixTool.SYSTEM, FixTool.STANDALONE, FixTool.PROXMOX)
                        : Set.of(FixTool.SYSTEM, FixTool.STANDALONE));
    }

    /** Returns the command, which is empty for a fix without steps. There is none if a step needs a program that the nodes lack. */
    public Optional<String> render(FixStep fix) {
        return render(fix, cluster.own().id());
    }

    private Optional<String> render(FixStep step, long node) {
        return switch (step) {
            case FixStep.Command(FixTool tool, String line, var _) ->
                Optional.of(
                                tool == FixTool.CLUSTER
                                        ? line + Objects.requireNonNullElse(cluster.localDirOption(), "")
                                        : line)
                        .filter(_ -> tools.contains(tool) && (tool != FixTool.STANDALONE || !isRemote(node)));
            case FixStep.OfUnits call ->
                Optional.of(systemctl(call, node))
                        .filter(_ -> call.units().stream().map(FixSteps::toolOf).allMatch(tools::contains));
            case FixStep.Copy copy -> Optional.of(scp(copy));
            case FixStep.OnNode(long other, FixStep placed) ->
                render(placed, other).map(line -> ssh(other, line));
            case FixStep.Joined joined -> join(joined, node);
            case FixStep.WithSubstitute(FixStep preferred, FixStep substitute) ->
                render(preferred, node).or(() -> render(substitute, node));
            case FixStep.Described described -> render(described.step(), node);
        };
    }

    private Optional<String> join(FixStep.Joined joined, long node) {
        List<String> lines = joined.steps().stream()
                .flatMap(each -> render(each, node).stream())
                .toList();
        return lines.size() < joined.steps().size()
                ? Optional.empty()
                : Optional.of(lines.stream()
                        .filter(line -> !line.isEmpty())
                        .collect(Collectors.joining(joined.separator(), joined.prefix(), joined.suffix())));
    }

    /** A node of a local cluster is one process without a unit. The units of this name belong to the host's own cluster. */
    private String systemctl(FixStep.OfUnits call, long node) {
        Systemctl verb = call.verb();
        String local = cluster.localDirOption();
        if (local != null
                && List.of(SystemdUnitFacts.ENGINE, SystemdUnitFacts.FILES).containsAll(call.units())) {
            return (verb.stops() ? "quorate stop " + node + local : "")
                    + (verb.stops() && verb.starts() ? "; " : "")
                    + (verb.starts() ? "quorate start " + node + local : "");
        }
        return verb.line(call.units().stream().map(FixCommandBuilder::name).collect(Collectors.joining(" "))
                + (call.arguments().isEmpty() ? "" : ' ' + call.arguments()));
    }

    private boolean isRemote(long node) {
        return node != cluster.own().id() && cluster.localDirOption() == null;
    }

    private String ssh(long node, String line) {
        return isRemote(node) && !line.isEmpty()
                ? "ssh " + hostKeyOptions(node) + TextFormatting.quoted("root@" + address(node)) + ' '
                        + TextFormatting.quoted(line)
                : line;
    }

    /** Every connection starts on the local node, because the faulty node may be unable to log in anywhere. */
    private String scp(FixStep.Copy copy) {
        String source = place(copy.from(), copy.source());
        String target = place(copy.to(), copy.target());
        if (!isRemote(copy.from()) || !isRemote(copy.to())) {
            return "scp -p " + hostKeyOptions(isRemote(copy.from()) ? copy.from() : copy.to()) + source + ' ' + target;
        }
        // The two nodes need different options, so the file passes through a directory that only root can read.
        return "t=$(mktemp -d) && scp -p " + hostKeyOptions(copy.from()) + source + " $t/f && scp -p "
                + hostKeyOptions(copy.to()) + "$t/f " + target + " && rm -r $t";
    }

    private String place(long node, String path) {
        String address = address(node);
        return TextFormatting.quoted(
                isRemote(node) ? "root@" + (address.contains(":") ? '[' + address + ']' : address) + ':' + path : path);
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

    private String address(long node) {
        return cluster.answer(node).map(NodeQueryResult::address).orElse("");
    }
}
