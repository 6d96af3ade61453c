package org.quorate.management.ha;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.quorate.host.StandardPaths;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ManagedHost;

/** Stops this node's HA manager while the node changes its name or its cluster, which a manager reads only when it starts. */
public final class HaManagerUnits {
    /** The units that are to be started again. A boot starts them too, and deletes this file. */
    private static final Path STOPPED = StandardPaths.PMXCFS_RUN.resolve("ha-units-stopped");

    /** The exit statuses of {@code systemctl is-active} for a unit that is inactive, and for an unknown one. */
    private static final Set<Integer> NOT_ACTIVE = Set.of(3, 4);

    private final ManagedHost managedHost;

    public HaManagerUnits(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /** Stops the units that are running. */
    public void stop(OperatorConsole operator) throws IOException {
        // An LRM needs a master in order to stop, so it comes first.
        for (String unit : managedHost.hasPveproxy() ? List.of("pve-ha-lrm", "pve-ha-crm") : List.of("quorate-ha")) {
            if (isActive(unit)) {
                managedHost
                        .files()
                        .replace(STOPPED, unit + '\n' + managedHost.files().text(STOPPED), "rw-------");
                operator.print("stopping " + unit + " service");
                managedHost.programs().must("systemctl", "stop", unit);
            }
        }
    }

    private boolean isActive(String unit) throws IOException {
        Subprocess.ProcessResult result =
                managedHost.programs().run(new byte[0], List.of("systemctl", "is-active", "--quiet", unit));
        if (result.status() != 0 && !NOT_ACTIVE.contains(result.status())) {
            throw new OperationException("cannot find out whether " + unit + " is running: " + result.errors());
        }
        return result.status() == 0;
    }

    public boolean areStopped() throws IOException {
        return managedHost.files().exists(STOPPED);
    }

    /** Starts what {@link #stop} has stopped, in this process or in one that was killed. */
    public void resume() throws IOException {
        for (String unit : managedHost.files().text(STOPPED).lines().toList()) {
            managedHost.programs().must("systemctl", "start", unit);
        }
        managedHost.files().deleteIfExists(STOPPED);
    }
}
