package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.quorate.management.OperationException;

/** Keeps commands from stopping corosync under dlm. The package's scripts use {@code dlm-obstacle} for that. */
public final class DlmLockspaces {
    /** It exists while the kernel's module is loaded, and has a directory for each lockspace. */
    private static final Path DIRECTORY = Path.of("/sys/kernel/dlm");

    private DlmLockspaces() {}

    /** Throws if corosync is running and this node is in a lockspace. */
    public static void requireNone(ManagedHost host) throws IOException {
        if (!host.files().isDirectory(DIRECTORY)) {
            return;
        }
        String names = host.files().list(DIRECTORY).stream()
                .map(lockspace -> String.valueOf(lockspace.getFileName()))
                .collect(Collectors.joining(", "));
        if (!names.isEmpty() && host.ring().isRunning()) {
            throw new OperationException("dlm has active lockspaces (" + names
                    + "), so the other nodes would fence this node if corosync stopped.\n"
                    + "Unmount GFS2 and stop the other users of dlm here, until 'dlm_tool ls' lists nothing.");
        }
    }
}
