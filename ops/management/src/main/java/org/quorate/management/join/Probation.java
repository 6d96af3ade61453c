package org.quorate.management.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.client.VoteInfo;
import org.quorate.management.Operator;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.Invitation;

/**
 * A joining node, which is listed without a vote until it has become a member. Only one node can join at a time: a
 * second one would raise {@code config_version}, and corosync on the first would exit when it meets the ring.
 *
 * @param votes the votes that the node will get
 * @param user the user who admitted the node
 * @param attempt distinguishes two attempts of the same node
 */
public record Probation(String node, int votes, String user, String attempt) {
    public static final Path FILE = EtcPve.PRIVATE.resolve("joining");

    public static Optional<Probation> current(Machine machine) throws IOException {
        String[] words = machine.files().text(FILE).strip().split(" ");
        return words.length == 4 && words[1].matches("[0-9]{1,9}")
                ? Optional.of(new Probation(words[0], Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }

    static Optional<Probation> of(Machine machine, String node) throws IOException {
        return current(machine).filter(probation -> probation.node.equals(node));
    }

    void begin(Machine machine) throws IOException {
        machine.etcPve().write(FILE, node + ' ' + votes + ' ' + user + ' ' + attempt + '\n');
    }

    /** Gives the node its votes and ends the pending join. It runs on the joining node. */
    void promote(Machine machine, ConfChange change) throws IOException {
        new VoteChange(machine, change).set(node, votes);
        Invitation.spend(machine, user);
        machine.files().delete(FILE);
    }

    /**
     * Restores quorum after a restart in the middle of {@link #promote}, on the joining node. The other nodes may
     * already expect its votes, and have no quorum without them. The votes are set only if all nodes are in the ring,
     * because votes that some nodes do not know about could create a second quorum.
     */
    void resume(Machine machine) throws IOException {
        ClusterConf conf = machine.etcPve().conf();
        if (machine.etcPve().isQuorate()
                || conf.node(node).filter(listed -> listed.votes() < votes).isEmpty()) {
            return;
        }
        // The mount also reports no quorum before pmxcfs has connected to corosync, so the votes decide.
        VoteInfo now = machine.ring().votes();
        if (now.totalVotes() < now.quorum() && machine.ring().notCounted(conf).isEmpty()) {
            machine.ring().setVotes(now.nodeId(), votes);
        }
    }

    /** Removes the node from the node list, unless it has already received its votes. */
    public void cancel(Machine machine, ConfChange change, Operator operator) throws IOException {
        if (isWithoutVotes(machine.etcPve().conf())) {
            machine.logToCluster("the join of node " + node + " is rolled back", operator);
            change.publish(conf -> conf.remove(node));
        }
        machine.files().deleteIfExists(FILE);
    }

    boolean isWithoutVotes(ClusterConf conf) {
        return conf.node(node).filter(listed -> listed.votes() == 0).isPresent();
    }

    public boolean isInRing(Machine machine) throws IOException {
        List<Integer> members = machine.ring().members();
        return machine.etcPve()
                .conf()
                .node(node)
                .filter(listed -> members.contains(listed.id()))
                .isPresent();
    }
}
