package org.quorate.pmxcfs.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.pmxcfs.files.FileService;

/**
 * The answer to the request {@code health}, which the doctor sends every few seconds. Each line has a key, a space and a value, and a
 * reader skips the keys that it does not know.
 */
final class HealthReport {
    /** The checksum reads the whole tree while writes wait, so a larger tree is reported without one. */
    private static final long MAX_HASHED_BYTES = 2 << 20;

    private static final long MAX_HASHED_ENTRIES = 5000;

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
        lines.put("hidden", hiddenEntries);
        return lines.entrySet().stream()
                .map(line -> line.getKey() + ' ' + line.getValue().replaceAll("\\p{Cc}", " ") + '\n')
                .collect(Collectors.joining());
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(Integer::toUnsignedString).collect(Collectors.joining(" "));
    }
}
