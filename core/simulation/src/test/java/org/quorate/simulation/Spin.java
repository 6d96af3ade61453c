package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the model checker Spin on a Promela model, in an empty directory. Macros are given as {@code NAME} or {@code NAME=VALUE}. */
public final class Spin {
    private static final Path MODELS = Path.of("src/test/resources/models");

    private Spin() {}

    public static void assumeInstalled() {
        assumeTrue(
                Stream.of("spin", "gcc").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "the packages spin and gcc are needed");
    }

    /** Asserts that a search of all states finds no error, and prints their number. */
    public static void assertHolds(Path work, String model, String... macros) throws IOException, InterruptedException {
        String report = search(work, model, macros);
        assertThat(report).contains("errors: 0").doesNotContain("Search not completed", "depth too small");
        report.lines()
                .filter(line -> line.contains("states, stored"))
                .forEach(line -> System.out.println(model + " " + String.join(" ", macros) + line));
    }

    /** Asserts that the search finds a counterexample. */
    public static void assertViolated(Path work, String model, String... macros)
            throws IOException, InterruptedException {
        assertThat(search(work, model, macros)).contains("assertion violated", "errors: 1");
    }

    private static String search(Path work, String model, String... macros) throws IOException, InterruptedException {
        Files.copy(MODELS.resolve(model), work.resolve(model));
        List<String> generate = new ArrayList<>(List.of("spin"));
        Stream.of(macros).forEach(macro -> generate.add("-D" + macro));
        generate.addAll(List.of("-a", model));
        String _ = run(work, generate.toArray(String[]::new));
        String _ = run(work, "gcc", "-O1", "-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=2000", "-o", "pan", "pan.c");
        return run(work, work.resolve("pan").toString(), "-m2000000", "-w24", "-n");
    }

    private static String run(Path work, String... command) throws IOException, InterruptedException {
        Path log = work.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(40, TimeUnit.MINUTES))
                    .as("%s ends", command[0])
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as("%s: %s", command[0], output).isZero();
        return output;
    }
}
