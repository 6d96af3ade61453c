package org.quorate.posix.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.quorate.posix.PosixException;
import org.quorate.posix.Syscall;
import org.quorate.posix.libc.Libc;

/**
 * Sets the CPU scheduling of the thread that handles the token (spec 50 §2.4). On Linux, scheduling is per thread, so
 * call these methods from the event loop's thread. Threads that it starts afterwards inherit the policy; the JVM's
 * threads keep theirs until {@link JvmThreadPriorities} changes it.
 */
public final class CpuScheduling {
    /** The nice value with the highest priority. */
    public static final int HIGHEST_NICE = -20;

    private static final MethodHandle SCHED_GET_PRIORITY_MAX =
            Libc.function("sched_get_priority_max", JAVA_INT, JAVA_INT);
    private static final MethodHandle SCHED_SETSCHEDULER =
            Libc.function("sched_setscheduler", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
    private static final MethodHandle SCHED_GETSCHEDULER = Libc.function("sched_getscheduler", JAVA_INT, JAVA_INT);
    private static final MethodHandle SETPRIORITY =
            Libc.function("setpriority", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);

    private static final int THIS_THREAD = 0;
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_RR = 2;
    private static final int PRIO_PROCESS = 0;
    private static final Path CGROUP_V1_TASKS = Path.of("/sys/fs/cgroup/cpu/tasks");
    private static final Path CGROUP_V2_PROCESSES = Path.of("/sys/fs/cgroup/cgroup.procs");

    private CpuScheduling() {}

    /** Returns the highest real-time priority, which is 99 on Linux. */
    public static int maxRoundRobinPriority() {
        return Syscall.result((state, _) -> (int) SCHED_GET_PRIORITY_MAX.invokeExact(state, SCHED_RR));
    }

    /**
     * Puts the calling thread under SCHED_RR.
     *
     * @param priority from 1 to {@link #maxRoundRobinPriority}
     */
    public static void roundRobin(int priority) throws PosixException {
        roundRobin(THIS_THREAD, priority);
    }

    static void roundRobin(int thread, int priority) throws PosixException {
        schedule(thread, "sched_setscheduler SCHED_RR " + priority, SCHED_RR, priority);
    }

    /** Puts the calling thread back under the default policy, SCHED_OTHER. */
    public static void ordinary() throws PosixException {
        schedule(THIS_THREAD, "sched_setscheduler SCHED_OTHER", SCHED_OTHER, 0);
    }

    /**
     * Gives up a real-time priority that the calling thread has inherited. The thread keeps its nice value.
     *
     * @throws UncheckedIOException if the kernel refuses, although lowering a priority needs no privilege
     */
    public static void leaveRealTime() {
        try {
            if (isRoundRobin()) {
                ordinary();
            }
        } catch (PosixException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void schedule(int thread, String what, int policy, int priority) throws PosixException {
        Syscall.check(what, (state, arena) -> {
            MemorySegment parameters = arena.allocateFrom(JAVA_INT, priority);
            return (int) SCHED_SETSCHEDULER.invokeExact(state, thread, policy, parameters);
        });
    }

    /** Returns whether the calling thread runs under SCHED_RR. */
    public static boolean isRoundRobin() {
        return Syscall.result((state, _) -> (int) SCHED_GETSCHEDULER.invokeExact(state, THIS_THREAD)) == SCHED_RR;
    }

    /**
     * Sets the calling thread's nice value.
     *
     * @param nice the value, which the kernel clamps to -20..19
     */
    public static void nice(int nice) throws PosixException {
        nice(THIS_THREAD, nice);
    }

    static void nice(int thread, int nice) throws PosixException {
        Syscall.check(
                "setpriority " + nice, (state, _) -> (int) SETPRIORITY.invokeExact(state, PRIO_PROCESS, thread, nice));
    }

    /** The result of {@link #moveToRootCgroup}. Each failure has its own log message. */
    public enum CgroupMove {
        DONE,
        CANNOT_OPEN,
        CANNOT_WRITE,
        CANNOT_CLOSE
    }

    /** Moves the whole process to the root control group, where real-time scheduling is not restricted. */
    public static CgroupMove moveToRootCgroup() {
        return moveToCgroup(Files.exists(CGROUP_V1_TASKS) ? CGROUP_V1_TASKS : CGROUP_V2_PROCESSES);
    }

    static CgroupMove moveToCgroup(Path tasks) {
        OutputStream stream;
        try {
            stream = Files.newOutputStream(tasks, StandardOpenOption.WRITE);
        } catch (IOException e) {
            return CgroupMove.CANNOT_OPEN;
        }
        CgroupMove result = CgroupMove.DONE;
        try {
            stream.write((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            result = CgroupMove.CANNOT_WRITE;
        }
        try {
            stream.close();
        } catch (IOException e) {
            return result == CgroupMove.DONE ? CgroupMove.CANNOT_CLOSE : result;
        }
        return result;
    }
}
