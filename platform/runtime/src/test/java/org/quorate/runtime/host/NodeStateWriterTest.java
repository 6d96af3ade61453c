package org.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.log.Log;

// The writer's waits ignore interrupts, so a failure would otherwise hang the build.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class NodeStateWriterTest {
    private final StateDirectory state;
    private final Path lastRing = Files.createTempFile(Path.of("/dev/shm"), "last-ring", "");
    private final Semaphore disk = new Semaphore(1);

    NodeStateWriterTest(@TempDir Path directory) throws IOException {
        state = new StateDirectory(directory, 1);
    }

    @AfterEach
    void removeFile() throws IOException {
        Files.delete(lastRing);
    }

    private NodeStateWriter open() throws IOException {
        return new NodeStateWriter(state, LastRingFile.open(lastRing, state), Log.NONE, write -> {
            disk.acquireUninterruptibly();
            write.run();
            disk.release();
        });
    }

    private long nextStart() throws IOException {
        try (LastRingFile file = LastRingFile.open(lastRing, state)) {
            return file.resume(state.loadRingSequence());
        }
    }

    @Test
    void ringsFormWhileTheDiskHangsAndACleanStopLeavesTheExactSequence() throws IOException {
        try (NodeStateWriter writer = open()) {
            writer.storeRingSequence(5);
            disk.acquireUninterruptibly();
            for (long sequence = 9; sequence <= 1029; sequence += 4) {
                writer.storeRingSequence(sequence);
            }
            writer.storeExpectedVotesTracking(7, Duration.ofMillis(10));
            assertThat(state.loadRingSequence()).isEqualTo(1029);
            disk.release();
            writer.storeRingSequence(1033);
            assertThat(state.loadRingSequence()).isGreaterThan(1033);
        }
        assertThat(state.loadRingSequence()).isEqualTo(1033);
        assertThat(state.loadExpectedVotesTracking()).isEqualTo(7);
    }

    @Test
    void aCrashSkipsNothingUnlessAnotherProgramHasRunSince() throws IOException {
        try (NodeStateWriter writer = open()) {
            writer.storeRingSequence(5);
            disk.acquireUninterruptibly();
            writer.storeRingSequence(9);
            long afterCrash = nextStart();
            state.storeRingSequence(1034);
            long afterCorosync = nextStart();
            disk.release();
            assertThat(List.of(afterCrash, afterCorosync)).containsExactly(9L, 1034L);
        }
    }

    @Test
    void aDiskThatFailsStopsTheNodeOnlyBeyondTheReservation() throws IOException {
        try (NodeStateWriter writer = open()) {
            writer.storeRingSequence(5);
            Files.delete(state.ringIdFile());
            Files.createDirectory(state.ringIdFile());
            writer.storeRingSequence(9);
            assertThatThrownBy(() -> writer.storeRingSequence(5000)).hasMessageContaining("cannot be stored");
        }
    }
}
