package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The base class of the tests that run {@code quorate up} and related commands, as root or another user, in private
 * namespaces.
 */
abstract class LocalClusterTest extends InteropTest {
    static final int LIMIT_SECONDS = 60;

    /**
     * This user may read whatever root may, because the classes may be in root's home directory, but has no other
     * privileges.
     */
    private static final List<String> NOBODY = List.of(
            "setpriv",
            "--reuid=65534",
            "--regid=65534",
            "--clear-groups",
            "--inh-caps=+dac_read_search",
            "--ambient-caps=+dac_read_search");

    Path work = Path.of("");
    Path launcher = work;
    Path cluster = work;
    private Optional<Process> keeper = Optional.empty();
    private List<String> user = List.of();

    @BeforeEach
    final void makeNameSpaces() throws IOException {
        requireMount();
        // The name is short because the length of socket paths is limited.
        work = Files.createTempDirectory("up");
        launcher = work.resolve("quorate");
        cluster = work.resolve("c");
        Files.writeString(
                launcher, JavaCommand.LAUNCHER.map(this::installedLauncher).orElseGet(this::classPathLauncher));
        ExternalCommand.of("chmod", "755", work.toString(), launcher.toString()).output();
        Process process = new ProcessBuilder("unshare", "-n", "-m", "sleep", "900").start();
        keeper = Optional.of(process);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        // Before that, nsenter would enter the namespaces of this machine, or one whose mounts are still shared with
        // it.
        Deadline.seconds(LIMIT_SECONDS)
                .await(
                        "the namespaces to exist",
                        () -> process.info().command().orElse("").endsWith("/sleep"));
        ExternalCommand.Outcome loopback = in("ip", "link", "set", "lo", "up");
        assertThat(loopback.succeeded()).as("%s", loopback).isTrue();
    }

    /** Returns a launcher script that makes a directory of this test the default directory of the local cluster. */
    private String installedLauncher(String installed) {
        return """
                #!/bin/sh
                export XDG_RUNTIME_DIR=%s
                exec %s "$@"
                """.formatted(work, installed);
    }

    private String classPathLauncher() {
        return """
                #!/bin/sh
                case $1 in
                daemon) shift; set -- %s "$@" ;;
                pmxcfs) shift; set -- %s "$@" ;;
                *) set -- %s "$@" ;;
                esac
                java=$1
                shift
                exec "$java" "-Dorg.quorate.launcher=%s" "-Djava.io.tmpdir=%s" "$@"
                """.formatted(
                        quoted(JavaCommand.daemon(false)),
                        quoted(JavaCommand.pmxcfs()),
                        quoted(JavaCommand.quorate()),
                        launcher,
                        work);
    }

    /** Quotes each word for the shell. */
    private static String quoted(List<String> words) {
        return String.join(" ", words.stream().map(word -> "'" + word + "'").toList());
    }

    /** Runs a command in the namespaces as root. */
    final ExternalCommand.Outcome in(String... words) {
        List<String> all = new ArrayList<>(List.of(
                "nsenter", "-n", "-m", "-t", Long.toString(keeper.orElseThrow().pid())));
        all.addAll(List.of(words));
        return new ExternalCommand(all).run(2 * LIMIT_SECONDS);
    }

    /** Runs a command in the namespaces as the test's user. */
    final ExternalCommand.Outcome as(String... words) {
        return in(Stream.concat(user.stream(), Stream.of(words)).toArray(String[]::new));
    }

    final ExternalCommand.Outcome quorate(String... words) {
        return as(Stream.concat(
                        Stream.concat(Stream.of(launcher.toString()), Stream.of(words)),
                        Stream.of("--dir", cluster.toString()))
                .toArray(String[]::new));
    }

    /** Runs {@code quorate} without naming a local cluster, as for the machine's own node. */
    final ExternalCommand.Outcome machines(String... words) {
        return as(
                Stream.concat(Stream.of(launcher.toString()), Stream.of(words)).toArray(String[]::new));
    }

    /** Starts a program in the namespaces as root. The returned process is that of the program itself. */
    final Process start(Path output, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "nsenter", "-n", "-m", "-t", Long.toString(keeper.orElseThrow().pid())));
        all.addAll(List.of(words));
        Process process = new ProcessBuilder(all)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process;
    }

    final Process startMachines(Path output, String... words) throws IOException {
        return start(
                output,
                Stream.concat(Stream.of(launcher.toString()), Stream.of(words)).toArray(String[]::new));
    }

    final void succeed(String... words) {
        ExternalCommand.Outcome outcome = quorate(words);
        assertThat(outcome.exit()).as("%s: %s", List.of(words), outcome).isZero();
    }

    /** Returns the processes whose command lines contain the directory of the local cluster. */
    final List<Long> processes() {
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> {
                    try {
                        return Files.readString(Path.of("/proc/" + pid + "/cmdline"))
                                .contains(cluster.toString() + "/");
                    } catch (IOException gone) {
                        return false;
                    }
                })
                .toList();
    }

    @AfterEach
    final void endAll() throws IOException {
        for (long pid : processes()) {
            ProcessHandle.of(pid).ifPresent(process -> {
                process.destroyForcibly();
                process.onExit().join();
            });
        }
        keeper.ifPresent(Process::destroyForcibly);
        Files.walkFileTree(work, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path left, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(left);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Makes all further commands run as an unprivileged user. */
    final void becomeNobody() {
        assumeTrue(ExternalCommand.of("sh", "-c", "command -v setpriv").run().succeeded(), "setpriv is needed");
        ExternalCommand.of("chown", "65534:65534", work.toString()).output();
        user = NOBODY;
    }
}
