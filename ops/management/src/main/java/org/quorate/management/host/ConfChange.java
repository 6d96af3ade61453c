package org.quorate.management.host;

import java.io.IOException;
import org.quorate.config.ClusterConfiguration;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;

/** The right to change the cluster's corosync.conf (spec 70 §1.8, §2.6), for who has the {@link MachineLock}. */
public final class ConfChange implements AutoCloseable {
    private static final int RELOAD_SECONDS = 20;

    /** Makes the next version of the present one. */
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
     * Returns when this machine's engine runs with the next version. If a node refuses it, the tree gets the former content back.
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
            throw new Refusal("the nodes did not take version " + next.version()
                    + " of corosync.conf, so the change is taken back;"
                    + " 'journalctl -u pve-cluster -u corosync' says which one refused it, and why");
        }
        return next;
    }

    /** Not by way of corosync.conf.new, where an operator may have a draft. */
    private void write(ClusterConf conf) throws IOException {
        machine.etcPve().write(EtcPve.COROSYNC_CONF, conf.toBytes());
    }

    @Override
    public void close() {
        lock.close();
    }
}
