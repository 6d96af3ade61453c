package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A script in {@code resources/drills} that injects one fault into a cluster. {@code common.sh} there describes the header lines.
 *
 * @param name the file's name without its extension, which starts with two digits
 */
record FaultInjectionDrill(String name, String script) {
    /** The program that runs the ring on all three machines. */
    enum Ring {
        QUORATE,
        COROSYNC;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The cluster that a drill needs. Its nodes are the first machines. */
    enum ClusterKind {
        THREE(3),
        /** The third machine runs qnetd. */
        QDEVICE(2),
        TWO_NODE(2),
        /** The three nodes have HA services. */
        HA(3);

        final int nodes;

        ClusterKind(int nodes) {
            this.nodes = nodes;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static final Path HOME = Path.of("src/test/resources/drills");

    /** Returns all drills in their order, or those whose names match {@code -Dinterop.drills=REGEX}. */
    static List<FaultInjectionDrill> all() throws IOException {
        List<FaultInjectionDrill> drills = new ArrayList<>();
        try (Stream<Path> files = Files.list(HOME)) {
            for (Path file : files.sorted().toList()) {
                String name = String.valueOf(file.getFileName()).replace(".sh", "");
                if (name.matches("\\d\\d-.*") && isChosen(name)) {
                    drills.add(new FaultInjectionDrill(name, Files.readString(file)));
                }
            }
        }
        return drills;
    }

    static boolean isChosen(String name) {
        return name.matches(System.getProperty("interop.drills", ".*"));
    }

    /** Returns the drills that every check runs on a ring, unless {@code -Dinterop.drills} chooses others. */
    static List<FaultInjectionDrill> live(Ring ring) throws IOException {
        return all().stream()
                .filter(drill -> System.getProperty("interop.drills") != null
                        || drill.header("live").contains(ring.toString()))
                .toList();
    }

    /** Returns the functions of {@code common.sh}, for a cluster of this kind. */
    static String commonFunctions(ClusterKind kind) throws IOException {
        return "node_count=" + kind.nodes + '\n' + Files.readString(HOME.resolve("common.sh"));
    }

    private Stream<String> headerLines(String key) {
        return Pattern.compile("(?m)^# " + key + ": (.*)$")
                .matcher(script)
                .results()
                .map(line -> line.group(1));
    }

    private List<String> header(String key) {
        return headerLines(key).flatMap(line -> Stream.of(line.split("[ ,]+"))).toList();
    }

    ClusterKind cluster() {
        return header("cluster").stream()
                .findFirst()
                .map(kind -> ClusterKind.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_')))
                .orElse(ClusterKind.THREE);
    }

    /** Returns the links on which the cable of the drill's machine is pulled. */
    List<Integer> unpluggedLinks() {
        return header("unplug").stream().map(Integer::valueOf).toList();
    }

    /** Returns the codes that must be reported besides the first. */
    List<String> furtherFindings() {
        return header("also");
    }

    /** Returns what no advice and no command may contain. */
    List<Pattern> forbiddenAdvice() {
        return headerLines("never").map(Pattern::compile).toList();
    }

    boolean acceptsHeadline(String headline) {
        return headerLines("says")
                .allMatch(words -> Pattern.compile(words).matcher(headline).find());
    }

    boolean spendsCluster() {
        return header("spends").contains("cluster");
    }

    /** Returns the number of the machine that the script runs on. */
    int machine() {
        return Integer.parseInt(header("machine").getFirst());
    }

    /** Returns the number of the machine on which the doctor runs, which rotates from drill to drill. */
    int askedMachine() {
        if (namesAskedMachine()) {
            String asked = header("asked").getFirst();
            return asked.equals("there") ? machine() : Integer.parseInt(asked);
        }
        // A node that is cut off, or whose service alone has the wrong time, sees a different fault.
        return needsManualAction() ? 1 : 1 + Integer.parseInt(name.substring(0, 2)) % cluster().nodes;
    }

    boolean namesAskedMachine() {
        return !header("asked").isEmpty();
    }

    /** Returns the code that the doctor must name first. */
    String finding() {
        return header("finding").getFirst();
    }

    boolean isRecordedOn(Ring ring) {
        return header("recorded").contains(ring.toString());
    }

    /** Returns the shell text that runs some of the script's functions. */
    String call(String functions) throws IOException {
        return commonFunctions(cluster()) + script + '\n' + functions;
    }

    boolean needsManualAction() {
        return script.contains("by_hand() {");
    }

    /** Returns whether only a command of the doctor can end the fault. */
    boolean needsCommand() {
        return !needsManualAction() && unpluggedLinks().isEmpty();
    }

    boolean needsTidying() {
        return script.contains("tidy() {");
    }
}
