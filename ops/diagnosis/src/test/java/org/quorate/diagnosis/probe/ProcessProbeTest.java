package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessProbeTest {
    private static final String SESSION = "0::/user.slice/user-1000.slice/session-3.scope";

    private final Path process;

    ProcessProbeTest(@TempDir Path process) {
        this.process = process;
    }

    private boolean isTrusted(int realUser, String cgroup, int mode) throws IOException {
        Files.writeString(process.resolve("status"), "Name:\tcorosync\nUid:\t" + realUser + "\t0\t0\t0\n");
        Files.writeString(process.resolve("cgroup"), cgroup + '\n');
        Files.setAttribute(Files.writeString(process.resolve("exe"), ""), "unix:mode", mode);
        return ProcessProbe.isTrusted(process, 0);
    }

    @Test
    void aUsersProcessIsNotTheDaemon() throws IOException {
        assertThat(isTrusted(1000, SESSION, 0755)).isFalse();
        assertThat(isTrusted(0, SESSION, 04755)).isFalse();
        assertThat(isTrusted(1000, SESSION + "/system.slice/corosync.service", 0755))
                .isFalse();
    }

    @Test
    void rootAndTheUnitStartTheDaemon() throws IOException {
        assertThat(isTrusted(0, SESSION, 0755)).isTrue();
        assertThat(isTrusted(999, "0::/system.slice/corosync.service", 0755)).isTrue();
    }
}
