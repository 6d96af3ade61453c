package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.host.RawFileNames;

/** A real cgroup for the processes of one test. The test is skipped where it cannot be created. */
record ScratchGroup(ControlGroup group) implements AutoCloseable {
    static ScratchGroup named(String name) throws IOException {
        assumeTrue(
                Stream.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified")
                        .map(Path::of)
                        .anyMatch(
                                mount -> Files.isWritable(mount) && Files.exists(mount.resolve("cgroup.controllers"))),
                "this needs root and cgroups of version 2");
        ControlGroup group = new ControlGroup(RawFileNames.path(
                ControlGroup.of("/quorate-test-" + ProcessHandle.current().pid())
                                .directory()
                        + name));
        Files.createDirectory(group.directory());
        return new ScratchGroup(group);
    }

    /** Starts a command of bash in the cgroup. */
    void start(String command) throws IOException {
        Process process = new ProcessBuilder("bash", "-c", "read -r; exec " + command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(true)
                .start();
        Files.writeString(group.directory().resolve("cgroup.procs"), Long.toString(process.pid()));
        process.getOutputStream().close();
    }

    @FunctionalInterface
    interface Condition {
        boolean holds() throws IOException;
    }

    static void await(String what, Condition condition) throws IOException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("the time until " + what)
                    .isLessThan(Duration.ofSeconds(20));
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    void killAndWait() throws IOException {
        group.kill();
        await("the cgroup is empty", () -> !group.isPopulated());
    }

    @Override
    public void close() throws IOException {
        killAndWait();
        Files.delete(group.directory());
    }
}
