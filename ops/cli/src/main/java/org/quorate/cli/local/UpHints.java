package org.quorate.cli.local;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cli.playground.Playground;
import org.quorate.cli.target.LocalCluster;

/** What {@code quorate up} says at its end: commands that can be typed as they stand. */
final class UpHints {
    private final LocalCluster local;
    private final Playground playground;

    UpHints(LocalCluster local, Playground playground) {
        this.local = local;
        this.playground = playground;
    }

    @Override
    public String toString() {
        int nodes = playground.nodes().size();
        StringBuilder text = new StringBuilder("Files:   " + playground.directory() + "\n");
        // with a node: without one the machine's own cluster is meant, if there is one
        text.append(line("Look:", "status --node 1", "links --node 1", "logs 1"));
        if (nodes > 1) {
            String all = playground.nodes().stream()
                    .limit(nodes - 1)
                    .map(each -> Integer.toString(each.id()))
                    .collect(Collectors.joining(","));
            text.append(line("Try:", "kill " + nodes, "start " + nodes, "partition " + all + "/" + nodes, "heal"));
            text.append("         %d of %d nodes have quorum, fewer have not: then nothing can be changed.%n"
                    .formatted(nodes / 2 + 1, nodes));
        }
        text.append(line("C tools:", "exec" + local.option() + " 1 corosync-quorumtool -s"));
        return text.append(line("Stop:", "down")).toString();
    }

    /** On one line, or on one each if they are long. */
    private String line(String label, String... commands) {
        String suffix = label.startsWith("C ") ? "" : local.option();
        List<String> words = Arrays.stream(commands)
                .map(command -> "quorate " + command + suffix)
                .toList();
        return "%-9s".formatted(label) + String.join(suffix.isEmpty() ? "   " : "\n         ", words) + "\n";
    }
}
