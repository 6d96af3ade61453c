package org.quorate.cli.local;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;

/** The hints that {@code quorate up} prints at the end: commands that can be copied and run as they are. */
final class UpCommandHints {
    private final LocalClusterOption local;
    private final LocalClusterDirectory localClusterDirectory;

    UpCommandHints(LocalClusterOption local, LocalClusterDirectory directory) {
        this.local = local;
        this.localClusterDirectory = directory;
    }

    @Override
    public String toString() {
        int nodes = localClusterDirectory.nodes().size();
        StringBuilder text = new StringBuilder("Files:   " + localClusterDirectory.directory() + "\n");
        // Name a node, because otherwise the commands would address the machine's own cluster, if it has one.
        text.append(line("Look:", "status --node 1", "links --node 1", "logs 1"));
        if (nodes > 1) {
            String all = localClusterDirectory.nodes().stream()
                    .limit(nodes - 1)
                    .map(each -> Integer.toString(each.id()))
                    .collect(Collectors.joining(","));
            text.append(line("Try:", "kill " + nodes, "start " + nodes, "partition " + all + "/" + nodes, "heal"));
            text.append("         Quorum needs %d of %d nodes. With fewer, nothing can be changed.%n"
                    .formatted(nodes / 2 + 1, nodes));
        }
        text.append(line("C tools:", "exec" + local.option() + " 1 corosync-quorumtool -s"));
        return text.append(line("Stop:", "down")).toString();
    }

    /** Formats the commands on one line or, if they need {@code --dir}, on one line each. */
    private String line(String label, String... commands) {
        String suffix = label.startsWith("C ") ? "" : local.option();
        List<String> words = Arrays.stream(commands)
                .map(command -> "quorate " + command + suffix)
                .toList();
        return "%-9s".formatted(label) + String.join(suffix.isEmpty() ? "   " : "\n         ", words) + "\n";
    }
}
