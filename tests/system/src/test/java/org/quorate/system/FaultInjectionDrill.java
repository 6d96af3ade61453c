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

    private static final Path HOME = Path.of("src/test/resources/drills");

    /** Returns all drills in their order, or those whose names match {@code -Dinterop.drills=REGEX}. */
    static List<FaultInjectionDrill> all() throws IOException {
        String chosen = System.getProperty("interop.drills", ".*");
        List<FaultInjectionDrill> drills = new ArrayList<>();
        try (Stream<Path> files = Files.list(HOME)) {
            for (Path file : files.sorted().toList()) {
                String name = String.valueOf(file.getFileName()).replace(".sh", "");
                if (name.matches("\\d\\d-.*") && name.matches(chosen)) {
                    drills.add(new FaultInjectionDrill(name, read(name)));
                }
            }
        }
        return drills;
    }

    /** Returns the drills that every check runs on a ring, unless {@code -Dinterop.drills} chooses others. */
    static List<FaultInjectionDrill> live(Ring ring) throws IOException {
        return all().stream()
                .filter(drill -> System.getProperty("interop.drills") != null
                        || drill.header("live").contains(ring.toString()))
                .toList();
    }

    /** Returns the shell script that runs a function of {@code restore.sh}. */
    static String restoreCall(String function) throws IOException {
        return read("restore") + '\n' + function;
    }

    private static String read(String name) throws IOException {
        return Files.readString(HOME.resolve("common.sh")) + Files.readString(HOME.resolve(name + ".sh"));
    }

    private List<String> header(String key) {
        return Pattern.compile("(?m)^# " + key + ": (.*)$")
                .matcher(script)
                .results()
                .flatMap(line -> Stream.of(line.group(1).split("[ ,]+")))
                .toList();
    }

    /** Returns the number of the machine that the script runs on. */
    int machine() {
        return Integer.parseInt(header("machine").getFirst());
    }

    /** Returns the number of the machine on which the doctor runs, which rotates from drill to drill. */
    int askedMachine() {
        // A node that is cut off, or whose service alone has the wrong time, sees a different fault.
        if (needsManualAction()) {
            return 1;
        }
        return header("asked").contains("there") ? machine() : 1 + Integer.parseInt(name.substring(0, 2)) % 3;
    }

    /** Returns the code that the doctor must name first. */
    String finding() {
        return header("finding").getFirst();
    }

    boolean isRecordedOn(Ring ring) {
        return header("recorded").contains(ring.toString());
    }

    /** Returns the shell text that runs some of the script's functions. */
    String call(String functions) {
        return script + '\n' + functions;
    }

    boolean needsManualAction() {
        return script.contains("by_hand() {\n");
    }

    boolean needsTidying() {
        return script.contains("tidy() {\n");
    }
}
