package org.quorate.management.api;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.change.DeviceShare;
import org.quorate.management.change.ExpectedVotes;
import org.quorate.management.host.ConfChange;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.TreeLock;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Probation;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.FileAccess;

/**
 * Does the background work of a node, such as recovering from interrupted commands. One thread calls it every few
 * seconds. It never waits for a running command.
 */
public final class Upkeep {
    /**
     * How long a joining node may stay outside the ring before its join is rolled back. This is twice the time that the
     * node waits for quorum.
     */
    private static final Duration PROBATION = Duration.ofMinutes(2);

    /**
     * The age at which a temporary file is deleted. No write takes this long, even if the clocks of the nodes differ.
     */
    private static final Duration TEMPORARY_LIFE = Duration.ofHours(1);

    /** A piece of background work that is retried on every run. */
    @FunctionalInterface
    private interface Chore {
        void run() throws IOException;
    }

    private final Machine machine;
    private final EtcPve etcPve;
    private final Operator log;
    private final Map<String, String> complaints = new HashMap<>();
    private @Nullable Probation watched;
    private long watchedSinceNanos;
    private long sweptAtNanos;

    public Upkeep(Machine machine, Operator log) {
        this.machine = machine;
        this.etcPve = machine.etcPve();
        this.log = log;
        sweptAtNanos = machine.time().nanoTime();
    }

    public void run() {
        attempt(
                "recovering from an interrupted join",
                () -> ifFree(JoinJournal.isPending(machine), () -> JoinJournal.recover(machine, log)));
        attempt("checking the mount of " + EtcPve.ROOT, () -> {
            if (etcPve.isMounted()) {
                runOnMount();
            }
        });
    }

    private void runOnMount() {
        // Until a join is finished, only the copy holds the ssh keys that root had before.
        attempt(
                "copying ssh keys",
                () -> ifFree(
                        !JoinJournal.isPending(machine) && new SshKeys(machine).wantedCopy() != null,
                        new SshKeys(machine)::keepCopy));
        attempt(
                "generating certificates",
                () -> ifFree(lacksCertificate(), () -> new Certificates(machine).update(false, log)));
        attempt(
                "releasing leftover cluster locks",
                () -> ifFree(
                        !TreeLock.noted(machine).isEmpty() && etcPve.isQuorate(),
                        () -> TreeLock.giveBackAll(machine, log)));
        attempt(
                "setting up the QDevice",
                () -> ifFree(new DeviceShare(machine).isBehind(), () -> new DeviceShare(machine).follow(log)));
        attempt("restoring the expected votes", () -> new ExpectedVotes(machine).withdrawIfPossible(log));
        attempt("removing a node whose join has stalled", this::watchProbation);
        attempt("deleting temporary files", this::deleteTemporaryFiles);
    }

    /** Deletes abandoned temporary files. This reads all of {@code /etc/pve}, so it runs rarely. */
    private void deleteTemporaryFiles() throws IOException {
        long now = machine.time().nanoTime();
        if (now - sweptAtNanos >= TEMPORARY_LIFE.toNanos() && etcPve.isQuorate()) {
            sweptAtNanos = now;
            etcPve.deleteTemporaryFiles(machine.time().instant().minus(TEMPORARY_LIFE));
        }
    }

    /**
     * Returns whether a standalone node needs a certificate. It is false for a cluster node, whose {@code /etc/pve} may
     * be empty because it is about to receive the cluster's files.
     */
    private boolean lacksCertificate() throws IOException {
        return !machine.hasPveproxy()
                && !machine.files().exists(new Certificates(machine).served(machine.name()))
                && etcPve.isQuorate()
                && !etcPve.isInCluster();
    }

    private void watchProbation() throws IOException {
        Probation now = Probation.current(machine).orElse(null);
        if (now == null || !now.equals(watched) || !etcPve.isQuorate() || now.isInRing(machine)) {
            watched = now;
            watchedSinceNanos = machine.time().nanoTime();
            return;
        }
        ifFree(machine.time().nanoTime() - watchedSinceNanos > PROBATION.toNanos(), () -> {
            try (ConfChange change = ConfChange.begin(machine, log)) {
                if (Probation.current(machine).equals(Optional.of(now)) && !now.isInRing(machine)) {
                    log.warn("node '" + now.node() + "' did not become a member in time; rolling back its join");
                    now.cancel(machine, change, log);
                }
            }
        });
    }

    private void ifFree(boolean isDue, Chore chore) throws IOException {
        try (FileAccess.Lock lock = isDue ? MachineLock.takeIfFree(machine) : null) {
            if (lock != null) {
                chore.run();
            }
        }
    }

    /** Runs one piece of work. A failure is logged only once, but the work is retried on every run. */
    private void attempt(String what, Chore chore) {
        try {
            chore.run();
            complaints.remove(what);
        } catch (IOException | RuntimeException e) {
            String text = Refusal.of(e).text();
            if (!text.equals(complaints.put(what, text))) {
                log.warn(what + " failed and will be retried: " + text);
            }
        }
    }
}
