package org.quorate.ha.daemons.guest;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.host.systemd.Systemctl;

/**
 * Makes systemd refuse the start of contained guests. Some starts bypass HA and quorum, but each needs the VM's scope or the container's
 * unit. A drop-in asserts its own absence, so deleting it ends the refusal at once, without a reload.
 */
public final class GuestStartBarrier {
    /** The directory of units that last until the next boot. */
    public static final Path RUNTIME_UNITS = Path.of("/run/systemd/system");

    private static final String DROP_IN = "zz-quorate-contained.conf";

    private final Path unitDirectory;
    private final AtomicBoolean needsReload = new AtomicBoolean();

    /** This is null while the files are unknown, because an earlier process or a failed change may have left some. */
    private @Nullable Set<Path> written;

    public GuestStartBarrier(Path unitDirectory) {
        this.unitDirectory = unitDirectory;
    }

    /** Bars exactly the guests among these services. This only changes files in memory, and one thread makes all calls. */
    public void set(Collection<String> sids) throws IOException {
        Set<Path> wanted = sids.stream()
                .filter(sid ->
                        !ServiceIds.isHostService(sid) && ServiceIds.name(sid).matches("[0-9]+"))
                .map(sid -> unitDirectory.resolve(unitOf(sid) + ".d", DROP_IN))
                .collect(Collectors.toSet());
        if (wanted.equals(written) || !Files.isDirectory(unitDirectory)) {
            return;
        }
        written = null;
        try (DirectoryStream<Path> directories =
                Files.newDirectoryStream(unitDirectory, "{*.scope,pve-container@*}.d")) {
            for (Path directory : directories) {
                if (!wanted.contains(directory.resolve(DROP_IN))) {
                    Files.deleteIfExists(directory.resolve(DROP_IN));
                }
            }
        }
        for (Path file : wanted) {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, """
                    # This guest may run on another node. Quorate's guard deletes this file when the node is back in its cluster.
                    [Unit]
                    AssertPathExists=!%s
                    """.formatted(file));
        }
        needsReload.set(!wanted.isEmpty());
        written = wanted;
    }

    /** Has systemd read new drop-ins, if there are any, which takes up to 10 s. Any thread may call this. */
    public void load(Systemctl systemctl) throws IOException {
        if (needsReload.getAndSet(false)) {
            try {
                systemctl.run(Systemctl.ANSWER_TIME, List.of("daemon-reload"));
            } catch (IOException e) {
                needsReload.set(true);
                throw e;
            }
        }
    }

    private static String unitOf(String sid) {
        String id = ServiceIds.name(sid);
        return GuestDriver.isVm(sid) ? id + ".scope" : "pve-container@" + id + ".service";
    }
}
