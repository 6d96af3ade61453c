package org.quorate.cli.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.command.CommandFailure;

/**
 * Tests which cluster a command addresses by default: the machine's own if it belongs to one, whether or not that is
 * running.
 */
final class HostClusterDetectorTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path root;

    private void write(String file, String content) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }

    private boolean exists() {
        return new HostClusterDetector(root).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"run/quorate/control.sock", "run/pve-cluster/control.sock", "var/lib/pve-cluster/config.db"})
    void aDaemonThatRunsOrAStoredTreeIsOne(String file) throws IOException {
        assertThat(exists()).isFalse();
        write(file, "");
        assertThat(exists()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ring0_addr: 127.0.0.1, false",
        "ring0_addr: ::1, false",
        "ring0_addr: 10.1.1.1, true",
        "ring0_addr: node1, true",
        "ring1_addr: fd00::1, true",
        "name: 10.1.1.1, false"
    })
    void aConfigurationIsOneIfItNamesOtherMachines(String line, boolean expected) throws IOException {
        write("etc/corosync/corosync.conf", "totem {\n version: 2\n}\nnodelist {\n node {\n " + line + "\n }\n}\n");
        assertThat(exists()).isEqualTo(expected);
    }

    @Test
    void aConfigurationThatCannotBeReadIsOne() throws IOException {
        write("etc/corosync/corosync.conf", "totem {\n");
        assertThat(exists()).isTrue();
    }

    @Test
    void itsOwnDaemonIsMeantAlsoWhenItDoesNotRun() throws IOException, CommandFailure {
        write("etc/corosync/corosync.conf", "totem {\n interface {\n  bindnetaddr: 10.1.1.0\n }\n}\n");
        DaemonTargetOptions target = new DaemonTargetOptions(new HostClusterDetector(root));
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(target::controlSocket)
                .withMessageContaining("control.sock is missing")
                .withMessageNotContaining("quorate up");
        write("run/quorate/control.sock", "");
        assertThat(target.controlSocket()).isEqualTo(root.resolve("run/quorate/control.sock"));
        assertThat(target.toolSocket()).isEqualTo(root.resolve("run/quorate/control.sock"));
    }
}
