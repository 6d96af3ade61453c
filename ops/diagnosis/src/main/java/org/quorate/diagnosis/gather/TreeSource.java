package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.host.StandardPaths;

/**
 * Inspects the cluster file system through its mount, so it works with both Quorate's pmxcfs and that of Proxmox VE.
 */
final class TreeSource {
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
            printf '\\0'; ls nodes
            printf '\\0'; cat .vmlist
            printf '\\0'; cat priv/joining
            true
            """;

    private TreeSource() {}

    static Optional<Tree> read(Site site, Budget budget) throws IOException {
        KernelFiles.Mounted mount = KernelFiles.mountOf(site.mount());
        boolean isMounted =
                mount.point().equals(site.mount().toString()) && mount.type().startsWith("fuse");
        if (!isMounted) {
            // A local cluster runs without a mount where FUSE is unavailable.
            return site.practice() == null && Files.exists(site.database())
                    ? Optional.of(closed(site, Tree.State.NOT_MOUNTED))
                    : Optional.empty();
        }
        if (Tool.isStuckOn(site.mount().toString())) {
            return Optional.of(closed(site, Tree.State.SILENT));
        }
        try {
            String told = Tool.output(
                    budget.less(100), "sh", "-c", SCRIPT, site.mount().toString());
            return Optional.of(
                    told.equals("silent\n") ? closed(site, Tree.State.SILENT) : open(site, told.split(SEPARATOR, -1)));
        } catch (IOException failed) {
            if (String.valueOf(failed.getMessage()).contains("not connected")) {
                return Optional.of(closed(site, Tree.State.STALE));
            }
            throw failed;
        }
    }

    private static Tree open(Site site, String[] parts) throws IOException {
        if (parts.length != 6) {
            throw new IOException("a file in " + site.mount() + " contains a zero byte");
        }
        Map<String, Boolean> online = new TreeMap<>();
        FactsJson.MAPPER
                .readTree(parts[1])
                .path("nodelist")
                .forEachEntry(
                        (name, node) -> online.put(name, node.path("online").asInt() != 0));
        Map<String, Integer> guests = new TreeMap<>();
        parts[3].lines().forEach(name -> guests.put(name, 0));
        FactsJson.MAPPER
                .readTree(parts[4])
                .path("ids")
                .forEach(guest -> guests.merge(guest.path("node").asText(), 1, Integer::sum));
        return tree(
                site,
                parts[0].startsWith("lrw") ? Tree.State.WRITABLE : Tree.State.READ_ONLY,
                ConfSource.settings(parts[2]),
                online,
                guests,
                parts[5].split(" ")[0]);
    }

    private static Tree closed(Site site, Tree.State state) {
        return tree(site, state, Settings.NONE, Map.of(), Map.of(), "");
    }

    private static Tree tree(
            Site site,
            Tree.State state,
            Settings settings,
            Map<String, Boolean> online,
            Map<String, Integer> guests,
            String joining) {
        Path directory = site.filesDirectory();
        boolean isReadable = Files.exists(site.database());
        return new Tree(
                site.mount().toString(),
                state,
                settings,
                online,
                guests,
                joining,
                Files.exists(directory.resolve("join.json")),
                site.practice() == null && isChanging(),
                isReadable ? site.database().toFile().length() : -1,
                isReadable ? journalBytes(directory) : -1,
                keptTrees(site));
    }

    /** Counts the files that pmxcfs wrote before it lost a merge. A user who may not list the directory sees none. */
    static int keptTrees(Site site) {
        Pattern kept =
                Pattern.compile(Pattern.quote(site.database().getFileName() + ".conflict-") + "\\d+-\\w+-common-\\d+");
        return (int) KernelFiles.names(site.filesDirectory()).stream()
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
            return KernelFiles.text(Path.of("/proc/locks")).contains(inode) || ProgramSource.runs("pvecm");
        } catch (IOException noLock) {
            return ProgramSource.runs("pvecm");
        }
    }

    private static long journalBytes(Path directory) {
        Path journal = directory.resolve("changes");
        return KernelFiles.names(journal).stream()
                .mapToLong(name -> journal.resolve(name).toFile().length())
                .sum();
    }
}
