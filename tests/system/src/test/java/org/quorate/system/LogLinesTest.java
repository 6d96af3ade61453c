package org.quorate.system;

import static org.quorate.system.NodeImplementation.QUORATE;
import static org.quorate.system.NodeImplementation.REAL;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.LogComparisonScenario.Chapter;

/**
 * A corosync ring and a Quorate ring go through the same events, and their logs must match in text, level and order
 * within each subsystem, on each node and in each chapter. {@link Difference} lists what may differ.
 */
class LogLinesTest extends InteropTest {

    /** The lines that may differ between the implementations, each with its reason. */
    private enum Difference {
        BUILD(null, "MAIN", "Corosync built-in features: .*"),
        /** Where the limit cannot be raised, as in a container, Quorate still locks its memory if CAP_IPC_LOCK allows that. */
        MEMORY_LIMIT(null, "MAIN", "Could not increase RLIMIT_MEMLOCK, .*"),
        /** Quorate has no crypto plugins. */
        PLUGIN(REAL, "KNET", "common: crypto_nss.so has been loaded from .*"),
        /**
         * corosync logs these lines for every bad packet. Quorate logs them only for some, and adds the cause. A
         * separate assertion checks that both log them.
         */
        EACH_BAD_PACKET(null, "KNET", "nsscrypto: Digest does not match.*|rx: Unable to decrypt packet from .*"),
        BAD_PACKETS_WITH_CAUSE(
                QUORATE, "KNET", "node \\d+ \\(.* link \\d+\\): \\d+ packets that fail authentication: .*"),
        /** corosync does not distinguish a refused packet from a lost one. */
        NOBODY_LISTENS(QUORATE, "KNET", "node \\d+ \\(.* link \\d+\\): \\d+ packets refused: nobody listens .*"),
        RECORDING(QUORATE, "MAIN", "The last \\d+ inputs of this node are recorded in .*"),
        /**
         * Link 0 carries the data. If data arrives before the last pong, both implementations mark the link up without
         * this line.
         */
        UP_BEFORE_DATA(null, "KNET", "rx: host: \\d+ link: 0 is up"),
        /** These two lines depend on the load of the machine, not on the implementation. */
        STANDSTILL(null, "MAIN", "Corosync main process was not scheduled .*"),
        RETRANSMISSION(null, "TOTEM", "Retransmit List: .*");

        private final @Nullable NodeImplementation only;
        private final String subsystem;
        private final Pattern text;

        Difference(@Nullable NodeImplementation only, String subsystem, String text) {
            this.only = only;
            this.subsystem = subsystem;
            this.text = Pattern.compile(text);
        }

        boolean covers(NodeImplementation implementation, LogLine line) {
            return (only == null || only == implementation)
                    && line.subsystem().equals(subsystem)
                    && text.matcher(line.text()).matches();
        }
    }

    /**
     * These patterns find the subject of a KNET line. Several threads of corosync write such lines, so only lines about
     * one subject have a fixed order.
     */
    private static final Pattern OF_LINK = Pattern.compile(".*host: (\\d+) link: (\\d+) .*");

    private static final Pattern OF_JOINED_LINK =
            Pattern.compile("link: Resetting MTU for link (\\d+) because host (\\d+) joined");
    private static final String KNET = "KNET";
    private static final String LINK = "KNET link ";
    private static final String HOST = "KNET host ";
    private static final String BAD_DIGEST = "nsscrypto: Digest does not match. Check crypto key and configuration.";
    private static final Pattern OF_HOST = Pattern.compile("host: host: (\\d+) .*");

    @Test
    @Tag("soak")
    void bothKindsTellTheSameStoryInTheSameWords() {
        try (LogComparisonScenario real = new LogComparisonScenario(REAL);
                LogComparisonScenario ours = new LogComparisonScenario(QUORATE)) {
            CompletableFuture<Void> other = BackgroundTasks.run(real::run);
            ours.run();
            other.join();
            SoftAssertions all = new SoftAssertions();
            int compared = 0;
            for (Chapter chapter : Chapter.values()) {
                for (int node : LogComparisonScenario.nodes()) {
                    Map<String, List<LogLine>> expected = bySubject(REAL, chapter, node, real.lines(chapter, node));
                    Map<String, List<LogLine>> actual = bySubject(QUORATE, chapter, node, ours.lines(chapter, node));
                    compared += expected.values().stream().mapToInt(List::size).sum();
                    if (chapter == Chapter.RELOAD) {
                        // corosync may lose lines during a reload (spec 50 §8.1), so Quorate's log only has to contain
                        // all that corosync's has.
                        expected.forEach((subject, lines) -> all.assertThat(actual.getOrDefault(subject, List.of()))
                                .as("%s at node %d, %s", chapter, node, subject)
                                .containsSubsequence(lines));
                    } else {
                        all.assertThat(describe(actual))
                                .as("%s at node %d", chapter, node)
                                .isEqualTo(describe(expected));
                    }
                }
            }
            for (int node : LogComparisonScenario.nodes()) {
                for (LogComparisonScenario story : List.of(real, ours)) {
                    all.assertThat(story.lines(Chapter.WRONG_KEY, node))
                            .as("wrong key, node %d of %s", node, story)
                            .contains(new LogLine("error", "KNET", BAD_DIGEST))
                            .anyMatch(line -> line.text().startsWith("rx: Unable to decrypt packet from 10.77."));
                }
            }
            all.assertAll();
            note("log lines: " + compared + " alike in " + Chapter.values().length + " chapters");
        }
    }

    private static String describe(Map<String, List<LogLine>> lines) {
        return lines.entrySet().stream()
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.getKey()), entry.getValue().stream().map(line -> "  " + line)))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, List<LogLine>> bySubject(
            NodeImplementation implementation, Chapter chapter, int node, List<LogLine> lines) {
        Map<String, List<LogLine>> subjects = new TreeMap<>();
        for (LogLine line : lines) {
            if (Stream.of(Difference.values()).noneMatch(difference -> difference.covers(implementation, line))) {
                subjects.computeIfAbsent(subject(line), _ -> new ArrayList<>()).add(line);
            }
        }
        // How often corosync's threads compute the best link and the global MTU varies, but the result does not.
        subjects.forEach((subject, found) -> {
            if (subject.startsWith(HOST)) {
                found.subList(0, found.size() - 1).clear();
            } else if (subject.equals(KNET)) {
                dropRepeats(found);
            }
        });
        // It also varies whether one of those threads visits the local node before its own link is up.
        subjects.remove(HOST + node);
        if (implementation == REAL && stops(chapter, node)) {
            // corosync takes its links down one by one and logs each. Quorate closes all at once.
            subjects.keySet().removeIf(subject -> subject.startsWith(KNET));
        }
        return subjects;
    }

    private static boolean stops(Chapter chapter, int node) {
        return (chapter == Chapter.LEAVES && node == 3) || (chapter == Chapter.STOPPED && node == 1);
    }

    private static void dropRepeats(List<LogLine> lines) {
        for (int i = lines.size() - 1; i > 0; i--) {
            if (lines.get(i).equals(lines.get(i - 1))) {
                lines.remove(i);
            }
        }
    }

    private static String subject(LogLine line) {
        Matcher link = OF_LINK.matcher(line.text());
        Matcher joined = OF_JOINED_LINK.matcher(line.text());
        Matcher host = OF_HOST.matcher(line.text());
        if (!line.subsystem().equals(KNET)) {
            return line.subsystem();
        } else if (link.matches()) {
            return LINK + link.group(2) + " of " + link.group(1);
        } else if (joined.matches()) {
            return LINK + joined.group(1) + " of " + joined.group(2);
        } else if (host.matches()) {
            return HOST + host.group(1);
        }
        return KNET;
    }
}
