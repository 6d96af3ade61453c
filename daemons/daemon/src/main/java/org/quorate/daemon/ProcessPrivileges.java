package org.quorate.daemon;

import java.io.IOException;
import java.util.Set;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.SystemConfiguration;
import org.quorate.daemon.log.LogSinks;
import org.quorate.host.ModuleJars;
import org.quorate.host.ResidentCode;
import org.quorate.posix.PosixException;
import org.quorate.posix.process.CpuScheduling;
import org.quorate.posix.process.JvmThreadPriorities;
import org.quorate.posix.process.MemoryLock;
import org.quorate.runtime.host.TimeLimitedHostEnvironment;

/**
 * Requests the privileges that keep the token moving on a busy machine: real-time scheduling for the calling thread,
 * and locked memory for the process (spec 50 §2.4). A request that the kernel refuses causes a warning.
 *
 * <p>Memory is locked page by page when it is first touched. A JVM reserves much more than it uses, and locking all of
 * it would multiply the resident size. Only the code is read ahead.
 *
 * <p>No thread gets a lower priority than the process has, not even the JVM's compiler. After a crash every thread
 * needs the CPU to exit, and the exit notice waits for the last one ({@link ExitWatcher}).
 */
final class ProcessPrivileges {

    private final Log log;
    private boolean isMemoryLocked;

    ProcessPrivileges(Log log) {
        this.log = log;
    }

    /**
     * Returns whether {@code system.priority} is valid or unused. If not, the daemon must not start (exit status 8).
     */
    static boolean isPriorityValid(SystemConfiguration system) {
        return system.schedRr() || system.niceValue().isPresent();
    }

    /** Acquires the privileges. It must be called on the thread that will run the node. */
    void acquire(SystemConfiguration system) {
        boolean moved = system.moveToRootCgroup().equals("yes");
        if (moved) {
            moveToRootCgroup();
        }
        if (!system.schedRr()) {
            system.niceValue().ifPresent(nice -> {
                if (nice != 0) {
                    setNice(nice);
                }
            });
        } else if (!becomeRealTime(moved || !system.moveToRootCgroup().equals("auto"))
                && (moved || !system.moveToRootCgroup().equals("auto") || !retryInRootCgroup())) {
            setNice(CpuScheduling.HIGHEST_NICE);
        }
        if (CpuScheduling.isRoundRobin() && system.schedRr()) {
            // The threads that leave the real-time class for their disk accesses inherit this value.
            setNice(CpuScheduling.HIGHEST_NICE);
        }
        lockMemory();
    }

    /**
     * Does what would delay the start, or let it starve other programs. It is called once, on the node's thread, when
     * the first ring has formed.
     */
    void completeAfterStart() {
        if (isMemoryLocked) {
            ResidentCode.lock(reason -> warnOfMissingPrivilege("%s", reason));
        } else {
            ModuleJars.keepOpen(reason -> log.log(LogSubsystem.MAIN, Level.DEBUG, "%s", reason));
        }
        if (CpuScheduling.isRoundRobin()) {
            try {
                JvmThreadPriorities.raiseServices(CpuScheduling.maxRoundRobinPriority());
                JvmThreadPriorities.niceCompilersAnd(LogSinks.THREAD);
            } catch (IOException e) {
                warnOfJvmThreads(e);
            }
        }
    }

    private void warnOfJvmThreads(IOException failure) {
        warnOfMissingPrivilege(
                "Could not raise the priority of the JVM's threads: %s", String.valueOf(failure.getMessage()));
    }

    private boolean retryInRootCgroup() {
        moveToRootCgroup();
        return becomeRealTime(true);
    }

    private boolean becomeRealTime(boolean loud) {
        int priority = CpuScheduling.maxRoundRobinPriority();
        try {
            CpuScheduling.roundRobin(priority);
            return true;
        } catch (PosixException e) {
            if (loud) {
                warnOfMissingPrivilege(
                        "Could not set SCHED_RR at priority %d: %s (%d)", priority, e.errnoText(), e.errno());
            }
            return false;
        }
    }

    private void setNice(int nice) {
        try {
            CpuScheduling.nice(nice);
            if (nice < 0) {
                JvmThreadPriorities.nice(
                        nice, Set.of(LogSinks.THREAD, LogSinks.FILE_THREAD, TimeLimitedHostEnvironment.THREAD));
            }
        } catch (PosixException e) {
            warnOfMissingPrivilege("Could not set priority %d: %s (%d)", nice, e.errnoText(), e.errno());
        } catch (IOException e) {
            warnOfJvmThreads(e);
        }
    }

    private void moveToRootCgroup() {
        switch (CpuScheduling.moveToRootCgroup()) {
            case DONE -> {}
            case CANNOT_OPEN -> warn("Can't open cgroups tasks file for writing");
            case CANNOT_WRITE -> warn("Can't write corosync pid into cgroups tasks file");
            case CANNOT_CLOSE -> warn("Can't close cgroups tasks file");
        }
    }

    private void lockMemory() {
        try {
            MemoryLock.unlimit();
        } catch (PosixException e) {
            warnOfMissingPrivilege(
                    "Could not increase RLIMIT_MEMLOCK, not locking memory: %s (%d)", e.errnoText(), e.errno());
            return;
        }
        try {
            MemoryLock.lockAll();
            isMemoryLocked = true;
        } catch (PosixException e) {
            warnOfMissingPrivilege(
                    "Could not lock memory of service to avoid page faults: %s (%d)", e.errnoText(), e.errno());
        }
    }

    private void warnOfMissingPrivilege(String template, Object... arguments) {
        log.log(EventData.of(EventCode.PRIVILEGE_MISSING), LogSubsystem.MAIN, Level.WARNING, template, arguments);
    }

    private void warn(String template, Object... arguments) {
        log.log(LogSubsystem.MAIN, Level.WARNING, template, arguments);
    }
}
