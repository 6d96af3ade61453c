package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a polling loop skip its work while the inputs of that work stay the same. Code that runs once a second is interpreted and finds the
 * CPU's caches cold, so it takes milliseconds.
 *
 * <p>Files are compared by their inode numbers, sizes and ctimes, following links. In {@code /etc/pve} the ctime is the modification time,
 * which a writer can restore; such a change, if it also keeps the size, is noticed after at most {@value #MOST_SKIPS} polls. The polls must
 * be at least a second apart, which is the resolution of the times there. The object is not thread-safe.
 */
public final class ChangeDetector {
    private static final int MOST_SKIPS = 30;

    private final WatchedFile[] files;
    private @Nullable Object lastValue;
    private int skipsLeft;

    /** Watches files, and the names in directories. They need not exist. */
    public ChangeDetector(Path... paths) {
        files = Stream.of(paths).map(WatchedFile::new).toArray(WatchedFile[]::new);
    }

    /** Returns whether work that depends only on the files must be done now. */
    public boolean isDue() {
        return isDue("");
    }

    /**
     * Returns whether the work must be done now.
     *
     * @param value the inputs other than the files, which are compared with {@code equals}
     */
    public boolean isDue(Object value) {
        boolean hasChanged = !value.equals(lastValue);
        for (WatchedFile file : files) {
            hasChanged |= file.poll();
        }
        if (hasChanged) {
            lastValue = value;
            // A second change may get the same time as this one.
            skipsLeft = 0;
            return true;
        }
        if (skipsLeft > 0) {
            skipsLeft--;
            return false;
        }
        skipsLeft = MOST_SKIPS;
        return true;
    }

    private static final class WatchedFile {
        private final Path path;

        /** This is empty while the file is missing or cannot be reached. */
        private Map<String, Object> attributes = Map.of();

        WatchedFile(Path path) {
            this.path = path;
        }

        /** Returns whether the file has changed since the last call. */
        boolean poll() {
            // Most watched files never exist, and this test saves the cost of an exception for them.
            if (attributes.isEmpty() && !Files.exists(path)) {
                return false;
            }
            Map<String, Object> before = attributes;
            try {
                attributes = Files.readAttributes(path, "unix:ino,size,ctime");
            } catch (IOException gone) {
                attributes = Map.of();
            }
            return !attributes.equals(before);
        }
    }
}
