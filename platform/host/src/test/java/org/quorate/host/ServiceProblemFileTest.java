package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceProblemFileTest {
    @TempDir
    Path directory;

    private Optional<ServiceProblem> read(ServiceProblemFile file) {
        file.flush();
        return ServiceProblemFile.read(directory, "unit");
    }

    @Test
    void failingAlertsHideNoLaterProblem() {
        ServiceProblemFile file = ServiceProblemFile.in(directory, "unit");
        file.publish(ServiceProblem.ALERTS_FAILING, "target");
        assertThat(read(file).orElseThrow().text()).isEqualTo("target");
        file.publish(ServiceProblem.CANNOT_LISTEN, "port");
        assertThat(read(file).orElseThrow().text()).isEqualTo("port");
    }

    @Test
    void showsTheOldestProblemUntilItIsCleared() {
        ServiceProblemFile file = ServiceProblemFile.in(directory, "unit");
        file.publish("first", "two\nlines");
        file.publish("second", "x".repeat(5000));
        assertThat(read(file).orElseThrow().text()).isEqualTo("two lines");
        file.clear("first");
        assertThat(read(file).orElseThrow().text()).hasSize(ServiceProblemFile.MAX_TEXT_CHARS);
        file.clear();
        assertThat(read(file)).isEmpty();
    }

    @Test
    void keepsTheTimeOverFailedStartsAndForgetsAfterAGoodOne() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("unit")).resolve("current"), "1 42 7 port-in-use old\n");
        ServiceProblemFile.in(directory, "unit").publishBeforeExit("port-in-use", "new");
        assertThat(ServiceProblemFile.read(directory, "unit"))
                .contains(new ServiceProblem(
                        "port-in-use", "", "new", 42, ProcessHandle.current().pid()));
        ServiceProblemFile next = ServiceProblemFile.in(directory, "unit");
        next.started();
        assertThat(read(next)).isEmpty();
    }

    @Test
    void survivesADirectoryThatCannotBeWritten() throws IOException {
        Files.writeString(directory.resolve("unit"), "not a directory");
        ServiceProblemFile file = ServiceProblemFile.in(directory, "unit");
        file.publishBeforeExit("code", "text");
        assertThat(read(file)).isEmpty();
    }

    @Test
    void ignoresLinksAndUnknownVersions() throws IOException {
        Path current = Files.createDirectory(directory.resolve("unit")).resolve("current");
        Files.createSymbolicLink(current, Files.writeString(directory.resolve("other"), "1 1 1 code text\n"));
        assertThat(ServiceProblemFile.read(directory, "unit")).isEmpty();
        Files.delete(current);
        Files.writeString(current, "2 1 1 code text\n");
        assertThat(ServiceProblemFile.read(directory, "unit")).isEmpty();
    }

    @Test
    void aSubcodeLeavesTheFormatAloneAndDoesNotOutliveItsProblem() throws IOException {
        ServiceProblemFile file = ServiceProblemFile.in(directory, "unit");
        file.publish("tls", "untrusted", "text");
        assertThat(read(file).orElseThrow().subcode()).isEqualTo("untrusted");
        Path current = directory.resolve("unit/current");
        assertThat(Files.readString(current)).matches("1 \\d+ \\d+ tls text\n");

        // An older release replaces only this file.
        Files.writeString(current, "1 42 7 tls text\n");
        assertThat(read(file)).contains(new ServiceProblem("tls", "", "text", 42, 7));
        file.publish("tls", "text");
        assertThat(read(file).orElseThrow().subcode()).isEmpty();
    }
}
