package org.quorate.management.host;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.spi.PmxcfsControl;

/**
 * How an operation makes its changes to {@code /etc/pve} durable before it reports success. Changes reach the disks in
 * their order, so one sync after the last change covers all of them.
 */
public enum Durability {
    /** The operation fails if the sync does. Its changes stay. */
    REQUIRED,

    /** The operation may end quorum, or repairs a degraded cluster. It waits briefly, and a failed sync is a warning. */
    BEST_EFFORT,

    /** The operation does not change {@code /etc/pve}, or syncs by itself. */
    NONE;

    /** This is longer than the 30 s after which the pmxcfs of a small cluster answers with the reason. */
    private static final int REQUIRED_SECONDS = 35;

    private static final int BEST_EFFORT_SECONDS = 5;

    /** Syncs all changes that have been made so far. Returns false if a sync failed that was not required. */
    public boolean ensure(PmxcfsControl pmxcfs, OperatorConsole operator) throws IOException {
        if (this == NONE) {
            return true;
        }
        try {
            if (this == REQUIRED) {
                pmxcfs.syncWhileResponsive(REQUIRED_SECONDS);
            } else {
                pmxcfs.sync(BEST_EFFORT_SECONDS);
            }
            return true;
        } catch (InterruptedIOException interrupted) {
            throw interrupted;
        } catch (IOException e) {
            String message = "the change is made, but it is not yet durable, so a power loss could undo it: "
                    + OperationException.of(e).text();
            if (this == REQUIRED) {
                throw new OperationException(message);
            }
            if (!operator.wantsClassic()) {
                operator.warn("warning: " + message);
            }
            return false;
        }
    }
}
