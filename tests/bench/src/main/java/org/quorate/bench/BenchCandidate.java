package org.quorate.bench;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.system.NodeImplementation;

/**
 * A configuration that the benchmark compares, shown as one column.
 *
 * @param kinds the implementation of each node, starting with node 1
 */
record BenchCandidate(String heading, Program program, List<NodeImplementation> kinds) {

    /** The program that runs on each node. */
    enum Program {
        DAEMON,
        /** The programs of another build of Quorate. */
        BASELINE,
        /** The daemon without its flight recorder, which shows what the recorder costs. */
        UNRECORDED_DAEMON,
        /** An application that embeds a Quorate node. */
        EMBEDDED,
        /** JGroups with an ordinary member as the sender. Its messages go through the sequencer on the last node. */
        JGROUPS,
        /** JGroups with the sequencer as the sender, which receives its own messages without the network. */
        JGROUPS_SEQUENCER;

        boolean isDaemon() {
            return this == DAEMON || this == BASELINE || this == UNRECORDED_DAEMON;
        }
    }

    /** Parses a word of {@code --kinds}. */
    static BenchCandidate named(String word, int nodes) {
        List<NodeImplementation> ours = Collections.nCopies(nodes, NodeImplementation.QUORATE);
        return switch (word) {
            case "real" ->
                new BenchCandidate("corosync", Program.DAEMON, Collections.nCopies(nodes, NodeImplementation.REAL));
            case "quorate" -> new BenchCandidate("Quorate", Program.DAEMON, ours);
            case "baseline" -> new BenchCandidate(word, Program.BASELINE, ours);
            case "unrecorded" -> new BenchCandidate(word, Program.UNRECORDED_DAEMON, ours);
            case "embedded" -> new BenchCandidate(word, Program.EMBEDDED, ours);
            case "jgroups" -> new BenchCandidate("JGroups", Program.JGROUPS, ours);
            case "jgroups-sequencer" -> new BenchCandidate("sequencer", Program.JGROUPS_SEQUENCER, ours);
            default -> {
                List<NodeImplementation> kinds = mixed(word);
                if (kinds.size() != nodes) {
                    throw new IllegalArgumentException(
                            "--kinds: " + word + " has " + kinds.size() + " nodes, but the rings have " + nodes);
                }
                yield new BenchCandidate(word, Program.DAEMON, kinds);
            }
        };
    }

    private static List<NodeImplementation> mixed(String word) {
        if (word.matches("[cq]+")) {
            return word.chars()
                    .mapToObj(letter -> letter == 'c' ? NodeImplementation.REAL : NodeImplementation.QUORATE)
                    .toList();
        }
        if (!word.matches("\\d\\d?\\+\\d\\d?")) {
            throw new IllegalArgumentException("--kinds: unknown kind '" + word + "'");
        }
        String[] counts = word.split("\\+");
        return Stream.concat(
                        Collections.nCopies(Integer.parseInt(counts[0]), NodeImplementation.REAL).stream(),
                        Collections.nCopies(Integer.parseInt(counts[1]), NodeImplementation.QUORATE).stream())
                .toList();
    }

    int nodes() {
        return kinds.size();
    }

    boolean isBaseline() {
        return program == Program.BASELINE;
    }

    boolean hasCorosync() {
        return kinds.contains(NodeImplementation.REAL);
    }
}
