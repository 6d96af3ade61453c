package org.quorate.management.change;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodeAdditionPlanner;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.conf.VoteChangePlanner;
import org.quorate.management.ha.HaAbsentNodes;
import org.quorate.management.ha.HaNodeReferences;
import org.quorate.management.ha.HaPreconditions;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.DlmLockspaces;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.host.VoteChange;
import org.quorate.management.join.PendingJoin;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.management.spi.FileAccess;

/**
 * Implements {@code pvecm delnode} (spec 70 §1.7; docs/reference/differences.md 26). The node's entry is removed last,
 * so an interrupted command can be run again.
 */
public final class NodeRemoval {
    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;
    private final CorosyncControl corosyncControl;

    public NodeRemoval(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
        this.corosyncControl = managedHost.ring();
    }

    /**
     * Removes a node from the cluster.
     *
     * @param name the name of the node, or one of its addresses
     */
    public void run(String name, OperatorConsole operator) throws IOException {
        if (name.equals(managedHost.name()) || find(name).name().equals(managedHost.name())) {
            throw new OperationException("Cannot delete myself from cluster!");
        }
        if (etcPve.conf().hasQuorumDevice() && !operator.wantsClassic()) {
            throw new OperationException(
                    "the cluster has a QDevice, which depends on the number of nodes; first run 'pvecm qdevice remove'");
        }
        if (corosyncControl.lacksQuorum()) {
            operator.advise("If the missing nodes are switched off, run 'pvecm expected "
                    + Math.max(1, corosyncControl.votes().totalVotes())
                    + "', then this command again.");
        }
        // Both questions come before the locks, which would expire while they wait.
        requireNoLockspaces(find(name), operator);
        boolean isDeclaredOff = operator.wantsClassic()
                || (couldSplit(find(name))
                        && operator.confirms(splitWarning(find(name)) + "\nIs it switched off (yes/no)? "));
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, operator);
                CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, operator)) {
            RollingFile.requireNone(managedHost);
            NodelistEntry node = find(name);
            if (!isDeclaredOff && couldSplit(node)) {
                throw new OperationException(
                        splitWarning(node) + "\nStart it first. If it is switched off, answer 'yes' to 'pvecm delnode "
                                + node.name() + "'.");
            }
            requireNoHaDuties(node);
            new HaNodeReferences(managedHost, operator).requireRemovable(node.name());
            boolean keepsLoweredVotes = needsLoweredVotes(node);
            managedHost.logToCluster("deleting node " + node.name() + " from cluster", operator);
            evict(node, change, operator);
            new HaNodeReferences(managedHost, operator).remove(node.name());
            if (!operator.wantsClassic()) {
                new SshKeys(managedHost).forget(node, operator);
                new ClusterCertificates(managedHost).replaceTicketKey(operator);
                archive(node.name(), operator);
            }
            if (PendingJoin.current(managedHost)
                    .filter(pendingJoin -> pendingJoin.node().equals(node.name()))
                    .isPresent()) {
                files.delete(PendingJoin.FILE);
            }
            ExpectedVotesOverride votes = new ExpectedVotesOverride(managedHost);
            if (keepsLoweredVotes) {
                votes.prepareForReload();
            }
            NodeAdditionPlanner.singleFailureWarning(change.publish(conf -> conf.remove(node.name())))
                    .ifPresent(frailty -> operator.advise("note: " + frailty));
            if (keepsLoweredVotes) {
                votes.lowerAfterReload(corosyncControl.votes().totalVotes(), operator);
            }
        }
    }

    /** A member that cannot be queried stays removable, because it may be broken or run the original corosync. */
    private void requireNoLockspaces(NodelistEntry node, OperatorConsole operator) throws IOException {
        if (!corosyncControl.isRunning() || !corosyncControl.members().contains(node.id())) {
            return;
        }
        JsonNode lockspaces;
        try {
            lockspaces =
                    new ConfigRolloutVerifier(managedHost).reportOf(node).path(ConfigRolloutVerifier.DLM_LOCKSPACES);
        } catch (OperationException e) {
            operator.advise("note: skipping the check for dlm lockspaces, because " + e.text());
            return;
        }
        if (!lockspaces.isEmpty()) {
            throw DlmLockspaces.refusal(
                    node.name(), lockspaces.valueStream().map(JsonNode::asText).toList());
        }
    }

    private void requireNoHaDuties(NodelistEntry node) throws IOException {
        HaPreconditions ha = new HaPreconditions(managedHost);
        if (corosyncControl.members().contains(node.id())) {
            ha.requireEvacuated(node.name());
            ha.requireClosedWatchdog(node.name());
        } else {
            ha.requireRecovered(node.name());
        }
    }

    /** Returns whether HA services depend on lowered votes, which the removal resets, and on the word that the other nodes are off. */
    private boolean needsLoweredVotes(NodelistEntry node) throws IOException {
        EditableCorosyncConf conf = etcPve.conf();
        List<NodelistEntry> absent = corosyncControl.absent(conf).stream()
                .filter(other -> other.id() != node.id())
                .toList();
        if (absent.isEmpty()
                || 2 * absent.stream().mapToInt(NodelistEntry::votes).sum() < conf.votes() - node.votes()) {
            return false;
        }
        HaAbsentNodes ha = new HaAbsentNodes(managedHost);
        if (ha.needsConfirmations() && ha.unconfirmed(absent).isEmpty()) {
            return true;
        }
        new HaPreconditions(managedHost).requireQuorumDispensable();
        return false;
    }

    private NodelistEntry find(String name) throws IOException {
        EditableCorosyncConf conf = etcPve.conf();
        OperationException.Kind kind =
                etcPve.isInCluster() ? OperationException.Kind.FAILED : OperationException.Kind.NO_CLUSTER;
        return conf.node(name)
                .or(() -> conf.nodes().stream()
                        .filter(node -> node.addresses().containsValue(name))
                        .findFirst())
                .orElseThrow(() ->
                        new OperationException(kind, "Node/IP: " + name + " is not a known host of the cluster."));
    }

    /**
     * Returns whether removing the node could cause a split brain. A node outside the ring cannot lose its votes in
     * steps, because it would not receive those steps.
     */
    private boolean couldSplit(NodelistEntry node) throws IOException {
        return !VoteChangePlanner.of(etcPve.conf(), node).canLoseAtOnce(node.votes())
                && !corosyncControl.members().contains(node.id());
    }

    private static String splitWarning(NodelistEntry node) {
        return "node '" + node.name() + "' has " + node.votes()
                + " votes and is offline. If it is only unreachable, it can form a second quorum"
                + " with nodes that miss its removal (split brain).";
    }

    private void evict(NodelistEntry node, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        boolean isRunning = corosyncControl.members().contains(node.id());
        // An interrupted command may have removed the votes from corosync.conf a moment ago, before the ring has
        // reloaded it.
        if (isRunning && (node.votes() > 0 || hasVotesInRing(node))) {
            requireQuorumWithout(node);
            // The node loses its votes first. The other nodes then do not miss them, and the node can never be quorate
            // with the corosync.conf that it keeps.
            operator.advise("removing the votes of node '" + node.name() + "'");
            new VoteChange(managedHost, change).set(node.name(), 0);
            if (node.votes() == 0 && hasVotesInRing(node)) {
                // A reload also resets votes that were set at run time.
                change.publish(_ -> {});
            }
            etcPve.awaitWritable();
        }
        // The master may have placed a service on the node while it lost its votes.
        requireNoHaDuties(node);
        operator.print("Killing node " + Integer.toUnsignedString(node.id()));
        if (isRunning) {
            corosyncControl.kill(node.id(), "removed by pvecm delnode; run 'pvecm leave' here");
            if (!managedHost
                    .time()
                    .waitUntil(
                            managedHost.ringSeconds(),
                            () -> !corosyncControl.members().contains(node.id()))) {
                throw new OperationException(
                        "node '" + node.name() + "' is still a member; switch it off, and run this command again");
            }
            etcPve.awaitWritable();
        } else if (operator.wantsClassic()) {
            operator.warn("Could not kill node (error = CS_ERR_NOT_EXIST)");
        }
    }

    private boolean hasVotesInRing(NodelistEntry node) throws OperationException {
        return corosyncControl.memberVotes().stream()
                .anyMatch(member -> member.nodeId() == node.id() && member.votes() > 0);
    }

    private void requireQuorumWithout(NodelistEntry node) throws IOException {
        EditableCorosyncConf conf = etcPve.conf();
        List<NodelistEntry> absent = corosyncControl.absent(conf);
        if (2 * absent.stream().mapToInt(NodelistEntry::votes).sum() >= conf.votes() - node.votes()) {
            throw new OperationException("without '" + node.name()
                    + "' the running nodes would have no quorum; first start or remove " + NodelistEntry.names(absent));
        }
    }

    /**
     * Archives the directory of a removed node, unless it contains guests. Their ids would become free although their
     * disks still exist.
     */
    private void archive(String name, OperatorConsole operator) throws IOException {
        Path directory = EtcPve.NODES.resolve(name);
        if (ParameterFormat.NODE.validate("node", name) != null || !files.isDirectory(directory)) {
            return;
        }
        files.deleteIfExists(QuorateNodes.entry(name));
        for (String file : List.of("pve-ssl.key", "pve-ssl.pem", "ssh_known_hosts")) {
            files.deleteIfExists(directory.resolve(file));
        }
        if (etcPve.guests(directory).isEmpty()) {
            Path archive = EtcPve.PRIVATE
                    .resolve("removed-nodes")
                    .resolve(name + '-' + managedHost.time().instant().getEpochSecond());
            etcPve.moveAll(directory, archive);
            operator.print("moved " + directory + " to " + archive);
        } else {
            operator.warn(
                    directory
                            + " was kept because it contains guests: move their files to another node's directory, then remove it");
        }
    }
}
