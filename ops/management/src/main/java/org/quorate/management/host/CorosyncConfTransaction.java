package org.quorate.management.host;

import java.io.IOException;
import org.quorate.config.ClusterConfiguration;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;

/**
 * Holds the cluster-wide lock on corosync.conf and publishes new versions of it (spec 70 §1.8, §2.6). The caller must
 * hold the {@link LocalOperationLock}.
 */
public final class CorosyncConfTransaction implements AutoCloseable {
    private static final int RELOAD_SECONDS = 20;

    private static final int LONGEST_RELOAD_SECONDS = 100;

    /** Turns the current version of corosync.conf into the next one. */
    @FunctionalInterface
    public interface Edit {
        void apply(EditableCorosyncConf conf) throws IOException;
    }

    private final ManagedHost managedHost;
    private final ClusterWideLock lock;

    private CorosyncConfTransaction(ManagedHost managedHost, ClusterWideLock lock) {
        this.managedHost = managedHost;
        this.lock = lock;
    }

    public static CorosyncConfTransaction begin(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        managedHost.etcPve().requireQuorum();
        return new CorosyncConfTransaction(
                managedHost, ClusterWideLock.take(managedHost, "file-corosync_conf", operator));
    }

    /**
     * Publishes the next version, and returns once the local corosync runs with it. If a node rejects it, the previous
     * content is restored in {@code /etc/pve}.
     *
     * @return the new version
     */
    public EditableCorosyncConf publish(Edit edit) throws IOException {
        lock.renew();
        EditableCorosyncConf before = managedHost.etcPve().requireCluster();
        EditableCorosyncConf next = managedHost.etcPve().requireCluster();
        edit.apply(next);
        next.setVersion(before.version() + 1);
        ClusterConfiguration _ = managedHost.configuration(next);
        write(next);
        // The lock expires after 120 s, and a rollback must come before the next holder's version.
        int seconds = Math.min(managedHost.ringSeconds(RELOAD_SECONDS), LONGEST_RELOAD_SECONDS);
        if (!managedHost.time().waitUntil(seconds, () -> managedHost.ring().version() >= next.version())) {
            lock.renew();
            before.setVersion(next.version() + 1);
            write(before);
            throw new OperationException("the nodes did not accept version " + next.version()
                    + " of corosync.conf, so the change was rolled back;"
                    + " 'journalctl -u pve-cluster -u corosync' shows which node rejected it, and why");
        }
        return next;
    }

    /** Writes corosync.conf without using corosync.conf.new, where an operator may keep a draft. */
    private void write(EditableCorosyncConf conf) throws IOException {
        managedHost.etcPve().write(EtcPve.COROSYNC_CONF, conf.toBytes());
        // Each node stores its own copy durably, and a power loss should not leave /etc/pve behind those copies.
        managedHost.etcPve().syncIfPossible();
    }

    @Override
    public void close() {
        lock.close();
    }
}
