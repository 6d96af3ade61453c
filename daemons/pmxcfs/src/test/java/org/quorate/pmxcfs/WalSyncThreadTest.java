package org.quorate.pmxcfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WalSyncThreadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final RuntimeException bug = new IllegalStateException("a bug");
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    private boolean failToSync() {
        throw bug;
    }

    @Test
    void anInternalErrorInAPeriodicSyncIsReported() {
        try (WalSyncThread thread = new WalSyncThread(this::failToSync, () -> true)) {
            thread.startThread(Runnable::run, failure::complete);

            assertThat(failure).succeedsWithin(TIMEOUT).isSameAs(bug);
        }
    }

    @Test
    void anInternalErrorInARequestedSyncIsReportedAndNotAcknowledged() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        try (WalSyncThread thread = new WalSyncThread(() -> {}, this::failToSync)) {
            thread.startThread(Runnable::run, failure::complete);
            thread.start(answer::complete);

            assertThat(failure).succeedsWithin(TIMEOUT).isSameAs(bug);
        }
        assertThat(answer).isNotDone();
    }
}
