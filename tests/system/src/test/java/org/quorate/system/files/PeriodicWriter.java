package org.quorate.system.files;

import java.nio.file.Files;
import java.time.Duration;
import org.quorate.system.Deadline;

/** Writes a new file through a mount twice a second. The content of each file is its path. */
final class PeriodicWriter implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Thread thread;
    private volatile boolean isOver;

    PeriodicWriter(RecordedMount mount, RoundPaths paths) {
        thread = Thread.ofPlatform().daemon().start(() -> {
            for (int number = 1; !isOver; number++) {
                Deadline next = Deadline.in(INTERVAL);
                String path = paths.file(mount.node() + "-" + number);
                var _ = mount.change(
                        RecordedFileCall.Kind.FILL, path, path, root -> Files.writeString(root.resolve(path), path));
                next.elapse();
            }
        });
    }

    /** Waits for the write in progress. */
    @Override
    public void close() {
        isOver = true;
        Deadline.seconds(30).await("the last write to return", () -> !thread.isAlive());
    }
}
