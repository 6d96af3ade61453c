package org.quorate.management.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.client.VoteInfo;
import org.quorate.management.Operator;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.ClusterNotice;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.RingEngine;
import org.quorate.management.keys.Invitation;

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

    public static Optional<Probation> current() throws IOException {
        String[] words = FileTrees.text(FILE).strip().split(" ");
        return words.length == 4 && words[1].matches("[0-9]{1,9}")
                ? Optional.of(new Probation(words[0], Integer.parseInt(words[1]), words[2], words[3]))
                : Optional.empty();
    }

    static Optional<Probation> of(String node) throws IOException {
        return current().filter(probation -> probation.node.equals(node));
    }

    void begin() throws IOException {
        EtcPve.write(FILE, node + ' ' + votes + ' ' + user + ' ' + attempt + '\n');
    }

    /** On the node itself. */
    void promote(ConfChange change) throws IOException {
        ListedNode listed = EtcPve.conf().requiredNode(node);
        if (listed.votes() != votes) {
            // first the votes, then the expectation of them: the other way round a cluster of one loses its quorum for
            // a moment
            RingEngine.tell(cluster -> cluster.votes().set(listed.id(), votes));
            change.publish(conf -> conf.put(listed.withVotes(votes)));
        }
        Invitation.spend(user);
        Files.delete(FILE);
    }

    /**
     * On the node itself, after a restart in the middle of {@link #promote}: the others may expect its votes, and have no quorum without. Only
     * with all of them in the ring, for votes that they do not know of could make a second quorum.
     */
    void resume() throws IOException {
        ClusterConf conf = EtcPve.conf();
        if (EtcPve.isQuorate() || !isWithoutVotes(conf)) {
            return;
        }
        // The mount also reports no quorum while it has not heard from corosync yet, so the votes decide.
        VoteInfo now = RingEngine.ask(cluster -> cluster.votes().local());
        if (now.totalVotes() < now.quorum() && RingEngine.notCounted(conf).isEmpty()) {
            RingEngine.tell(cluster -> cluster.votes().set(cluster.localNode(), votes));
        }
    }

    /** Takes the node out of the list, unless it has got its votes. */
    public void cancel(ConfChange change, Operator operator) throws IOException {
        if (isWithoutVotes(EtcPve.conf())) {
            ClusterNotice.log("the join of node " + node + " is taken back", operator);
            change.publish(conf -> conf.remove(node));
        }
        Files.deleteIfExists(FILE);
    }

    boolean isWithoutVotes(ClusterConf conf) {
        return conf.node(node).filter(listed -> listed.votes() == 0).isPresent();
    }

    public boolean isInRing() throws IOException {
        List<Integer> members = RingEngine.members();
        return EtcPve.conf()
                .node(node)
                .filter(listed -> members.contains(listed.id()))
                .isPresent();
    }
}
