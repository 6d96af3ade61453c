package org.quorate.ha.daemons;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An upgrade replaces the Java runtime while the manager and the guard run, and both must still be able to start programs. Here the
 * launcher starts a probe with their JVM options, in a runtime that has lost its {@code jspawnhelper}.
 */
class RuntimeUpgradeTest {
    private static final String LAUNCH = """
            cp -r ../../packaging/launcher ../../packaging/jvm "$1"
            cp -rs "$JDK/lib/." "$1/runtime/lib"
            rm "$1/runtime/lib/jspawnhelper"
            chmod +x "$1/runtime/bin/java"
            sh "$1/launcher" "$2"
            rm -r "$1/runtime/lib"
            """;

    @TempDir
    Path home;

    /** Starts a program, and prints its exit status. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            System.out.println(
                    "exit status " + new ProcessBuilder("true").start().waitFor());
        }
    }

    /** The launcher passes the two files with JVM options first. */
    @BeforeEach
    void installRuntime() throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("runtime/bin")).resolve("java"), """
                #!/bin/sh
                exec "$JDK/bin/java" "$1" "$2" "-Djava.home=${0%/bin/java}" -cp target/test-classes "$PROBE"
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ha", "watchdog-mux"})
    void theManagerAndTheGuardStillStartPrograms(String program) throws Exception {
        assertThat(launch(program)).contains("exit status 0");
    }

    @Test
    void aJvmWithoutTheirOptionsCannot() throws Exception {
        assertThat(launch("simulate")).contains("Cannot run program");
    }

    private String launch(String program) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", LAUNCH, "launch", home.toString(), program);
        builder.environment().put("JDK", System.getProperty("java.home"));
        builder.environment().put("PROBE", Probe.class.getName());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
