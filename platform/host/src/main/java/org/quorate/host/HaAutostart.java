package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Starts the HA manager on this node when there is work for it. The kernel does not report changes that other nodes make
 * in {@code /etc/pve}, so a process that runs anyway has to poll.
 */
public final class HaAutostart {
    /** The unit of the HA manager. On Proxmox VE it is an alias, which exists only if the operator has opted in. */
    public static final String UNIT = "quorate-ha.service";

    /** The directory of the HA manager's state on this node. */
    public static final Path STATE = Path.of("/var/lib/quorate/ha");

    /**
     * The file that the unit creates when it starts, and that the manager deletes when it exits for lack of work. While
     * it exists, the unit is either running or was stopped on purpose.
     */
    public static final Path STARTED_MARKER = Path.of("/run/quorate/ha-started");

    private static final List<String> RESOURCE_FILES = List.of("ha/resources.cfg", "ha/quorate-resources.cfg");

    private static final Path LOCAL_UNIT = BlockedUnits.UNIT_DIRECTORY.resolve(UNIT);
    private static final Path PACKAGED_UNIT = Path.of("/lib/systemd/system", UNIT);
    private static final Path LOCAL_NODE = StandardPaths.ETC_PVE.resolve("local");

    private final ChangeDetector inputs = new ChangeDetector(Stream.concat(
                    Stream.of(BlockedUnits.UNIT_DIRECTORY),
                    RESOURCE_FILES.stream().map(StandardPaths.ETC_PVE::resolve))
            .toArray(Path[]::new));

    /** Whether the last call has found that there is nothing to do until the inputs change. */
    private boolean isAtRest;

    /** Creates the poller, which only one thread may use. */
    public HaAutostart() {}

    /**
     * Asks systemd to start the manager if it is installed, is needed, and has not been stopped by the operator. It
     * blocks while {@code /etc/pve} hangs.
     *
     * @throws IOException if a file cannot be read, or systemd refuses
     */
    public void startIfNeeded() throws IOException {
        // A unit that the operator has masked is a link to /dev/null.
        boolean isInstalled = Files.isRegularFile(Files.exists(LOCAL_UNIT) ? LOCAL_UNIT : PACKAGED_UNIT);
        if (!isInstalled || Files.exists(STARTED_MARKER) || !Files.isDirectory(StandardPaths.SYSTEMD_MARKER)) {
            isAtRest = false;
            return;
        }
        if (!inputs.isDue() && isAtRest) {
            return;
        }
        isAtRest = false;
        if (!Files.isSymbolicLink(LOCAL_NODE)) {
            return;
        }
        if (!isNeeded(StandardPaths.ETC_PVE, BlockedUnits.UNIT_DIRECTORY)) {
            isAtRest = true;
            return;
        }
        // The mode "fail" keeps this from canceling a stop that is under way.
        List<String> words = List.of("systemctl", "start", "--no-block", "--job-mode=fail", UNIT);
        Subprocess.ProcessResult result =
                Subprocess.run(Subprocess.builder(words), new byte[0], Duration.ofSeconds(30));
        if (result.status() != 0) {
            throw new IOException(result.errors());
        }
    }

    /**
     * Returns whether the cluster has an HA resource, or this node still blocks the unit of a former one.
     *
     * @param mount the mount point of the cluster file system
     * @param unitDirectory the directory of the drop-ins; see {@link BlockedUnits}
     */
    public static boolean isNeeded(Path mount, Path unitDirectory) throws IOException {
        for (String name : RESOURCE_FILES) {
            if (hasContent(mount.resolve(name))) {
                return true;
            }
        }
        return !BlockedUnits.list(unitDirectory).isEmpty();
    }

    private static boolean hasContent(Path file) throws IOException {
        try {
            return Files.readString(file, ISO_8859_1)
                    .lines()
                    .anyMatch(line -> !line.isBlank() && !line.strip().startsWith("#"));
        } catch (NoSuchFileException absent) {
            return false;
        }
    }
}
