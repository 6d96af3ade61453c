package org.quorate.pmxcfs.backup;

import org.jspecify.annotations.Nullable;

/** Decides which old files may return to a running file system. */
@FunctionalInterface
public interface RestoreFilter {
    /**
     * Returns whether the path may be changed. The filter itself reports a path that it skips.
     *
     * @param content what the file would contain; empty for a directory, and null if the path would be deleted
     */
    boolean admits(String path, byte @Nullable [] content);
}
