package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;

/** Runs a program of the machine for what it prints. What may hang in the kernel is left to one, for a thread of ours could not be ended. */
final class Tool {
    static final int MAX_OUTPUT_BYTES = Subprocess.MAX_OUTPUT_BYTES;

    private static final List<String> DIRECTORIES = List.of("/usr/sbin", "/usr/bin", "/sbin", "/bin");

    /** The children of programs that were ended, by the last argument. */
    private static final Map<String, List<ProcessHandle>> GIVEN_UP = new ConcurrentHashMap<>();

    private Tool() {}

    static boolean exists(String name) {
        return path(name).isPresent();
    }

    private static Optional<Path> path(String name) {
        return DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Whether one that was given up with this argument still waits in the kernel. Another would only wait beside it. */
    static boolean isStuckOn(String argument) {
        forgetExited();
        return isRemembered(argument);
    }

    /** Returns whether a program that timed out with this last argument still occupies memory here. */
    static boolean isRemembered(String argument) {
        return GIVEN_UP.containsKey(argument);
    }

    private static void forgetExited() {
        GIVEN_UP.values().removeIf(processes -> processes.stream().noneMatch(Tool::waitsInKernel));
    }

    /** Not one that is dead, and has not been fetched by its parent. */
    private static boolean waitsInKernel(ProcessHandle process) {
        return process.isAlive()
                && KernelFiles.text(Path.of("/proc/" + process.pid() + "/stat")).matches("(?s).*\\) [DS] .*");
    }

    /** @throws IOException if it fails, with its last words; {@link Budget.Late} if it has to be ended */
    static String output(Budget budget, String name, String... arguments) throws IOException {
        forgetExited();
        Path program = path(name).orElseThrow(() -> new IOException(name + " is not installed"));
        ProcessBuilder builder = Subprocess.builder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.environment().put("LC_ALL", "C");
        Subprocess.Ending ending;
        try {
            ending = Subprocess.run(builder, new byte[0], budget.left());
        } catch (Subprocess.TimedOut late) {
            GIVEN_UP.put(builder.command().getLast(), late.descendants());
            throw new Budget.Late();
        }
        if (ending.status() != 0) {
            List<String> lines = ending.errors().lines().toList();
            throw new IOException(lines.isEmpty() ? name + " has ended with " + ending.status() : lines.getLast());
        }
        return new String(ending.output(), UTF_8);
    }
}
