package org.quorate.management.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.client.VoteInfo;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.VoteChange;
import org.quorate.management.keys.JoinToken;

/**
 * A joining node, which is listed without a vote until it has become a member. Only one node can join at a time: a
 * second one would raise {@code config_version}, and corosync on the first would exit when it meets the ring.
 *
 * @param votes the votes that the node will get
 * @param user the user who admitted the node
 * @param attempt distinguishes two attempts of the same node
 */
public record PendingJoin(String node, int votes, String user, String attempt) {
    public static final Path FILE = EtcPve.PRIVATE.resolve("joining");

    public static Optional<PendingJoin> current(ManagedHost managedHost) throws IOException {
        String[] words = managedHost.files().text(FILE).strip().split(" ");
        return words.length == 4 && words[1].matches("[0-9]{1,9}")
                ? Optional.of(new PendingJoin(words[0], Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }

    static Optional<PendingJoin> of(ManagedHost managedHost, String node) throws IOException {
        return current(managedHost).filter(pendingJoin -> pendingJoin.node.equals(node));
    }

    void begin(ManagedHost managedHost) throws IOException {
        managedHost.etcPve().write(FILE, node + ' ' + votes + ' ' + user + ' ' + attempt + '\n');
    }

    /** Gives the node its votes and ends the pending join. It runs on the joining node. */
    void promote(ManagedHost managedHost, CorosyncConfTransaction change) throws IOException {
        new VoteChange(managedHost, change).set(node, votes);
        JoinToken.spend(managedHost, user);
        managedHost.files().delete(FILE);
    }

    /**
     * Restores quorum after a restart in the middle of {@link #promote}, on the joining node. The other nodes may
     * already expect its votes, and have no quorum without them. The votes are set only if all nodes are in the ring,
     * because votes that some nodes do not know about could create a second quorum.
     */
    void resume(ManagedHost managedHost) throws IOException {
        EditableCorosyncConf conf = managedHost.etcPve().conf();
        if (managedHost.etcPve().isQuorate()
                || conf.node(node).filter(listed -> listed.votes() < votes).isEmpty()) {
            return;
        }
        // The mount also reports no quorum before pmxcfs has connected to corosync, so the votes decide.
        VoteInfo now = managedHost.ring().votes();
        if (now.totalVotes() < now.quorum()
                && managedHost.ring().notCounted(conf).isEmpty()) {
            managedHost.ring().setVotes(now.nodeId(), votes);
        }
    }

    /** Removes the node from the node list, unless it has already received its votes. */
    public void cancel(ManagedHost managedHost, CorosyncConfTransaction change, OperatorConsole operator)
            throws IOException {
        if (isWithoutVotes(managedHost.etcPve().conf())) {
            managedHost.logToCluster("the join of node " + node + " is rolled back", operator);
            change.publish(conf -> conf.remove(node));
        }
        managedHost.files().deleteIfExists(FILE);
    }

    boolean isWithoutVotes(EditableCorosyncConf conf) {
        return conf.node(node).filter(listed -> listed.votes() == 0).isPresent();
    }

    public boolean isInRing(ManagedHost managedHost) throws IOException {
        List<Integer> members = managedHost.ring().members();
        return managedHost
                .etcPve()
                .conf()
                .node(node)
                .filter(listed -> members.contains(listed.id()))
                .isPresent();
    }
}
