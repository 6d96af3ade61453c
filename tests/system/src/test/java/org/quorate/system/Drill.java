package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A script of {@code resources/drills} that breaks a cluster in one way.
 *
 * @param machine that it runs on
 * @param finding the code that the doctor has to name first
 * @param runs {@code check}: in every run of the tests; {@code real}: there on a ring of corosync, too; {@code soak}: on both in the long run
 */
record Drill(String name, int machine, String finding, List<String> runs, String script) {
    private static final Path HOME = Path.of("src/test/resources/drills");

    /** In their order; {@code -Dinterop.drills=REGEX} chooses among all by name. */
    static List<Drill> of(String run) throws IOException {
        String chosen = System.getProperty("interop.drills");
        List<Drill> drills = new ArrayList<>();
        try (Stream<Path> files = Files.list(HOME)) {
            for (Path file :
                    files.filter(each -> !each.endsWith("common.sh")).sorted().toList()) {
                String text = Files.readString(file);
                drills.add(new Drill(
                        String.valueOf(file.getFileName()).replace(".sh", ""),
                        Integer.parseInt(header(text, "machine")),
                        header(text, "finding"),
                        List.of(header(text, "runs").split(" ")),
                        Files.readString(HOME.resolve("common.sh")) + text));
            }
        }
        return drills.stream()
                .filter(drill -> chosen == null ? drill.runs.contains(run) : drill.name.matches(chosen))
                .toList();
    }

    private static String header(String text, String name) {
        return Pattern.compile("(?m)^# " + name + ": (.*)$")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** The line for a shell that runs one of its functions. */
    String call(String function) {
        return script + '\n' + function;
    }

    boolean needsHands() {
        return script.contains("by_hand() {\n");
    }
}
