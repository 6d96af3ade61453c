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

/** What has to happen when no command runs. One thread calls it every few seconds; it never waits for a command. */
public final class Upkeep {
    /** Twice what a joiner waits for its quorum. */
    private static final Duration PROBATION = Duration.ofMinutes(2);

    /** No write takes this long, even if the clocks of the nodes differ. */
    private static final Duration TEMPORARY_LIFE = Duration.ofHours(1);

    /** Something that is done again and again. */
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
        attempt("ending a join", () -> ifFree(JoinJournal.isPending(machine), () -> JoinJournal.recover(machine, log)));
        attempt("looking for " + EtcPve.ROOT, () -> {
            if (etcPve.isMounted()) {
                runOnMount();
            }
        });
    }

    private void runOnMount() {
        // until a join is finished the copy alone has the keys that root had
        attempt(
                "copying ssh keys",
                () -> ifFree(
                        !JoinJournal.isPending(machine) && new SshKeys(machine).wantedCopy() != null,
                        new SshKeys(machine)::keepCopy));
        attempt(
                "making certificates",
                () -> ifFree(lacksCertificate(), () -> new Certificates(machine).update(false, log)));
        attempt(
                "giving locks back",
                () -> ifFree(
                        !TreeLock.noted(machine).isEmpty() && etcPve.isQuorate(),
                        () -> TreeLock.giveBackAll(machine, log)));
        attempt(
                "setting the QDevice up",
                () -> ifFree(new DeviceShare(machine).isBehind(), () -> new DeviceShare(machine).follow(log)));
        attempt("raising expected votes", () -> new ExpectedVotes(machine).withdrawIfPossible(log));
        attempt("removing a node whose join has stopped", this::watchProbation);
        attempt("deleting temporary files", this::deleteTemporaryFiles);
    }

    /** This reads the whole tree, so it runs rarely. */
    private void deleteTemporaryFiles() throws IOException {
        long now = machine.time().nanoTime();
        if (now - sweptAtNanos >= TEMPORARY_LIFE.toNanos() && etcPve.isQuorate()) {
            sweptAtNanos = now;
            etcPve.deleteTemporaryFiles(machine.time().instant().minus(TEMPORARY_LIFE));
        }
    }

    /** Not for an empty tree that is about to get the cluster's. */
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
                    log.warn("node '" + now.node() + "' has not come into the ring: its join is taken back");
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

    /** A failure is told once, and tried again all the time. */
    private void attempt(String what, Chore chore) {
        try {
            chore.run();
            complaints.remove(what);
        } catch (IOException | RuntimeException e) {
            String text = Refusal.of(e).text();
            if (!text.equals(complaints.put(what, text))) {
                log.warn(what + " has failed, and is tried again: " + text);
            }
        }
    }
}
