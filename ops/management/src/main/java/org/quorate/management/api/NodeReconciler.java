package org.quorate.management.api;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.change.ExpectedVotesOverride;
import org.quorate.management.change.NodeRename;
import org.quorate.management.change.OffMarks;
import org.quorate.management.change.QdeviceCertificateSync;
import org.quorate.management.change.Renumbering;
import org.quorate.management.ha.BootUnits;
import org.quorate.management.ha.HaManagerUnits;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.join.JoinRecoveryLog;
import org.quorate.management.join.PendingJoin;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.InheritedSshKeys;
import org.quorate.management.keys.JoinToken;
import org.quorate.management.keys.RootPasswordChanges;
import org.quorate.management.spi.FileAccess;

/**
 * Does the background work of a node, such as recovering from interrupted commands. One thread calls it every few
 * seconds. It never waits for a running command.
 */
public final class NodeReconciler {
    /**
     * The age at which a temporary file is deleted. No write takes this long, even if the clocks of the nodes differ.
     */
    private static final Duration TEMPORARY_LIFE = Duration.ofHours(1);

    private static final Duration CERTIFICATE_CHECK = Duration.ofMinutes(1);

    /** A piece of background work that is retried on every run. */
    @FunctionalInterface
    public interface BackgroundJob {
        void run() throws IOException;
    }

    private final ManagedHost managedHost;
    private final EtcPve etcPve;
    private final RootPasswordChanges password;
    private final QdeviceCertificateSync qdevice;
    private final BootUnits bootUnits;
    private final BackgroundJob rolling;
    private final OperatorConsole log;
    private final Map<String, String> complaints = new HashMap<>();
    private @Nullable PendingJoin watched;
    private long watchedSinceNanos;
    private long sweptAtNanos;
    private long certificateCheckedAtNanos;

    /** Creates the reconciler. The job takes the node's part in a rolling operation, for which it needs the doctor. */
    public NodeReconciler(ManagedHost managedHost, BackgroundJob rolling, OperatorConsole log) {
        this.rolling = rolling;
        this.managedHost = managedHost;
        this.etcPve = managedHost.etcPve();
        this.password = new RootPasswordChanges(managedHost);
        this.qdevice = new QdeviceCertificateSync(managedHost);
        this.bootUnits = new BootUnits(managedHost);
        this.log = log;
        sweptAtNanos = managedHost.time().nanoTime();
        certificateCheckedAtNanos = sweptAtNanos;
    }

    public void run() {
        attempt(
                "recovering from an interrupted join",
                () -> ifFree(JoinRecoveryLog.isPending(managedHost), () -> JoinRecoveryLog.recover(managedHost, log)));
        attempt("checking the mount of " + EtcPve.ROOT, () -> {
            if (etcPve.isMounted()) {
                runOnMount();
            }
        });
    }

    private void runOnMount() {
        attempt(
                "generating certificates",
                () -> ifFree(lacksCertificate(), () -> new ClusterCertificates(managedHost).update(false, log)));
        if (managedHost.time().nanoTime() - certificateCheckedAtNanos >= CERTIFICATE_CHECK.toNanos()) {
            certificateCheckedAtNanos = managedHost.time().nanoTime();
            ClusterCertificates certificates = new ClusterCertificates(managedHost);
            attempt(
                    "renewing the cluster's CA",
                    () -> ifFree(etcPve.isQuorate() && certificates.needsCaRenewal(), () -> certificates.renewCa(log)));
            attempt("renewing this node's certificate", this::renewCertificate);
        }
        attempt(
                "adding this node to " + QuorateNodes.PATH,
                () -> ifFree(
                        QuorateNodes.lacks(managedHost) && !JoinRecoveryLog.isPending(managedHost),
                        () -> QuorateNodes.add(managedHost)));
        attempt("publishing the change of root's password", password::publish);
        attempt(
                "releasing leftover cluster locks",
                () -> ifFree(
                        !ClusterWideLock.noted(managedHost).isEmpty() && etcPve.isQuorate(),
                        () -> ClusterWideLock.releaseAll(managedHost, log)));
        Renumbering renumbering = new Renumbering(managedHost);
        attempt("publishing the new addresses", () -> ifFree(renumbering.canFinish(), () -> renumbering.finish(log)));
        attempt("setting up the QDevice", () -> ifFree(qdevice.isBehind(), () -> qdevice.follow(log)));
        InheritedSshKeys inherited = new InheritedSshKeys(managedHost);
        attempt(
                "linking root's ssh keys to the cluster's list",
                () -> ifFree(
                        inherited.canSettle() && !JoinRecoveryLog.isPending(managedHost), () -> inherited.settle(log)));
        HaManagerUnits manager = new HaManagerUnits(managedHost);
        attempt(
                "starting the HA manager again",
                () -> ifFree(manager.areStopped() && !new NodeRename(managedHost).isUnfinished(), manager::resume));
        ExpectedVotesOverride votes = new ExpectedVotesOverride(managedHost);
        attempt("lowering the expected votes again", () -> ifFree(votes.isPending(), () -> votes.finishPending(log)));
        attempt("restoring the expected votes", () -> votes.withdrawIfPossible(log));
        attempt("removing a node whose join has stalled", this::watchPendingJoin);
        attempt("ending the marks of nodes that were off", () -> new OffMarks(managedHost).follow(log));
        attempt("listing the units that start at boot", bootUnits::publish);
        attempt("continuing the rolling operation", rolling);
        attempt("deleting temporary files", this::deleteTemporaryFiles);
    }

    /** A renewal waits while a node may be joining, because that node expects the current fingerprint. */
    private void renewCertificate() throws IOException {
        ClusterCertificates certificates = new ClusterCertificates(managedHost);
        ifFree(
                etcPve.isQuorate()
                        && certificates.needsRenewal()
                        && PendingJoin.current(managedHost).isEmpty()
                        && !JoinRecoveryLog.isPending(managedHost)
                        && !JoinToken.isAnyOpen(managedHost),
                () -> {
                    certificates.update(false, log);
                    log.print("renewed this node's certificate");
                });
    }

    /** Deletes abandoned temporary files. This reads all of {@code /etc/pve}, so it runs rarely. */
    private void deleteTemporaryFiles() throws IOException {
        long now = managedHost.time().nanoTime();
        if (now - sweptAtNanos >= TEMPORARY_LIFE.toNanos() && etcPve.isQuorate()) {
            sweptAtNanos = now;
            etcPve.deleteTemporaryFiles(managedHost.time().instant().minus(TEMPORARY_LIFE));
        }
    }

    /**
     * Returns whether a standalone node needs a certificate. It is false for a cluster node, whose {@code /etc/pve} may
     * be empty because it is about to receive the cluster's files.
     */
    private boolean lacksCertificate() throws IOException {
        return !managedHost.hasPveproxy()
                && !etcPve.isInCluster()
                && !managedHost.files().exists(new ClusterCertificates(managedHost).served(managedHost.name()))
                && etcPve.isQuorate();
    }

    private void watchPendingJoin() throws IOException {
        PendingJoin now = PendingJoin.current(managedHost).orElse(null);
        if (now == null || !now.equals(watched) || !etcPve.isQuorate() || now.isInRing(managedHost)) {
            watched = now;
            watchedSinceNanos = managedHost.time().nanoTime();
            return;
        }
        // The joining node gives up and rolls its join back by itself after half of this time.
        Duration probation = Duration.ofSeconds(2L * managedHost.ringSeconds());
        ifFree(managedHost.time().nanoTime() - watchedSinceNanos > probation.toNanos(), () -> {
            try (CorosyncConfTransaction change = CorosyncConfTransaction.begin(managedHost, log)) {
                if (PendingJoin.current(managedHost).equals(Optional.of(now)) && !now.isInRing(managedHost)) {
                    log.warn("node '" + now.node() + "' did not become a member in time; rolling back its join");
                    now.cancel(managedHost, change, log);
                }
            }
        });
    }

    private void ifFree(boolean isDue, BackgroundJob backgroundJob) throws IOException {
        try (FileAccess.Lock lock = isDue ? LocalOperationLock.takeIfFree(managedHost) : null) {
            if (lock != null) {
                backgroundJob.run();
            }
        }
    }

    /** Runs one piece of work. A failure is logged only once, but the work is retried on every run. */
    private void attempt(String what, BackgroundJob backgroundJob) {
        try {
            backgroundJob.run();
            complaints.remove(what);
        } catch (IOException | RuntimeException e) {
            String text = OperationException.of(e).text();
            if (!text.equals(complaints.put(what, text))) {
                log.warn(what + " failed and will be retried: " + text);
            }
        }
    }
}
