package org.quorate.bench;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.system.Kind;

/**
 * What is compared: one column.
 *
 * @param kinds of the nodes, from node 1 on
 */
record Contender(String heading, Program program, List<Kind> kinds) {

    /** What runs on each node. */
    enum Program {
        DAEMON,
        /** What the flight recorder costs. */
        UNRECORDED_DAEMON,
        /** Applications that are the nodes themselves. */
        EMBEDDED,
        /** The sender is a member like most: its messages go by the sequencer on the last node. */
        JGROUPS,
        /** The sender is the sequencer, and has its own messages back without the network. */
        JGROUPS_SEQUENCER;

        boolean isDaemon() {
            return this == DAEMON || this == UNRECORDED_DAEMON;
        }
    }

    /** By its word in {@code --kinds}. */
    static Contender named(String word, int nodes) {
        List<Kind> ours = Collections.nCopies(nodes, Kind.QUORATE);
        return switch (word) {
            case "real" -> new Contender("corosync", Program.DAEMON, Collections.nCopies(nodes, Kind.REAL));
            case "quorate" -> new Contender("Quorate", Program.DAEMON, ours);
            case "unrecorded" -> new Contender(word, Program.UNRECORDED_DAEMON, ours);
            case "embedded" -> new Contender(word, Program.EMBEDDED, ours);
            case "jgroups" -> new Contender("JGroups", Program.JGROUPS, ours);
            case "jgroups-sequencer" -> new Contender("sequencer", Program.JGROUPS_SEQUENCER, ours);
            default -> {
                List<Kind> kinds = mixed(word);
                if (kinds.size() != nodes) {
                    throw new IllegalArgumentException(
                            "--kinds: " + word + " has " + kinds.size() + " nodes, but the rings have " + nodes);
                }
                yield new Contender(word, Program.DAEMON, kinds);
            }
        };
    }

    private static List<Kind> mixed(String word) {
        if (word.matches("[cq]+")) {
            return word.chars()
                    .mapToObj(letter -> letter == 'c' ? Kind.REAL : Kind.QUORATE)
                    .toList();
        }
        if (!word.matches("\\d\\d?\\+\\d\\d?")) {
            throw new IllegalArgumentException("--kinds: there is no kind '" + word + "'");
        }
        String[] counts = word.split("\\+");
        return Stream.concat(
                        Collections.nCopies(Integer.parseInt(counts[0]), Kind.REAL).stream(),
                        Collections.nCopies(Integer.parseInt(counts[1]), Kind.QUORATE).stream())
                .toList();
    }

    boolean hasCorosync() {
        return kinds.contains(Kind.REAL);
    }
}
