package org.quorate.management.change;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.client.VoteInfo;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaAbsentNodes;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.CorosyncControl;
import org.quorate.management.spi.FileAccess;

/** Implements {@code pvecm expected} (docs/reference/differences.md 27). */
public final class ExpectedVotesOverride {
    /**
     * A marker file that exists while fewer votes are expected than are configured. It holds the number of votes that
     * were present at the time.
     */
    private static final Path LOWERED = StandardPaths.PMXCFS_RUN.resolve("expected-votes-lowered");

    /** A marker file with the version of corosync.conf whose reload is about to cost this partition its quorum. */
    private static final Path PENDING = StandardPaths.PMXCFS_RUN.resolve("expected-votes-pending");

    /** A reload takes the quorum within one rotation of the token. */
    private static final int RECOUNT_SECONDS = 20;

    private final ManagedHost managedHost;
    private final FileAccess files;
    private final EtcPve etcPve;
    private final CorosyncControl corosyncControl;

    public ExpectedVotesOverride(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
        this.etcPve = managedHost.etcPve();
        this.corosyncControl = managedHost.ring();
    }

    /**
     * The effect that a number of expected votes would have now.
     *
     * @param all the votes of all nodes in corosync.conf plus those of the QDevice
     * @param danger the question to ask if the change could cause a split brain; otherwise empty
     */
    public record Preview(int present, int all, int quorum, List<NodelistEntry> absent, String danger) {}

    /** Predicts the effect of a number of expected votes. Rejects a number that would not give quorum. */
    public Preview outlook(int expected) throws IOException {
        EditableCorosyncConf conf = etcPve.requireCluster();
        VoteInfo votes = corosyncControl.votes();
        int present = votes.totalVotes();
        // corosync never expects fewer votes than the members and the QDevice have, whether or not the QDevice casts
        // its votes.
        List<NodelistEntry> absent = corosyncControl.notCounted(conf);
        int all = conf.votes() + votes.deviceVotes();
        int quorum = Math.max(
                                expected,
                                all
                                        - absent.stream()
                                                .mapToInt(NodelistEntry::votes)
                                                .sum())
                        / 2
                + 1;
        if (expected < present) {
            throw new OperationException(
                    present + " votes are present, and the expected votes cannot be lower than that."
                            + " A node that has just failed still counts until it is evicted");
        }
        if (quorum > present) {
            throw new OperationException("quorum would need " + quorum + " votes, and only " + present + " are present"
                    + (votes.deviceVotes() > 0
                            ? "; the QDevice's votes stay expected until you run 'pvecm qdevice remove --others-are-off'"
                            : ""));
        }
        // A node that has missed the removal of the QDevice still gets its votes.
        boolean mayHaveDevice = files.exists(QdeviceSetup.REMOVING);
        String danger = !absent.isEmpty() && (mayHaveDevice || canSplit(all, quorum, votes.flags()))
                ? NodelistEntry.names(absent)
                        + " can be quorate without this node. If they are only unreachable, this causes a split brain:"
                        + " both sides accept writes, and one side's changes are removed from /etc/pve when they reconnect."
                        + " Between Quorate nodes, the side with a real quorum wins,"
                        + " and 'quorate fs conflicts' can restore this side's changes."
                        + (new HaAbsentNodes(managedHost).needsConfirmations()
                                ? " Their HA services are started here, and would then run twice."
                                : "")
                        + "\nAre they switched off?"
                : "";
        return new Preview(present, all, quorum, absent, danger);
    }

    public void set(int expected, boolean othersAreOff, OperatorConsole operator) throws IOException {
        Preview preview = outlook(expected);
        if (expected >= preview.all || 2 * preview.present > preview.all) {
            // Lowered votes end a wait for newer files only in a partition that has no majority of all votes.
            etcPve.requireCurrentFiles();
        }
        if (!preview.danger.isEmpty()
                && !othersAreOff
                && !operator.confirms(preview.danger.replaceFirst("\\?$", " (yes/no)? "))) {
            throw new OperationException("refused because it could cause a split brain;"
                    + " if you have verified that the other nodes are off, pass --others-are-off");
        }
        boolean confirmsOff = othersAreOff || !preview.danger.isEmpty();
        if (confirmsOff) {
            new HaAbsentNodes(managedHost).requireSilentGuards(preview.absent);
        }
        apply(expected, preview, operator);
        if (confirmsOff) {
            new HaAbsentNodes(managedHost).confirmOff(preview.absent, operator);
        } else {
            haWarning().ifPresent(operator::warn);
        }
    }

    /** Returns what the operator must do for the HA services if this partition has quorum only by lowered votes. */
    public Optional<String> haWarning() throws IOException {
        HaAbsentNodes ha = new HaAbsentNodes(managedHost);
        if (!ha.needsConfirmations()) {
            return Optional.empty();
        }
        EditableCorosyncConf conf = etcPve.conf();
        VoteInfo votes = corosyncControl.votes();
        List<NodelistEntry> absent = corosyncControl.notCounted(conf);
        return absent.isEmpty() || 2 * votes.totalVotes() > conf.votes() + votes.deviceVotes()
                ? Optional.empty()
                : Optional.of(HaAbsentNodes.warning(absent));
    }

    /** Notes that {@link #lowerAfterReload} must follow the next version of corosync.conf, even if this process is killed. */
    void prepareForReload() throws IOException {
        files.replace(PENDING, Long.toString(etcPve.conf().version() + 1), "rw-------");
    }

    public boolean isPending() throws IOException {
        return files.exists(PENDING);
    }

    /** Finishes for an interrupted command, because HA services cannot wait until the operator repeats it. */
    public void finishPending(OperatorConsole operator) throws IOException {
        EditableCorosyncConf conf = etcPve.conf();
        if (corosyncControl.version() < conf.version()) {
            return;
        }
        HaAbsentNodes ha = new HaAbsentNodes(managedHost);
        List<NodelistEntry> absent = corosyncControl.absent(conf);
        if (files.text(PENDING).equals(Long.toString(conf.version()))
                && !absent.isEmpty()
                && ha.needsConfirmations()
                && ha.unconfirmed(absent).isEmpty()) {
            lowerAfterReload(
                    conf.votes()
                            - absent.stream().mapToInt(NodelistEntry::votes).sum(),
                    operator);
        }
        files.deleteIfExists(PENDING);
    }

    /** Lowers the votes after a new corosync.conf has reset them. The operator has declared the absent nodes to be off. */
    void lowerAfterReload(int expected, OperatorConsole operator) throws IOException {
        boolean _ = managedHost.time().waitUntil(RECOUNT_SECONDS, () -> !corosyncControl.isQuorate());
        apply(expected, outlook(expected), operator);
        files.deleteIfExists(PENDING);
    }

    private void apply(int expected, Preview preview, OperatorConsole operator) throws IOException {
        boolean isLowered = expected < preview.all;
        if (isLowered) {
            files.write(LOWERED, Integer.toString(preview.present));
        }
        corosyncControl.setExpectedVotes(expected);
        etcPve.awaitWritable();
        operator.print("Quorum needs " + preview.quorum + " of " + expected + " votes now, and " + EtcPve.ROOT
                + " is writable.");
        if (isLowered) {
            operator.print("Do not do the same on " + NodelistEntry.names(preview.absent) + ". All " + preview.all
                    + " votes will be expected again when a majority of them is back.");
        }
    }

    /**
     * Returns whether the nodes outside the smallest partition with the lowered quorum can be quorate under the rules
     * of corosync.conf.
     */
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

    /**
     * Restores the expected votes once a majority is back. By itself, corosync raises them only to the votes present,
     * and the nodes that are still unreachable could then form a second quorum.
     */
    public void withdrawIfPossible(OperatorConsole operator) throws IOException {
        if (!files.exists(LOWERED) || !corosyncControl.isRunning()) {
            return;
        }
        VoteInfo votes = corosyncControl.votes();
        int all = etcPve.conf().votes() + votes.deviceVotes();
        boolean isAnyBack =
                votes.totalVotes() >= all || !files.text(LOWERED).equals(Integer.toString(votes.totalVotes()));
        if (isAnyBack && 2 * votes.totalVotes() > all) {
            if (votes.expectedVotes() < all) {
                corosyncControl.setExpectedVotes(all);
                operator.print("a majority of the votes is back: the expected votes are " + all + " again");
            }
            files.deleteIfExists(LOWERED);
        }
    }
}
