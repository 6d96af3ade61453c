package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskStallDetectorTest {
    private final List<String> lines = new ArrayList<>();
    private final Path directory;
    private final ServiceProblemFile problems;
    private final DiskStallDetector detector;
    private final DiskStallDetector.Watch watch;
    private long nowMs;
    private boolean isInDiskSleep = true;

    DiskStallDetectorTest(@TempDir Path directory) {
        this.directory = directory;
        problems = ServiceProblemFile.in(directory, "unit");
        detector = new DiskStallDetector(
                problems, (data, _, text) -> lines.add(data.encode() + ": " + text), () -> nowMs, () -> isInDiskSleep);
        watch = detector.watch(Path.of("/proc/new/file"));
    }

    @AfterEach
    void awaitTheProblemFile() {
        // Each call gives up after a second, which a busy disk can exceed.
        for (int i = 0; i < 60; i++) {
            problems.flush();
        }
    }

    @Test
    void overlappingCallsAreOneStallWithARecovery() {
        DiskStallDetector.Watch other = detector.watch(directory);
        problems.publish(ServiceProblem.DATABASE_BEHIND, "an older problem");
        watch.begin();
        pass(1);
        other.begin();
        pass(24);
        assertThat(problem()).contains(ServiceProblem.DISK_STALLED);

        watch.end();
        other.end();
        pass(5);

        assertThat(problem()).contains(ServiceProblem.DATABASE_BEHIND);
        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst())
                .matches("disk-stalled amount=2000 subject=/proc/new/file: The disk \\w+ hangs .* waiting for 2 s.*");
        assertThat(lines.getLast()).startsWith("disk-recovered amount=25000").endsWith("/proc/new/file took 25 s.");
    }

    @Test
    void aStallThatHasDelayedTheExitIsNotLeftAsItsReason() {
        watch.begin();
        pass(5);
        watch.end();
        detector.close();
        assertThat(problem()).isEmpty();

        pass(1);
        assertThat(problem()).isEmpty();
    }

    @Test
    void aLongStallIsRepeatedTwiceAMinute() {
        watch.begin();
        pass(85);

        assertThat(lines).hasSize(3).last().asString().contains("62 s");
    }

    @Test
    void aBusyDiskThatAnswersIsNotReported() {
        for (int i = 0; i < 10; i++) {
            watch.begin();
            pass(1);
            watch.end();
        }

        assertThat(lines).isEmpty();
    }

    @Test
    void aProcessWithoutCpuTimeDoesNotBlameTheDisk() {
        isInDiskSleep = false;
        watch.begin();
        nowMs += 20_000;
        detector.check();
        watch.end();
        pass(5);

        assertThat(lines).isEmpty();
    }

    @Test
    void aSlowDiskDoesNotFloodTheLog() {
        for (int i = 0; i < 6; i++) {
            watch.begin();
            pass(2);
            watch.end();
            pass(2);
        }
        assertThat(lines).hasSize(3);
        assertThat(problem()).isPresent();

        pass(10);

        assertThat(problem()).isEmpty();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMs += 1000;
            detector.check();
        }
    }

    private Optional<String> problem() {
        awaitTheProblemFile();
        return ServiceProblemFile.read(directory, "unit").map(ServiceProblem::code);
    }
}
