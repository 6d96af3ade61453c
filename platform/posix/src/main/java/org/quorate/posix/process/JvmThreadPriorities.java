package org.quorate.posix.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.posix.PosixException;

/**
 * Raises the priority of the threads for which a real-time thread may have to wait
 * (docs/internals/real-time.md#priorities). A garbage collection runs on the JVM's own thread, and cannot begin until
 * every running Java thread has got enough CPU time to stop.
 *
 * <p>No thread may get a lower real-time priority than the others. The JVM waits for some of its locks by calling
 * sched_yield in a loop, and the holder would never run again while such waiters occupy all cores.
 */
public final class JvmThreadPriorities {
    /** The names are cut to 15 bytes, as the kernel stores them. These threads work briefly, and on demand. */
    private static final Set<String> SERVICES = Set.of(
            "VM Thread",
            "VM Periodic Tas",
            "Reference Handl",
            "Finalizer",
            "Signal Dispatch",
            "Service Thread",
            "Monitor Deflati",
            "Notification Th",
            "Common-Cleaner");

    private static final Set<String> COMPILERS = Set.of("C1 CompilerThre", "C2 CompilerThre", "Training replay");

    @FunctionalInterface
    private interface Change {
        void apply(int thread) throws PosixException;
    }

    private JvmThreadPriorities() {}

    /** Puts the collector and the JVM's service threads under SCHED_RR with this priority. */
    public static void raiseServices(int priority) throws IOException {
        change(SERVICES::contains, thread -> CpuScheduling.roundRobin(thread, priority));
    }

    /**
     * Gives the compilers and the named thread the highest ordinary priority. They take no time slice of 100 ms from a
     * real-time thread, and still get the share of the CPU that the kernel reserves for ordinary threads.
     */
    public static void niceCompilersAnd(String name) throws IOException {
        change(
                each -> COMPILERS.contains(each) || each.equals(name),
                thread -> CpuScheduling.nice(thread, CpuScheduling.HIGHEST_NICE));
    }

    /** Sets the nice value of the collector, of the JVM's service threads and of the named threads. */
    public static void nice(int nice, Set<String> names) throws IOException {
        change(each -> SERVICES.contains(each) || names.contains(each), thread -> CpuScheduling.nice(thread, nice));
    }

    private static void change(Predicate<String> isWanted, Change change) throws IOException {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                try {
                    if (isWanted.test(
                            Files.readString(thread.resolve("comm"), ISO_8859_1).strip())) {
                        change.apply(idOf(thread));
                    }
                } catch (IOException e) {
                    // A thread may end at any time.
                    if (Files.exists(thread)) {
                        throw e;
                    }
                }
            }
        }
    }

    /** The directory's name would be another process's id if /proc belonged to an outer PID namespace. */
    private static int idOf(Path thread) throws IOException {
        for (String line : Files.readAllLines(thread.resolve("status"), ISO_8859_1)) {
            if (line.startsWith("NSpid:")) {
                return Integer.parseInt(line.substring(line.lastIndexOf('\t') + 1));
            }
        }
        return Integer.parseInt(String.valueOf(thread.getFileName()));
    }
}
