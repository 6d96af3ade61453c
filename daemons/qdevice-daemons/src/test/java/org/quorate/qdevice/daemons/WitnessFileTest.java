package org.quorate.qdevice.daemons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.qdevice.daemons.process.QdeviceEventLoop;
import org.quorate.qdevice.server.QnetdWitness;

class WitnessFileTest {
    private final List<String> log = new ArrayList<>();

    private Optional<QnetdWitness> open(Path directory) {
        return WitnessFile.open(directory, new QdeviceEventLoop(), (_, text) -> log.add(text));
    }

    @Test
    void aWitnessLocksItsDirectory(@TempDir Path directory) {
        assertThat(open(directory)).isPresent();

        assertThat(directory.resolve("lock")).hasContent(ProcessHandle.current().pid() + "\n");
    }

    @Test
    void aDirectoryThatIsMissingOrCannotBeLockedMakesNoWitness(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("lock"));

        assertThat(open(directory)).isEmpty();
        assertThat(open(directory.resolve("missing"))).isEmpty();
        assertThat(log).hasSize(2).allMatch(line -> line.startsWith("qnetd is no witness"));
    }
}
