package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.quorate.host.Subprocess;

/** Runs a program of the machine for what it prints. What may hang in the kernel is left to one, for a thread of ours could not be ended. */
final class Tool {
    static final int MAX_OUTPUT_BYTES = 16 << 20;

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
        GIVEN_UP.values().removeIf(processes -> processes.stream().noneMatch(Tool::waitsInKernel));
        return GIVEN_UP.containsKey(argument);
    }

    /** Not one that is dead, and has not been fetched by its parent. */
    private static boolean waitsInKernel(ProcessHandle process) {
        return process.isAlive()
                && KernelFiles.text(Path.of("/proc/" + process.pid() + "/stat")).matches("(?s).*\\) [DS] .*");
    }

    /** @throws IOException if it fails, with its last words; {@link Budget.Late} if it has to be ended */
    static String output(Budget budget, String name, String... arguments) throws IOException {
        Path program = path(name).orElseThrow(() -> new IOException(name + " is not installed"));
        ProcessBuilder builder = Subprocess.builder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.environment().put("LC_ALL", "C");
        Process process = builder.redirectInput(new File("/dev/null")).start();
        try {
            Future<byte[]> errors =
                    Budget.begin(name, () -> process.getErrorStream().readNBytes(MAX_OUTPUT_BYTES));
            byte[] output = budget.await(
                    Budget.begin(name, () -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES)));
            if (budget.await(process.onExit()).exitValue() != 0) {
                List<String> lines =
                        new String(budget.await(errors), UTF_8).strip().lines().toList();
                throw new IOException(
                        lines.isEmpty() ? name + " has ended with " + process.exitValue() : lines.getLast());
            }
            return new String(output, UTF_8);
        } finally {
            if (process.isAlive()) {
                // by their handles: closing the streams would wait for who reads them
                List<ProcessHandle> children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
                GIVEN_UP.put(builder.command().getLast(), children);
            }
        }
    }
}
