package org.quorate.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The kernel's view of a process or thread at one moment, from proc_pid_stat(5). */
public final class ProcStat {
    /** The length of a clock tick. USER_HZ is 100 on every architecture that has a JDK. */
    public static final int TICK_MILLIS = 10;

    private static final int STATE_FIELD = 3;
    private static final long EXITING_FLAG = 0x4;
    private static final long KERNEL_THREAD_FLAG = 0x200000;

    private final String name;
    private final String[] fieldsFromState;

    /** Parses the content of a file {@code stat}, which must have the kernel's format. */
    public ProcStat(String text) {
        // The name can contain anything, including spaces and parentheses.
        int nameEnd = text.lastIndexOf(')');
        name = text.substring(text.indexOf('(') + 1, nameEnd);
        fieldsFromState = text.substring(nameEnd + 1).strip().split(" ", -1);
    }

    /**
     * Reads the task that has this directory in /proc. The result is empty if the task does not exist.
     *
     * @throws IOException if the file exists and cannot be read
     */
    public static Optional<ProcStat> read(Path directory) throws IOException {
        String text = KernelFiles.attribute(directory.resolve("stat"));
        return text.isEmpty() ? Optional.empty() : Optional.of(new ProcStat(text));
    }

    /** Works like {@link #read}, but the result is also empty if the file cannot be read. */
    public static Optional<ProcStat> readIfVisible(Path directory) {
        try {
            return read(directory);
        } catch (IOException hidden) {
            return Optional.empty();
        }
    }

    /** Returns the name of the program or thread, which the kernel cuts to 15 bytes. */
    public String name() {
        return name;
    }

    /** Returns whether the task is running or waiting for a CPU. */
    public boolean isRunnable() {
        return hasStateIn("R");
    }

    /** Returns whether the task waits in the kernel, interruptibly or not. */
    public boolean isSleeping() {
        return hasStateIn("SD");
    }

    /** Returns whether a signal or a debugger has stopped the task. */
    public boolean isStopped() {
        return hasStateIn("Tt");
    }

    /** Returns whether the task is a zombie or is being removed. Other threads of its process may still run. */
    public boolean hasExited() {
        return hasStateIn("ZX");
    }

    /** Returns whether the task has begun or finished its exit. It is then in no system call, and never makes another one. */
    public boolean isExiting() {
        return (field(9) & EXITING_FLAG) != 0;
    }

    private boolean hasStateIn(String letters) {
        return letters.contains(fieldsFromState[0]);
    }

    public long parentPid() {
        return field(4);
    }

    public long processGroup() {
        return field(5);
    }

    public long session() {
        return field(6);
    }

    public boolean isKernelThread() {
        return (field(9) & KERNEL_THREAD_FLAG) != 0;
    }

    /** Returns the number of page faults that had to wait for a disk. */
    public long majorFaults() {
        return field(12);
    }

    /** Returns the sum of the user and system time, in clock ticks. */
    public long cpuTicks() {
        return field(14) + field(15);
    }

    /** Returns the nice value, from -20 to 19. */
    public int nice() {
        return (int) field(19);
    }

    public long threadCount() {
        return field(20);
    }

    /** Returns when the task started, in clock ticks since the boot. */
    public long startTicks() {
        return field(22);
    }

    /** Returns the real-time priority, from 1 to 99, or 0 for an ordinary task. */
    public int realTimePriority() {
        return (int) field(40);
    }

    /** Returns the field that has this number in the manual page. */
    private long field(int number) {
        return Long.parseLong(fieldsFromState[number - STATE_FIELD]);
    }
}
