package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.host.StandardPaths;

/**
 * Inspects the cluster file system through its mount, so it works with both Quorate's pmxcfs and that of Proxmox VE.
 */
final class PmxcfsProbe {
    private static final String SEPARATOR = "\0";
    /**
     * The script that reads the mount. It applies the timeout itself, because starting a process can take long on a
     * busy machine. The mode of the link {@code local} shows whether the node has quorum. Files that are missing or
     * unreadable for this user are skipped.
     */
    private static final String SCRIPT = """
            timeout 1.2 cat "$0/.members" >/dev/null || { [ $? = 124 ] && echo silent; exit; }
            cd "$0" && stat -c %A local && printf '\\0' && cat .members || exit
            printf '\\0'; cat corosync.conf
            printf '\\0'; find nodes -mindepth 1 -maxdepth 1 ! -name '.*' -printf '%f/'
            printf '\\0'; cat .vmlist
            printf '\\0'; cat priv/joining
            printf '\\0'; for file in ha/resources.cfg ha/quorate-resources.cfg; do [ -s $file ] && echo $file; done
            true
            """;

    /**
     * The state of the file system.
     *
     * @param hasHaServices whether a list of HA services exists and is not empty
     */
    record Reading(PmxcfsFacts facts, boolean hasHaServices) {}

    private PmxcfsProbe() {}

    static Optional<Reading> read(NodePaths nodePaths, ProbeDeadline probeDeadline) throws IOException {
        ProcAndSysFiles.Mounted mount = ProcAndSysFiles.mountOf(nodePaths.mount());
        boolean isMounted = mount.point().equals(nodePaths.mount().toString())
                && mount.type().startsWith("fuse");
        if (!isMounted) {
            // A local cluster runs without a mount where FUSE is unavailable.
            return nodePaths.practice() == null && Files.exists(nodePaths.database())
                    ? Optional.of(closed(nodePaths, PmxcfsFacts.State.NOT_MOUNTED))
                    : Optional.empty();
        }
        if (ProbeSubprocess.isStuckOn(nodePaths.mount().toString())) {
            return Optional.of(closed(nodePaths, PmxcfsFacts.State.SILENT));
        }
        try {
            return Optional.of(inspect(nodePaths, probeDeadline));
        } catch (IOException failed) {
            if (String.valueOf(failed.getMessage()).contains("not connected")) {
                return Optional.of(closed(nodePaths, PmxcfsFacts.State.STALE));
            }
            throw failed;
        }
    }

    static Reading inspect(NodePaths nodePaths, ProbeDeadline probeDeadline) throws IOException {
        String told = ProbeSubprocess.output(
                probeDeadline.less(100), "sh", "-c", SCRIPT, nodePaths.mount().toString());
        return told.equals("silent\n")
                ? closed(nodePaths, PmxcfsFacts.State.SILENT)
                : open(nodePaths, told.split(SEPARATOR, -1));
    }

    /**
     * Returns the first of these files of the mount that exists. A child process reads it, because the mount may hang.
     *
     * @param names paths relative to the mount
     */
    static String firstOf(NodePaths nodePaths, ProbeDeadline probeDeadline, String... names) throws IOException {
        String mount = nodePaths.mount().toString();
        if (ProbeSubprocess.isStuckOn(mount)) {
            throw new IOException(mount + " does not answer");
        }
        // A process that hangs is remembered by its last argument, which is therefore the mount.
        List<String> arguments = new ArrayList<>(List.of(
                "-c",
                "for mount; do :; done; cd \"$mount\" && for file; do [ -f \"$file\" ] && exec cat -- \"$file\"; done",
                "-"));
        arguments.addAll(List.of(names));
        arguments.add(mount);
        return ProbeSubprocess.output(probeDeadline, "sh", arguments.toArray(String[]::new));
    }

    private static Reading open(NodePaths nodePaths, String[] parts) throws IOException {
        if (parts.length != 7) {
            throw new IOException("a file in " + nodePaths.mount() + " contains a zero byte");
        }
        Map<String, Boolean> online = new TreeMap<>();
        FactsJson.MAPPER
                .readTree(parts[1])
                .path("nodelist")
                .forEachEntry(
                        (name, node) -> online.put(name, node.path("online").asInt() != 0));
        Map<String, Integer> guests = new TreeMap<>();
        // The names are separated by slashes, because they may contain newlines.
        Stream.of(parts[3].split("/")).filter(name -> !name.isEmpty()).forEach(name -> guests.put(name, 0));
        FactsJson.MAPPER
                .readTree(parts[4])
                .path("ids")
                .forEach(guest -> guests.merge(guest.path("node").asText(), 1, Integer::sum));
        PmxcfsFacts facts = tree(
                nodePaths,
                parts[0].startsWith("lrw") ? PmxcfsFacts.State.WRITABLE : PmxcfsFacts.State.READ_ONLY,
                ConfigFileProbe.settings(parts[2]),
                online,
                guests,
                parts[5].split(" ")[0]);
        return new Reading(facts, !parts[6].isEmpty());
    }

    private static Reading closed(NodePaths nodePaths, PmxcfsFacts.State state) {
        return new Reading(tree(nodePaths, state, CorosyncSettings.NONE, Map.of(), Map.of(), ""), false);
    }

    private static PmxcfsFacts tree(
            NodePaths nodePaths,
            PmxcfsFacts.State state,
            CorosyncSettings settings,
            Map<String, Boolean> online,
            Map<String, Integer> guests,
            String joining) {
        Path directory = nodePaths.filesDirectory();
        boolean isReadable = Files.exists(nodePaths.database());
        return new PmxcfsFacts(
                nodePaths.mount().toString(),
                state,
                settings,
                online,
                guests,
                joining,
                Files.exists(directory.resolve("join.json")),
                nodePaths.practice() == null && isChanging(),
                isReadable ? nodePaths.database().toFile().length() : -1,
                isReadable ? journalBytes(directory) : -1,
                keptTrees(nodePaths));
    }

    /** Counts the files that pmxcfs wrote before it lost a merge. A user who may not list the directory sees none. */
    static int keptTrees(NodePaths nodePaths) {
        Pattern kept = Pattern.compile(
                Pattern.quote(nodePaths.database().getFileName() + ".conflict-") + "\\d+-\\w+-common-\\d+");
        return (int) ProcAndSysFiles.names(nodePaths.filesDirectory()).stream()
                .filter(kept.asMatchPredicate())
                .count();
    }

    /**
     * Returns whether a command or the service holds the machine's pvecm lock. The lock file is not opened, because
     * closing it would release a lock that this process holds.
     */
    private static boolean isChanging() {
        try {
            String inode = ":" + Files.getAttribute(StandardPaths.PVECM_LOCK, "unix:ino") + ' ';
            return ProcAndSysFiles.text(Path.of("/proc/locks")).contains(inode) || ProcessProbe.runs("pvecm");
        } catch (IOException noLock) {
            return ProcessProbe.runs("pvecm");
        }
    }

    private static long journalBytes(Path directory) {
        Path journal = directory.resolve("changes");
        return ProcAndSysFiles.names(journal).stream()
                .mapToLong(name -> journal.resolve(name).toFile().length())
                .sum();
    }
}
