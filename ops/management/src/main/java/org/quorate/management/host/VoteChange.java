package org.quorate.management.host;

import java.io.IOException;
import java.time.Duration;
import org.quorate.client.VoteInfo;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.conf.VoteSteps;
import org.quorate.management.spi.Ring;

/**
 * Changes the votes of a running node, with one version of corosync.conf for each of the {@link VoteSteps}.
 *
 * <p>{@link Ring#setVotes} does not make the other nodes expect the new votes, so after a partition the node would count them against the old
 * quorum. It is therefore used only for a node that is in every majority.
 */
public final class VoteChange {
    private static final int RING_SECONDS = 60;

    /**
     * How long to wait for the votes to be recounted. The messages of votequorum follow a reload within one rotation of
     * the token.
     */
    private static final Duration RECOUNT = Duration.ofSeconds(1);

    private final Machine machine;
    private final Ring ring;
    private final ConfChange change;

    public VoteChange(Machine machine, ConfChange change) {
        this.machine = machine;
        this.ring = machine.ring();
        this.change = change;
    }

    /**
     * Sets the votes of a node, and returns once the ring runs with them. The same call continues an interrupted
     * change.
     */
    public void set(String name, int wanted) throws IOException {
        ClusterConf conf = machine.etcPve().conf();
        if (ring.version() < conf.version()) {
            // An interrupted command may have written a step a moment ago. The ring must not skip it.
            conf = change.publish(_ -> {});
        }
        while (conf.requiredNode(name).votes() != wanted) {
            conf = step(conf, conf.requiredNode(name), wanted);
            machine.etcPve().awaitWritable(RING_SECONDS);
        }
    }

    private ClusterConf step(ClusterConf conf, ListedNode node, int wanted) throws IOException {
        VoteSteps steps = VoteSteps.of(conf, node);
        int next = steps.next(node.votes(), wanted, presentVotes(ring, conf));
        boolean interruptsQuorum = false;
        if (next > node.votes() && steps.isInEveryMajority(node.votes())) {
            ring.setVotes(node.id(), next);
        } else if (next > node.votes() && conf.votes() == 1) {
            giveSecondVote(
                    node,
                    conf.nodes().stream()
                            .filter(other -> other.votes() > 0)
                            .findFirst()
                            .orElseThrow());
        } else if (next > node.votes()) {
            requireRoomForAVote(ring, conf);
            interruptsQuorum = hasBareMajority(ring, conf);
        }
        ClusterConf published = change.publish(edited -> edited.put(node.withVotes(next)));
        if (interruptsQuorum) {
            machine.time().pause(RECOUNT);
        }
        if (wanted < next && next < node.votes() && ring.notCounted(conf).contains(node)) {
            // The node may have missed this step, and is safe only one step behind. If quorum allows it, the file
            // shows the votes that the node may still have.
            if (2 * presentVotes(ring, conf) > conf.votes()) {
                change.publish(edited -> edited.put(node));
            }
            throw new Refusal("node '" + node.name()
                    + "' has gone offline; run this command again when the node is back online or switched off");
        }
        return published;
    }

    /**
     * Raises the only voting node to two votes until the reload, because it would otherwise lose quorum during the
     * reload. The new node cannot be quorate by itself.
     */
    private void giveSecondVote(ListedNode node, ListedNode voter) throws IOException {
        if (ring.votes().flags().contains(VoteInfo.Flag.TWO_NODE)) {
            return;
        }
        ring.setVotes(voter.id(), 2);
        if (!machine.time().upTo(RING_SECONDS, () -> ring.votes().quorum() > 1)) {
            throw new Refusal("node '" + voter.name() + "' has gone offline");
        }
        ring.setVotes(node.id(), 1);
    }

    /** Throws if one more vote would interrupt quorum, and {@code wait_for_all} would keep it from returning. */
    public static void requireRoomForAVote(Ring ring, ClusterConf conf) throws Refusal {
        if (hasBareMajority(ring, conf) && ring.votes().flags().contains(VoteInfo.Flag.WAIT_FOR_ALL)) {
            throw new Refusal(
                    "with wait_for_all, a new vote would cost the running nodes their quorum; first start or remove "
                            + ListedNode.names(ring.notCounted(conf)));
        }
    }

    /** Returns whether nodes are missing, and the others have no majority once one more vote is expected. */
    private static boolean hasBareMajority(Ring ring, ClusterConf conf) throws Refusal {
        int present = presentVotes(ring, conf);
        return present < conf.votes() && 2 * present <= conf.votes() + 1;
    }

    private static int presentVotes(Ring ring, ClusterConf conf) throws Refusal {
        return conf.votes()
                - ring.notCounted(conf).stream().mapToInt(ListedNode::votes).sum();
    }
}
