package org.quorate.management.ha;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.quorate.ha.daemons.linux.GuardFrames;
import org.quorate.ha.daemons.linux.LinuxMachine;
import org.quorate.ha.daemons.linux.SocketGuardLink;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.ManagedHost;

/** Asks this machine and its guard. A guard that does not answer knows of no peer. */
record NodeGuard(ManagedHost machine) implements HaHost.Guard {
    /** A peer that has just been switched off counts as heard for another two seconds. */
    private static final int FADING_SECONDS = 3;

    /** The manager of this node logs it if the detection fails. */
    @Override
    public boolean isInVirtualMachine() {
        try {
            return machine.files().exists(StandardPaths.SYSTEMD_MARKER) && LinuxMachine.detectHypervisor(_ -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean hears(int nodeId) {
        try (SocketGuardLink guard = new SocketGuardLink(GuardFrames.SOCKET, _ -> {})) {
            return machine.files().exists(GuardFrames.SOCKET)
                    && !machine.time()
                            .waitUntil(
                                    FADING_SECONDS,
                                    () -> guard.send(new GuardRequest.Query())
                                            .filter(status -> status.heard().contains(nodeId))
                                            .isEmpty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
