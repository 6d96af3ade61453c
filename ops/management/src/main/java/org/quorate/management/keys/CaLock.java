package org.quorate.management.keys;

import java.io.IOException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.ManagedHost;

/**
 * The two cluster-wide locks under which the CA is changed or signs (spec 70 §1.9). Proxmox VE 9.3 takes only the first, and earlier
 * programs know only {@code authkey}. Nobody who holds the second waits for the first, so there is no deadlock.
 */
record CaLock(ClusterWideLock ca, ClusterWideLock authkey) implements AutoCloseable {
    static CaLock take(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        ClusterWideLock ca = ClusterWideLock.take(managedHost, "domain-pve-root-ca", operator);
        try {
            return new CaLock(ca, ClusterWideLock.take(managedHost, ClusterCertificates.LOCK, operator));
        } catch (IOException | RuntimeException e) {
            ca.close();
            throw e;
        }
    }

    /** Must precede a change, because the wait for the second lock or the generation of a key can outlast a lock's 120 s. */
    void renew() throws IOException {
        ca.renew();
        authkey.renew();
    }

    @Override
    public void close() {
        authkey.close();
        ca.close();
    }
}
