package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerInputsTest {
    private static final String HOST_NAME = "/proc/sys/kernel/hostname";
    private static final int POLLS = 5;

    private final Path root;
    private final ListenerInputs inputs;

    ListenerInputsTest(@TempDir Path root) throws IOException {
        this.root = root;
        inputs = new ListenerInputs(file -> Path.of(root + file.toString()), Duration.ofMinutes(1));
        write(HOST_NAME, "n1.example.org\n");
    }

    private void write(String path, String text) throws IOException {
        Path file = Path.of(root + path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private boolean comesToRest() {
        return IntStream.range(0, POLLS).anyMatch(_ -> !inputs.mayHaveChanged());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HOST_NAME,
                "/etc/hosts",
                "/etc/quorate/api.conf",
                "/etc/default/pveproxy",
                "/usr/bin/pveproxy",
                "/etc/corosync/corosync.conf",
                "/etc/pve/.members",
                "/etc/pve/nodes/n1/pve-ssl.pem",
                "/etc/pve/nodes/n1/pveproxy-ssl.pem"
            })
    void theNextPollNoticesAChange(String path) throws IOException {
        assertThat(comesToRest()).isTrue();
        write(path, "changed");
        assertThat(inputs.mayHaveChanged()).isTrue();
        assertThat(comesToRest()).isTrue();
    }

    @Test
    void aRenamedNodeWatchesTheCertificateOfItsNewName() throws IOException {
        assertThat(comesToRest()).isTrue();
        write(HOST_NAME, "n2\n");
        assertThat(comesToRest()).isTrue();
        write("/etc/pve/nodes/n2/pve-ssl.pem", "new");
        assertThat(inputs.mayHaveChanged()).isTrue();
    }

    @Test
    void noUpdateIsSkippedWhileTheHostNameCannotBeRead() throws IOException {
        Files.delete(Path.of(root + HOST_NAME));
        assertThat(comesToRest()).isFalse();
    }
}
