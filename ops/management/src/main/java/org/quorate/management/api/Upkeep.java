package org.quorate.management.api;

import java.io.IOException;
import java.nio.file.Files;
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
import org.quorate.management.host.MachineLock;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.host.TreeLock;
import org.quorate.management.join.JoinJournal;
import org.quorate.management.join.Probation;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.SshKeys;
import org.quorate.posix.file.ExclusiveLock;

/** What has to happen when no command runs. One thread calls it every few seconds; it never waits for a command. */
public final class Upkeep {
    /** Twice what a joiner waits for its quorum. */
    private static final Duration PROBATION = Duration.ofMinutes(2);

    /** Something that is done again and again. */
    @FunctionalInterface
    private interface Chore {
        void run() throws IOException;
    }

    private final Operator log;
    private final Map<String, String> complaints = new HashMap<>();
    private @Nullable Probation watched;
    private long watchedSinceNanos;

    public Upkeep(Operator log) {
        this.log = log;
    }

    public void run() {
        attempt("ending a join", () -> ifFree(JoinJournal.isPending(), () -> JoinJournal.recover(log)));
        if (!EtcPve.isMounted()) {
            return;
        }
        // until a join is finished the copy alone has the keys that root had
        attempt(
                "copying ssh keys",
                () -> ifFree(!JoinJournal.isPending() && SshKeys.wantedCopy() != null, SshKeys::keepCopy));
        attempt("making certificates", () -> ifFree(lacksCertificate(), () -> new Certificates(log).update(false)));
        attempt(
                "giving locks back",
                () -> ifFree(!TreeLock.noted().isEmpty() && EtcPve.isQuorate(), () -> TreeLock.giveBackAll(log)));
        attempt("setting the QDevice up", () -> ifFree(DeviceShare.isBehind(), () -> DeviceShare.follow(log)));
        attempt("raising expected votes", () -> ExpectedVotes.withdrawIfPossible(log));
        attempt("removing a node whose join has stopped", this::watchProbation);
    }

    /** Not for an empty tree that is about to get the cluster's. */
    private static boolean lacksCertificate() throws IOException {
        return !ThisMachine.hasPveproxy()
                && !Files.exists(Certificates.served(ThisMachine.name()))
                && EtcPve.isQuorate()
                && !EtcPve.isInCluster();
    }

    private void watchProbation() throws IOException {
        Probation now = Probation.current().orElse(null);
        if (now == null || !now.equals(watched) || !EtcPve.isQuorate() || now.isInRing()) {
            watched = now;
            watchedSinceNanos = System.nanoTime();
            return;
        }
        ifFree(System.nanoTime() - watchedSinceNanos > PROBATION.toNanos(), () -> {
            try (ConfChange change = ConfChange.begin(log)) {
                if (Probation.current().equals(Optional.of(now)) && !now.isInRing()) {
                    log.warn("node '" + now.node() + "' has not come into the ring: its join is taken back");
                    now.cancel(change, log);
                }
            }
        });
    }

    private static void ifFree(boolean isDue, Chore chore) throws IOException {
        try (ExclusiveLock lock = isDue ? MachineLock.takeIfFree() : null) {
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
