package org.quorate.management.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.client.VoteInfo;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Invitation;
import org.quorate.management.spi.Ring;

/**
 * A node that is listed without a vote until it is a member. There is one at a time: a second would raise {@code config_version}, and the engine
 * of the first would end when it meets the ring.
 *
 * @param votes that it is to get
 * @param user who has let it in
 * @param attempt tells two tries of one node apart
 */
public record Probation(String node, int votes, String user, String attempt) {
    public static final Path FILE = EtcPve.PRIVATE.resolve("joining");

    private static final int VOTES_SECONDS = 20;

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

    /** On the node itself. */
    void promote(Machine machine, ConfChange change) throws IOException {
        ListedNode listed = machine.etcPve().conf().requiredNode(node);
        if (listed.votes() != votes) {
            raiseQuorumAboveOwnVotes(machine);
            // first the votes, then the expectation of them: the other way round a cluster of one loses its quorum for
            // a moment
            machine.ring().setVotes(listed.id(), votes);
            change.publish(conf -> conf.put(listed.withVotes(votes)));
        }
        Invitation.spend(machine, user);
        machine.files().delete(FILE);
    }

    /**
     * In a cluster of one, this node would have the quorum alone with its votes. A partition while it takes them would leave both nodes
     * quorate, because neither would have counted the votes of both. So the member gets more votes first, until the next reload.
     */
    private void raiseQuorumAboveOwnVotes(Machine machine) throws IOException {
        Ring ring = machine.ring();
        List<ListedNode> voters = machine.etcPve().conf().nodes().stream()
                .filter(other -> other.votes() > 0)
                .toList();
        if (voters.size() == 1 && ring.votes().quorum() <= votes) {
            ring.setVotes(voters.getFirst().id(), 2 * votes);
            if (!machine.time().upTo(VOTES_SECONDS, () -> ring.votes().quorum() > votes)) {
                throw new Refusal("node '" + voters.getFirst().name() + "' has left the ring");
            }
        }
    }

    /**
     * On the node itself, after a restart in the middle of {@link #promote}: the others may expect its votes, and have no quorum without. Only
     * with all of them in the ring, for votes that they do not know of could make a second quorum.
     */
    void resume(Machine machine) throws IOException {
        ClusterConf conf = machine.etcPve().conf();
        if (machine.etcPve().isQuorate() || !isWithoutVotes(conf)) {
            return;
        }
        // The mount also reports no quorum while it has not heard from corosync yet, so the votes decide.
        VoteInfo now = machine.ring().votes();
        if (now.totalVotes() < now.quorum() && machine.ring().notCounted(conf).isEmpty()) {
            machine.ring().setVotes(now.nodeId(), votes);
        }
    }

    /** Takes the node out of the list, unless it has got its votes. */
    public void cancel(Machine machine, ConfChange change, Operator operator) throws IOException {
        if (isWithoutVotes(machine.etcPve().conf())) {
            machine.logToCluster("the join of node " + node + " is taken back", operator);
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
