package org.quorate.pmxcfs.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.FileService;

/**
 * The answers to the requests {@code health}, which the doctor sends every few seconds, and {@code freshness}, which every status command
 * sends. Each line has a key, a space and a value, and a reader skips the keys that it does not know.
 */
final class HealthReport {
    /** The checksum reads the whole tree while writes wait, so a larger tree is reported without one. */
    private static final long MAX_HASHED_BYTES = 2 << 20;

    private static final long MAX_HASHED_ENTRIES = 5000;

    /** A new ring holds changes up for less than this. The managers write every 10 s, so after it they would be taken for dead. */
    private static final long STALL_SECONDS = 20;

    private HealthReport() {}

    static String of(FileService.View view, String hiddenEntries) {
        Tree tree = view.tree();
        Map<String, String> lines = new TreeMap<>();
        lines.put("version", Long.toUnsignedString(tree.root().version()));
        if (tree.usage().bytes() <= MAX_HASHED_BYTES && tree.usage().entries() <= MAX_HASHED_ENTRIES) {
            lines.put("checksum", tree.checksum().hex());
        }
        view.progress().ifPresent(progress -> {
            lines.put("mode", progress.mode().name());
            lines.put("stalled", Long.toString(progress.stalledSeconds()));
            lines.put("unchanged", Long.toString(progress.unchangedSeconds()));
            lines.put("reason", progress.reason());
            lines.put("awaited", ids(progress.awaited()));
            lines.put("waits-for-corosync", Boolean.toString(progress.waitsForCorosync()));
            lines.put("newer-files-on", ids(progress.newerFilesOn()));
        });
        view.status()
                .value(view.status().node(), "corosync-conf")
                .ifPresent(verdict -> lines.put("verdict", new String(verdict, UTF_8)));
        lines.put("unknown-operations", ids(view.status().unknownOperations()));
        lines.put("hidden", hiddenEntries);
        return text(lines);
    }

    /** Says why the tree does not follow the cluster, and gives the age in seconds of each status file of the HA managers. */
    static String freshness(FileService.View view) {
        Map<String, String> lines = new TreeMap<>(Map.of("obstacle", obstacle(view)));
        view.tree()
                .statusArrivals()
                .forEach((path, at) -> lines.put(path.toString(), Long.toString(view.elapsed() - at)));
        return text(lines);
    }

    /** A lack of quorum and a wait for newer files are left out, because each status already has words for them. */
    private static String obstacle(FileService.View view) {
        ReplicationProgress progress = view.progress().orElse(null);
        if (progress == null && view.quorate()) {
            return view.tree().find(TreePath.of("corosync.conf")) == null ? "" : "pmxcfs runs in local mode";
        }
        if (progress == null || !progress.isMember() || view.tree().hasFailed()) {
            return view.tree().failure().orElse("pmxcfs is not in its process group (see 'journalctl -u pve-cluster')");
        }
        return view.quorate() && progress.newerFilesOn().isEmpty() && progress.stalledSeconds() >= STALL_SECONDS
                ? "changes have been held up for " + progress.stalledSeconds() + " s: " + progress.reason()
                : "";
    }

    private static String text(Map<String, String> lines) {
        return lines.entrySet().stream()
                .map(line -> line.getKey() + ' ' + line.getValue().replaceAll("\\p{Cc}", " ") + '\n')
                .collect(Collectors.joining());
    }

    private static String ids(List<Integer> ids) {
        return ids.stream().map(Integer::toUnsignedString).collect(Collectors.joining(" "));
    }
}
