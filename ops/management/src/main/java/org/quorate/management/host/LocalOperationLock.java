package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.spi.FileAccess;

/**
 * The lock that allows only one cluster operation at a time on this machine (spec 70 §1.8). It is released when its
 * process exits.
 */
public final class LocalOperationLock {
    private static final Path FILE = StandardPaths.PVECM_LOCK;

    private LocalOperationLock() {}

    public static FileAccess.Lock take(ManagedHost managedHost, OperatorConsole operator) throws IOException {
        FileAccess.Lock lock = takeIfFree(managedHost);
        if (lock != null) {
            return lock;
        }
        operator.warn("trying to acquire lock...");
        List<FileAccess.Lock> taken = new ArrayList<>();
        // Proxmox's pvecm waits for 10 s, but an operation here holds the lock until the ring runs with its change.
        if (!managedHost.time().waitUntil(managedHost.ringSeconds(), () -> {
            FileAccess.Lock free = takeIfFree(managedHost);
            return free != null && taken.add(free);
        })) {
            throw new OperationException("can't lock file '" + FILE + "' - got timeout");
        }
        operator.warn(" OK");
        return taken.getFirst();
    }

    /** Takes the lock without waiting. Returns {@code null} if it is already held. */
    public static FileAccess.@Nullable Lock takeIfFree(ManagedHost managedHost) throws IOException {
        return managedHost.files().tryLock(FILE);
    }
}
