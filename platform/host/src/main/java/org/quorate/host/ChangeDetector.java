package org.quorate.host;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a polling loop skip its work while the inputs of that work stay the same. Code that runs once a second is interpreted and finds the
 * CPU's caches cold, so it takes milliseconds.
 *
 * <p>Files are compared by their modification times, following links. A change that keeps the time, such as one of the permissions, is
 * noticed after at most {@value #MOST_SKIPS} polls. The polls must be at least a second apart, which is the resolution of the times in
 * {@code /etc/pve}. The object is not thread-safe.
 */
public final class ChangeDetector {
    private static final int MOST_SKIPS = 30;

    // Unlike Files, this class reports a missing file without the cost of an exception.
    private final File[] files;

    private long[] lastTimes = {};
    private @Nullable Object lastValue;
    private int skipsLeft;

    /** Watches files, and the names in directories. They need not exist. */
    public ChangeDetector(Path... paths) {
        files = Stream.of(paths).map(Path::toFile).toArray(File[]::new);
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
        long[] times = new long[files.length];
        for (int i = 0; i < files.length; i++) {
            times[i] = files[i].lastModified();
        }
        if (!Arrays.equals(times, lastTimes) || !value.equals(lastValue)) {
            lastTimes = times;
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
}
