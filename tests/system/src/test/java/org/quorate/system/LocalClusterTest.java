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

/** Tests that type {@code quorate up} and what goes with it, as root or another user, in name spaces of their own. */
abstract class LocalClusterTest extends InteropTest {
    static final int LIMIT_SECONDS = 60;

    /** He may read what root may, because the classes may be in root's home, and nothing else. */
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
        // short, for the names of sockets
        work = Files.createTempDirectory("up");
        launcher = work.resolve("quorate");
        cluster = work.resolve("c");
        Files.writeString(
                launcher, JavaCommand.LAUNCHER.map(this::installedLauncher).orElseGet(this::classPathLauncher));
        Command.of("chmod", "755", work.toString(), launcher.toString()).output();
        Process process = new ProcessBuilder("unshare", "-n", "-m", "sleep", "900").start();
        keeper = Optional.of(process);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        // Before that, nsenter would enter the name spaces of this machine, or one whose mounts are still shared with
        // it.
        Deadline.seconds(LIMIT_SECONDS)
                .await("name spaces", () -> process.info().command().orElse("").endsWith("/sleep"));
        Command.Outcome loopback = in("ip", "link", "set", "lo", "up");
        assertThat(loopback.succeeded()).as("%s", loopback).isTrue();
    }

    /** The default directory of a local cluster is one of this test's own. */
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

    /** Each word by itself, as the shell reads them. */
    private static String quoted(List<String> words) {
        return String.join(" ", words.stream().map(word -> "'" + word + "'").toList());
    }

    /** In the name spaces, as root. */
    final Command.Outcome in(String... words) {
        List<String> all = new ArrayList<>(List.of(
                "nsenter", "-n", "-m", "-t", Long.toString(keeper.orElseThrow().pid())));
        all.addAll(List.of(words));
        return new Command(all).run(2 * LIMIT_SECONDS);
    }

    /** In the name spaces, as the user. */
    final Command.Outcome as(String... words) {
        return in(Stream.concat(user.stream(), Stream.of(words)).toArray(String[]::new));
    }

    final Command.Outcome quorate(String... words) {
        return as(Stream.concat(
                        Stream.concat(Stream.of(launcher.toString()), Stream.of(words)),
                        Stream.of("--dir", cluster.toString()))
                .toArray(String[]::new));
    }

    /** As one types it who means no local cluster. */
    final Command.Outcome machines(String... words) {
        return as(
                Stream.concat(Stream.of(launcher.toString()), Stream.of(words)).toArray(String[]::new));
    }

    /** Starts a program in the name spaces, as root; its number is that of the process. */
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
        Command.Outcome outcome = quorate(words);
        assertThat(outcome.exit()).as("%s: %s", List.of(words), outcome).isZero();
    }

    /** Processes that have the folder on their command lines. */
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

    /** From here on the commands are those of a user without privileges. */
    final void becomeNobody() {
        assumeTrue(Command.of("sh", "-c", "command -v setpriv").run().succeeded(), "setpriv is needed");
        Command.of("chown", "65534:65534", work.toString()).output();
        user = NOBODY;
    }
}
