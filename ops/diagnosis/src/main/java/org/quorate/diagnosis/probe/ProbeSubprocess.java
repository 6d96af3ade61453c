package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.host.ProcStat;
import org.quorate.host.Subprocess;

/**
 * Runs an external program and returns its output. Anything that may hang in the kernel is run this way, because a
 * thread of this process could not be killed.
 */
public final class ProbeSubprocess {
    static final int MAX_OUTPUT_BYTES = Subprocess.MAX_OUTPUT_BYTES;

    private static final List<String> DIRECTORIES = List.of("/usr/sbin", "/usr/bin", "/sbin", "/bin");

    /** The child processes of programs that timed out, by the program's last argument. */
    private static final Map<String, List<ProcessHandle>> GIVEN_UP = new ConcurrentHashMap<>();

    private ProbeSubprocess() {}

    public static boolean exists(String name) {
        return path(name).isPresent();
    }

    static Optional<Path> path(String name) {
        return DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Returns whether a program that timed out with this last argument is still blocked in the kernel. A second one
     * would only block as well.
     */
    public static boolean isStuckOn(String argument) {
        forgetExited();
        return isRemembered(argument);
    }

    /** Returns whether a program that timed out with this last argument still occupies memory here. */
    static boolean isRemembered(String argument) {
        return GIVEN_UP.containsKey(argument);
    }

    private static void forgetExited() {
        GIVEN_UP.values().removeIf(processes -> processes.stream().noneMatch(ProbeSubprocess::waitsInKernel));
    }

    /** Returns whether the process is sleeping in the kernel. A zombie does not count. */
    private static boolean waitsInKernel(ProcessHandle process) {
        return process.isAlive()
                && ProcStat.readIfVisible(Path.of("/proc/" + process.pid()))
                        .filter(ProcStat::isSleeping)
                        .isPresent();
    }

    /**
     * Runs a program and returns its standard output.
     *
     * @throws IOException with the last line of its error output if it fails; a {@link ProbeDeadline.DeadlineExceededException} if it times out and
     *     is killed
     */
    public static String output(ProbeDeadline probeDeadline, String name, String... arguments) throws IOException {
        Subprocess.ProcessResult processResult = run(probeDeadline, new byte[0], name, arguments);
        if (processResult.status() != 0) {
            List<String> lines = processResult.errors().lines().toList();
            throw new IOException(
                    lines.isEmpty() ? name + " exited with status " + processResult.status() : lines.getLast());
        }
        return new String(processResult.output(), UTF_8);
    }

    /** Runs a program with this standard input, and returns its result whatever its exit status is. */
    public static Subprocess.ProcessResult run(
            ProbeDeadline probeDeadline, byte[] input, String name, String... arguments) throws IOException {
        forgetExited();
        Path program = path(name).orElseThrow(() -> new IOException(name + " is not installed"));
        ProcessBuilder builder = Subprocess.builder(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList());
        builder.environment().put("LC_ALL", "C");
        try {
            return Subprocess.run(builder, input, probeDeadline.left(), probeDeadline::nextWaitNanos);
        } catch (Subprocess.TimedOutException late) {
            GIVEN_UP.put(builder.command().getLast(), late.descendants());
            throw probeDeadline.exceeded();
        }
    }
}
