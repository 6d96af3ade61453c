package org.quorate.management.host;

import java.io.IOException;
import org.quorate.config.ClusterConfiguration;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;

/**
 * Holds the cluster-wide lock on corosync.conf and publishes new versions of it (spec 70 §1.8, §2.6). The caller must
 * hold the {@link MachineLock}.
 */
public final class ConfChange implements AutoCloseable {
    private static final int RELOAD_SECONDS = 20;

    /** Turns the current version of corosync.conf into the next one. */
    @FunctionalInterface
    public interface Edit {
        void apply(ClusterConf conf) throws IOException;
    }

    private final Machine machine;
    private final TreeLock lock;

    private ConfChange(Machine machine, TreeLock lock) {
        this.machine = machine;
        this.lock = lock;
    }

    public static ConfChange begin(Machine machine, Operator operator) throws IOException {
        machine.etcPve().requireQuorum();
        return new ConfChange(machine, TreeLock.take(machine, "file-corosync_conf", operator));
    }

    /**
     * Publishes the next version, and returns once the local corosync runs with it. If a node rejects it, the previous
     * content is restored in {@code /etc/pve}.
     *
     * @return the new version
     */
    public ClusterConf publish(Edit edit) throws IOException {
        lock.renew();
        ClusterConf before = machine.etcPve().requireCluster();
        ClusterConf next = machine.etcPve().requireCluster();
        edit.apply(next);
        next.setVersion(before.version() + 1);
        ClusterConfiguration _ = machine.configuration(next);
        write(next);
        if (!machine.time().upTo(RELOAD_SECONDS, () -> machine.ring().version() >= next.version())) {
            before.setVersion(next.version() + 1);
            write(before);
            throw new Refusal("the nodes did not accept version " + next.version()
                    + " of corosync.conf, so the change was rolled back;"
                    + " 'journalctl -u pve-cluster -u corosync' shows which node rejected it, and why");
        }
        return next;
    }

    /** Writes corosync.conf without using corosync.conf.new, where an operator may keep a draft. */
    private void write(ClusterConf conf) throws IOException {
        machine.etcPve().write(EtcPve.COROSYNC_CONF, conf.toBytes());
    }

    @Override
    public void close() {
        lock.close();
    }
}
