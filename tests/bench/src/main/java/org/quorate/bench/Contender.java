package org.quorate.bench;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.system.Kind;

/**
 * A configuration that the benchmark compares, shown as one column.
 *
 * @param kinds the implementation of each node, starting with node 1
 */
record Contender(String heading, Program program, List<Kind> kinds) {

    /** The program that runs on each node. */
    enum Program {
        DAEMON,
        /** The daemon without its flight recorder, which shows what the recorder costs. */
        UNRECORDED_DAEMON,
        /** An application that embeds a Quorate node. */
        EMBEDDED,
        /** JGroups with an ordinary member as the sender. Its messages go through the sequencer on the last node. */
        JGROUPS,
        /** JGroups with the sequencer as the sender, which receives its own messages without the network. */
        JGROUPS_SEQUENCER;

        boolean isDaemon() {
            return this == DAEMON || this == UNRECORDED_DAEMON;
        }
    }

    /** Parses a word of {@code --kinds}. */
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
            throw new IllegalArgumentException("--kinds: unknown kind '" + word + "'");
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
