package org.quorate.qdevice.daemons;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.quorate.base.log.Level;
import org.quorate.qdevice.LineLog;
import org.quorate.qdevice.daemons.certificates.NssStore;
import org.quorate.qdevice.daemons.certificates.Tls;
import org.quorate.qdevice.daemons.process.DaemonLog;

/**
 * Provides the TLS context of a certificate store. It checks the certificate daily and renews it before it expires.
 * Open connections are not affected.
 */
final class RenewedTls {
    @FunctionalInterface
    interface Renewal {
        void run() throws IOException;
    }

    private volatile Tls current;

    RenewedTls(NssStore store, String nickname, boolean isServer, LineLog log, Renewal renewal) throws IOException {
        current = store.open(nickname, isServer);
        Thread.ofPlatform().daemon().name("renewal").start(() -> {
            while (true) {
                try {
                    if (store.isDueForRenewal(nickname, Instant.now())) {
                        renewal.run();
                        current = store.open(nickname, isServer);
                        log.log(Level.NOTICE, "Renewed the certificate in " + store.directory());
                    }
                } catch (IOException e) {
                    log.log(
                            Level.WARNING,
                            "Can't renew the certificate '" + nickname + "'; retrying in 24 hours: "
                                    + DaemonLog.reason(e));
                }
                LockSupport.parkNanos(TimeUnit.DAYS.toNanos(1));
            }
        });
    }

    Tls current() {
        return current;
    }
}
