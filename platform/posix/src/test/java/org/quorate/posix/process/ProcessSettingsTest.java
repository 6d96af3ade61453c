package org.quorate.posix.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;

class ProcessSettingsTest {
    @Test
    void roundRobinIsThisThreadsOnly() throws Exception {
        assertThat(CpuScheduling.maxRoundRobinPriority()).isEqualTo(99);
        try {
            CpuScheduling.roundRobin(CpuScheduling.maxRoundRobinPriority());
        } catch (PosixException e) {
            assertThat(e.getMessage()).isEqualTo("sched_setscheduler SCHED_RR 99: Operation not permitted (1)");
            skip("no right to real-time scheduling");
        }
        assertThat(CpuScheduling.isRoundRobin()).isTrue();
        CpuScheduling.ordinary();
        assertThat(CpuScheduling.isRoundRobin()).isFalse();
        assertThatThrownBy(() -> CpuScheduling.roundRobin(100))
                .isInstanceOfSatisfying(
                        PosixException.class, e -> assertThat(e.errno()).isEqualTo(Errno.EINVAL));
    }

    @Test
    void theCgroupIsTheOneWritten(@TempDir Path directory) throws Exception {
        Path tasks = Files.createFile(directory.resolve("tasks"));
        assertThat(CpuScheduling.moveToCgroup(tasks)).isEqualTo(CpuScheduling.CgroupMove.DONE);
        assertThat(tasks).hasContent(ProcessHandle.current().pid() + "\n");
        assertThat(CpuScheduling.moveToCgroup(directory.resolve("missing")))
                .isEqualTo(CpuScheduling.CgroupMove.CANNOT_OPEN);
    }

    @Test
    void lockedMemoryIsCounted() throws Exception {
        try {
            MemoryLock.unlimit();
            MemoryLock.lockAll();
        } catch (PosixException e) {
            assertThat(e.errno()).isIn(Errno.EPERM, Errno.ENOMEM);
            skip(Errno.text(e.errno()));
        }
        try {
            assertThat(lockedKilobytes()).isGreaterThan(1024);
        } finally {
            MemoryLock.unlockAll();
        }
        assertThat(lockedKilobytes()).isZero();
    }

    private static long lockedKilobytes() throws Exception {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmLck:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void accountsAreFoundByName() {
        assertThat(UnixAccounts.uidOf("root")).hasValue(0);
        assertThat(UnixAccounts.gidOf("root")).hasValue(0);
        assertThat(UnixAccounts.uidOf("no-such-user")).isEmpty();
        assertThat(UnixAccounts.gidOf("no-such-group")).isEmpty();
    }

    @Test
    void settingTheMaskReturnsThePreviousOne() {
        int before = Daemonizer.umask(077);
        assertThat(Daemonizer.umask(before)).isEqualTo(077);
    }

    private static void skip(String reason) {
        System.err.println("skipped: " + reason);
        Assumptions.abort(reason);
    }
}
