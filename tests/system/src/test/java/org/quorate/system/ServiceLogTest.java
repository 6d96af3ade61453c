package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLogTest {
    private final Path file;
    private final ServiceLog log;

    ServiceLogTest(@TempDir Path directory) {
        file = directory.resolve("services.log");
        log = new ServiceLog(file);
    }

    private void append(String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void aServiceMayMoveAndReturnWhileAnotherRuns() throws IOException {
        append("web n1 a 10\ndb n2 b 11\nweb n1 a 20\nweb n2 c 21\nweb n1 d 30\ndb n2 b 31\n");
        assertThat(log.overlaps()).isEmpty();
        assertThat(log.runs()).extracting(ServiceLog.Run::instance).containsExactly("a", "b", "c", "d");
        assertThat(log.latest("web")).map(ServiceLog.Run::instance).contains("d");
    }

    @Test
    void oneLateLineOfTheOldInstanceIsAnOverlap() throws IOException {
        append("web n1 a 10\nweb n2 b 500\nweb n3 c 600\n");
        assertThat(log.overlaps()).isEmpty();
        append("web n1 a 501\n");
        assertThat(log.overlaps()).singleElement().asString().contains("node=n1", "node=n2");
    }

    @Test
    void theLongestGapOfAnInstanceIsKept() throws IOException {
        append("web n1 a 1000\nweb n1 a 8000\ndb n1 b 8500\nweb n1 a 9000\n");
        assertThat(log.runs()).extracting(run -> run.longestGap().toMillis()).containsExactly(7L, 0L);
    }

    @Test
    void twoInstancesOnOneNodeOverlapAsWell() throws IOException {
        append("web n1 a 10\nweb n1 b 11\nweb n1 a 12\n");
        assertThat(log.overlaps()).hasSize(1);
    }

    @Test
    void anUnfinishedLineIsReadLaterAndADamagedOneIsReported() throws IOException {
        append("web n1 a 10\nweb n2");
        assertThat(log.runs()).hasSize(1);
        append(" b 20\n");
        assertThat(log.runs()).hasSize(2);
        append("web n2\n");
        assertThatThrownBy(log::runs).hasMessageEndingWith("has a damaged line: web n2");
    }
}
