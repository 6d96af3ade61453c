package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.conf.NodeAddition;
import org.quorate.management.conf.VoteSteps;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.VoteChange;
import org.quorate.management.join.Probation;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Ring;

/**
 * Implements {@code pvecm delnode} (spec 70 §1.7; docs/operating/differences.md 26). The node's entry is removed last,
 * so an interrupted command can be run again.
 */
public final class Removal {
    private static final int RING_SECONDS = 60;

    private final Machine machine;
    private final FileAccess files;
    private final EtcPve etcPve;
    private final Ring ring;

    public Removal(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
        this.etcPve = machine.etcPve();
        this.ring = machine.ring();
    }

    /**
     * Removes a node from the cluster.
     *
     * @param name the name of the node, or one of its addresses
     */
    public void run(String name, Operator operator) throws IOException {
        if (name.equals(machine.name()) || find(name).name().equals(machine.name())) {
            throw new Refusal("Cannot delete myself from cluster!");
        }
        if (etcPve.conf().hasQuorumDevice() && !operator.wantsClassic()) {
            throw new Refusal(
                    "the cluster has a QDevice, which depends on the number of nodes; first run 'pvecm qdevice remove'");
        }
        if (ring.lacksQuorum()) {
            operator.advise("If the missing nodes are switched off, run 'pvecm expected "
                    + Math.max(1, ring.votes().totalVotes())
                    + "', then this command again.");
        }
        // The question comes before the locks, which would expire while it waits.
        boolean isDeclaredOff = operator.wantsClassic()
                || (couldSplit(find(name))
                        && operator.confirms(splitWarning(find(name)) + "\nIs it switched off (yes/no)? "));
        try (FileAccess.Lock _ = MachineLock.take(machine, operator);
                ConfChange change = ConfChange.begin(machine, operator)) {
            ListedNode node = find(name);
            if (!isDeclaredOff && couldSplit(node)) {
                throw new Refusal(
                        splitWarning(node) + "\nStart it first. If it is switched off, answer 'yes' to 'pvecm delnode "
                                + node.name() + "'.");
            }
            machine.logToCluster("deleting node " + node.name() + " from cluster", operator);
            evict(node, change, operator);
            if (!operator.wantsClassic()) {
                new SshKeys(machine).forget(node, operator);
                new Certificates(machine).replaceTicketKey(operator);
                archive(node.name(), operator);
            }
            if (Probation.current(machine)
                    .filter(probation -> probation.node().equals(node.name()))
                    .isPresent()) {
                files.delete(Probation.FILE);
            }
            NodeAddition.frailty(change.publish(conf -> conf.remove(node.name())))
                    .ifPresent(frailty -> operator.advise("note: " + frailty));
        }
    }

    private ListedNode find(String name) throws IOException {
        ClusterConf conf = etcPve.conf();
        Refusal.Kind kind = etcPve.isInCluster() ? Refusal.Kind.FAILED : Refusal.Kind.NO_CLUSTER;
        return conf.node(name)
                .or(() -> conf.nodes().stream()
                        .filter(node -> node.addresses().containsValue(name))
                        .findFirst())
                .orElseThrow(() -> new Refusal(kind, "Node/IP: " + name + " is not a known host of the cluster."));
    }

    /**
     * Returns whether removing the node could cause a split brain. A node outside the ring cannot lose its votes in
     * steps, because it would not receive those steps.
     */
    private boolean couldSplit(ListedNode node) throws IOException {
        return !VoteSteps.of(etcPve.conf(), node).canLoseAtOnce(node.votes())
                && !ring.members().contains(node.id());
    }

    private static String splitWarning(ListedNode node) {
        return "node '" + node.name() + "' has " + node.votes()
                + " votes and is offline. If it is only unreachable, it can form a second quorum"
                + " with nodes that miss its removal (split brain).";
    }

    private void evict(ListedNode node, ConfChange change, Operator operator) throws IOException {
        boolean isRunning = ring.members().contains(node.id());
        // An interrupted command may have removed the votes from corosync.conf a moment ago, before the ring has
        // reloaded it.
        if (isRunning && (node.votes() > 0 || hasVotesInRing(node))) {
            requireQuorumWithout(node);
            // The node loses its votes first. The other nodes then do not miss them, and the node can never be quorate
            // with the corosync.conf that it keeps.
            operator.advise("removing the votes of node '" + node.name() + "'");
            new VoteChange(machine, change).set(node.name(), 0);
            if (node.votes() == 0 && hasVotesInRing(node)) {
                // A reload also resets votes that were set at run time.
                change.publish(_ -> {});
            }
            etcPve.awaitWritable(RING_SECONDS);
        }
        operator.tell("Killing node " + Integer.toUnsignedString(node.id()));
        if (isRunning) {
            ring.kill(node.id(), "removed by pvecm delnode; run 'pvecm leave' here");
            if (!machine.time().upTo(RING_SECONDS, () -> !ring.members().contains(node.id()))) {
                throw new Refusal(
                        "node '" + node.name() + "' is still a member; switch it off, and run this command again");
            }
            etcPve.awaitWritable(RING_SECONDS);
        } else if (operator.wantsClassic()) {
            operator.warn("Could not kill node (error = CS_ERR_NOT_EXIST)");
        }
    }

    private boolean hasVotesInRing(ListedNode node) throws Refusal {
        return ring.memberVotes().stream().anyMatch(member -> member.nodeId() == node.id() && member.votes() > 0);
    }

    private void requireQuorumWithout(ListedNode node) throws IOException {
        ClusterConf conf = etcPve.conf();
        List<ListedNode> absent = ring.absent(conf);
        if (2 * absent.stream().mapToInt(ListedNode::votes).sum() >= conf.votes() - node.votes()) {
            throw new Refusal("without '" + node.name()
                    + "' the running nodes would have no quorum; first start or remove " + ListedNode.names(absent));
        }
    }

    /**
     * Archives the directory of a removed node, unless it contains guests. Their ids would become free although their
     * disks still exist.
     */
    private void archive(String name, Operator operator) throws IOException {
        Path directory = EtcPve.NODES.resolve(name);
        if (ValueFormat.NODE.objection("node", name) != null || !files.isDirectory(directory)) {
            return;
        }
        for (String file : List.of("pve-ssl.key", "pve-ssl.pem", "ssh_known_hosts")) {
            files.deleteIfExists(directory.resolve(file));
        }
        if (etcPve.guests(directory).isEmpty()) {
            Path archive = EtcPve.PRIVATE
                    .resolve("removed-nodes")
                    .resolve(name + '-' + machine.time().instant().getEpochSecond());
            etcPve.moveAll(directory, archive);
            operator.tell("moved " + directory + " to " + archive);
        } else {
            operator.warn(
                    directory
                            + " was kept because it contains guests: move their files to another node's directory, then remove it");
        }
    }
}
