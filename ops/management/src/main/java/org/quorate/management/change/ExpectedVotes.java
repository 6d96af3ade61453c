package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.quorate.client.VoteInfo;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.Ring;

/** {@code pvecm expected} (docs/operating/differences.md 27). */
public final class ExpectedVotes {
    /** There while fewer votes are expected than the nodes have; holds the votes that were present. */
    private static final Path LOWERED = StandardPaths.PMXCFS_RUN.resolve("expected-votes-lowered");

    private static final int WRITABLE_SECONDS = 30;

    private final FileAccess files;
    private final EtcPve etcPve;
    private final Ring ring;

    public ExpectedVotes(Machine machine) {

        this.files = machine.files();
        this.etcPve = machine.etcPve();
        this.ring = machine.ring();
    }

    /**
     * What a number of expected votes would mean now.
     *
     * @param all the votes of corosync.conf and the device
     * @param danger the question to ask if it could split the cluster; else empty
     */
    public record Outlook(int present, int all, int quorum, List<ListedNode> absent, String danger) {}

    /** Refuses a number that would give no quorum. */
    public Outlook outlook(int expected) throws IOException {
        ClusterConf conf = etcPve.requireCluster();
        VoteInfo votes = ring.votes();
        int present = votes.totalVotes();
        // the engine never expects less than the members and the device have, whether that votes or not
        List<ListedNode> absent = ring.notCounted(conf);
        int all = conf.votes() + votes.deviceVotes();
        int quorum = Math.max(
                                expected,
                                all
                                        - absent.stream()
                                                .mapToInt(ListedNode::votes)
                                                .sum())
                        / 2
                + 1;
        if (expected < present) {
            throw new Refusal(
                    present
                            + " votes are present, so no fewer can be expected. A node that has just gone counts until the ring has noticed");
        }
        if (quorum > present) {
            throw new Refusal("quorum would need " + quorum + " votes, and only " + present + " are present"
                    + (votes.deviceVotes() > 0
                            ? "; the quorum device's votes stay expected until 'pvecm qdevice remove --others-are-off'"
                            : ""));
        }
        // A node that has missed the removal of the QDevice still gets its votes.
        boolean mayHaveDevice = files.exists(DeviceSetup.REMOVING);
        String danger = !absent.isEmpty() && (mayHaveDevice || canSplit(all, quorum, votes.flags()))
                ? ListedNode.names(absent)
                        + " can be quorate without this node. If they are only cut off, both sides will write, and one side's changes will be"
                        + " removed from /etc/pve when they meet. Among Quorate nodes this side loses against what a real quorum"
                        + " wrote, and 'quorate fs conflicts' restores its changes.\nAre they switched off?"
                : "";
        return new Outlook(present, all, quorum, absent, danger);
    }

    public void set(int expected, boolean othersAreOff, Operator operator) throws IOException {
        Outlook outlook = outlook(expected);
        if (!outlook.danger.isEmpty()
                && !othersAreOff
                && !operator.confirms(outlook.danger.replaceFirst("\\?$", " (yes/no)? "))) {
            throw new Refusal(
                    "refused, for it could split the cluster; when you have seen that they are off, give --others-are-off");
        }
        boolean isLowered = expected < outlook.all;
        if (isLowered) {
            files.write(LOWERED, Integer.toString(outlook.present));
        }
        ring.setExpectedVotes(expected);
        etcPve.awaitWritable(WRITABLE_SECONDS);
        operator.tell("Quorum needs " + outlook.quorum + " of " + expected + " votes now, and " + EtcPve.ROOT
                + " can be written.");
        if (isLowered) {
            operator.tell("Do not do the same on " + ListedNode.names(outlook.absent) + ". All " + outlook.all
                    + " votes are expected again when most of them are back.");
        }
    }

    /** Whether those outside of the smallest part that has the lowered quorum can be quorate by the rules of the file. */
    static boolean canSplit(int all, int loweredQuorum, Set<VoteInfo.Flag> options) {
        return 2 * (all - loweredQuorum) > all
                || !Collections.disjoint(
                        options,
                        Set.of(
                                VoteInfo.Flag.TWO_NODE,
                                VoteInfo.Flag.AUTO_TIE_BREAKER,
                                VoteInfo.Flag.LAST_MAN_STANDING,
                                VoteInfo.Flag.ALLOW_DOWNSCALE));
    }

    /** By itself the engine raises the number only to the votes present, which the nodes that are still away could outvote. */
    public void withdrawIfPossible(Operator operator) throws IOException {
        if (!files.exists(LOWERED) || !ring.isRunning()) {
            return;
        }
        VoteInfo votes = ring.votes();
        int all = etcPve.conf().votes() + votes.deviceVotes();
        boolean isAnyBack =
                votes.totalVotes() >= all || !files.text(LOWERED).equals(Integer.toString(votes.totalVotes()));
        if (isAnyBack && 2 * votes.totalVotes() > all) {
            if (votes.expectedVotes() < all) {
                ring.setExpectedVotes(all);
                operator.tell("most votes are back: all " + all + " are expected again");
            }
            files.deleteIfExists(LOWERED);
        }
    }
}
