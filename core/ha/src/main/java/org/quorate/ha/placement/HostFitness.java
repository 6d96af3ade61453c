package org.quorate.ha.placement;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;

/** Decides whether a node's LRM would start a service. Proxmox's master does not ask, and may strand a service there. */
public final class HostFitness {
    private HostFitness() {}

    /**
     * Returns why the node cannot take the service, or nothing if it can.
     *
     * @param isSilent whether the LRM has not written its status for {@link HaTimes#FENCE_DELAY}
     */
    public static Optional<String> obstacle(String sid, LrmStatus lrm, boolean isSilent) {
        // A recovery must be able to end while HA is being disarmed, because the disarming waits for it.
        if (lrm.effectiveMode() != LrmMode.ACTIVE && lrm.effectiveMode() != LrmMode.DISARM) {
            return Optional.of("its LRM has the mode " + lrm.effectiveMode().word());
        }
        if (isSilent) {
            return Optional.of("its LRM has stopped reporting");
        }
        GuardReport guard = lrm.guard();
        if (guard == null) {
            return ServiceIds.isHostService(sid)
                    ? Optional.of("has the LRM of Proxmox VE, which runs no units")
                    : Optional.empty();
        }
        if (guard.lease() != null && guard.lease().isDetached()) {
            return Optional.of("its manager is stopped");
        }
        return guard.canRunServices() ? Optional.empty() : Optional.of("has no watchdog");
    }

    /** Returns why the master takes the node for this host service only as a last resort. */
    public static Optional<String> failure(String sid, LrmStatus lrm) {
        return Optional.ofNullable(lrm.failures().get(sid))
                .filter(report -> report.isBlocked() || report.hasGivenUp())
                .map(report -> "avoided, because " + report.reason());
    }

    /** Estimates from the files' time stamps whether an LRM is silent. The master itself measures that on its own clock. */
    public static boolean seemsSilent(LrmStatus lrm, ManagerStatus status) {
        return Objects.requireNonNullElse(status.timestamp, 0L) - lrm.timestamp()
                > Duration.ofMillis(HaTimes.FENCE_DELAY).toSeconds();
    }
}
