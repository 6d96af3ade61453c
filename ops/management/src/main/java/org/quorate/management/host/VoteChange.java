package org.quorate.management.host;

import java.io.IOException;
import java.time.Duration;
import org.quorate.client.VoteInfo;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.conf.VoteChangePlanner;
import org.quorate.management.spi.CorosyncControl;

/**
 * Changes the votes of a running node, with one version of corosync.conf for each of the {@link VoteChangePlanner}.
 *
 * <p>{@link CorosyncControl#setVotes} does not make the other nodes expect the new votes, so after a partition the node would count them against the old
 * quorum. It is therefore used only for a node that is in every majority.
 */
public final class VoteChange {
    /**
     * How long to wait for the votes to be recounted. The messages of votequorum follow a reload within one rotation of
     * the token.
     */
    private static final Duration RECOUNT = Duration.ofSeconds(1);

    private final ManagedHost managedHost;
    private final CorosyncControl corosyncControl;
    private final CorosyncConfTransaction change;

    public VoteChange(ManagedHost managedHost, CorosyncConfTransaction change) {
        this.managedHost = managedHost;
        this.corosyncControl = managedHost.ring();
        this.change = change;
    }

    /**
     * Sets the votes of a node, and returns once the ring runs with them. The same call continues an interrupted
     * change.
     */
    public void set(String name, int wanted) throws IOException {
        EditableCorosyncConf conf = managedHost.etcPve().conf();
        if (corosyncControl.version() < conf.version()) {
            // An interrupted command may have written a step a moment ago. The ring must not skip it.
            conf = change.publish(_ -> {});
        }
        while (conf.requiredNode(name).votes() != wanted) {
            conf = step(conf, conf.requiredNode(name), wanted);
            managedHost.etcPve().awaitWritable();
        }
    }

    private EditableCorosyncConf step(EditableCorosyncConf conf, NodelistEntry node, int wanted) throws IOException {
        VoteChangePlanner steps = VoteChangePlanner.of(conf, node);
        int next = steps.next(node.votes(), wanted, presentVotes(corosyncControl, conf));
        boolean interruptsQuorum = false;
        if (next > node.votes() && steps.isInEveryMajority(node.votes())) {
            corosyncControl.setVotes(node.id(), next);
        } else if (next > node.votes() && conf.votes() == 1) {
            giveSecondVote(
                    node,
                    conf.nodes().stream()
                            .filter(other -> other.votes() > 0)
                            .findFirst()
                            .orElseThrow());
        } else if (next > node.votes()) {
            requireRoomForAVote(corosyncControl, conf);
            interruptsQuorum = hasBareMajority(corosyncControl, conf);
        }
        EditableCorosyncConf published = change.publish(edited -> edited.put(node.withVotes(next)));
        if (interruptsQuorum) {
            managedHost.time().pause(RECOUNT);
        }
        if (wanted < next
                && next < node.votes()
                && corosyncControl.notCounted(conf).contains(node)) {
            // The node may have missed this step, and is safe only one step behind. If quorum allows it, the file
            // shows the votes that the node may still have.
            if (2 * presentVotes(corosyncControl, conf) > conf.votes()) {
                change.publish(edited -> edited.put(node));
            }
            throw new OperationException("node '" + node.name()
                    + "' has gone offline; run this command again when the node is back online or switched off");
        }
        return published;
    }

    /**
     * Raises the only voting node to two votes until the reload, because it would otherwise lose quorum during the
     * reload. The new node cannot be quorate by itself.
     */
    private void giveSecondVote(NodelistEntry node, NodelistEntry voter) throws IOException {
        if (corosyncControl.votes().flags().contains(VoteInfo.Flag.TWO_NODE)) {
            return;
        }
        corosyncControl.setVotes(voter.id(), 2);
        if (!managedHost
                .time()
                .waitUntil(
                        managedHost.ringSeconds(), () -> corosyncControl.votes().quorum() > 1)) {
            throw new OperationException("node '" + voter.name() + "' has gone offline");
        }
        corosyncControl.setVotes(node.id(), 1);
    }

    /** Throws if one more vote would interrupt quorum, and {@code wait_for_all} would keep it from returning. */
    public static void requireRoomForAVote(CorosyncControl corosyncControl, EditableCorosyncConf conf)
            throws OperationException {
        if (hasBareMajority(corosyncControl, conf)
                && corosyncControl.votes().flags().contains(VoteInfo.Flag.WAIT_FOR_ALL)) {
            throw new OperationException(
                    "with wait_for_all, a new vote would cost the running nodes their quorum; first start or remove "
                            + NodelistEntry.names(corosyncControl.notCounted(conf)));
        }
    }

    /** Returns whether nodes are missing, and the others have no majority once one more vote is expected. */
    private static boolean hasBareMajority(CorosyncControl corosyncControl, EditableCorosyncConf conf)
            throws OperationException {
        int present = presentVotes(corosyncControl, conf);
        return present < conf.votes() && 2 * present <= conf.votes() + 1;
    }

    private static int presentVotes(CorosyncControl corosyncControl, EditableCorosyncConf conf)
            throws OperationException {
        return conf.votes()
                - corosyncControl.notCounted(conf).stream()
                        .mapToInt(NodelistEntry::votes)
                        .sum();
    }
}
