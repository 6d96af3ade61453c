package org.quorate.pmxcfs.fuse;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Tracks the callers that have received ESTALE. The kernel then looks the path up again and repeats the call, but only
 * once. A caller that finds the new node stale as well therefore needs a different answer.
 */
final class EstaleRetryTracker {
    /** The maximum number of callers that are tracked between their two attempts. */
    private static final int MOST_CALLERS = 1024;

    /** The time after which a request counts as a new call, because the end of a call is not visible here. */
    static final long CALL_NANOS = 1_000_000_000;

    /**
     * One caller's retry.
     *
     * @param found the node that the second attempt found; null before that
     */
    private record Retry(
            TreePath path, long sinceNanos, @Nullable FuseNode found) {}

    private final SequencedMap<Integer, Retry> byCaller = new LinkedHashMap<>();

    /**
     * Returns whether the caller has not just received ESTALE for this node's path. If so, it is about to receive it.
     */
    boolean isFirstTry(FuseRequest request, FuseNode node) {
        Retry retry = byCaller.get(request.caller());
        if (retry != null && retry.found == node && System.nanoTime() - retry.sinceNanos < CALL_NANOS) {
            return false;
        }
        byCaller.putLast(request.caller(), new Retry(node.path(), System.nanoTime(), null));
        if (byCaller.size() > MOST_CALLERS) {
            var _ = byCaller.pollFirstEntry();
        }
        return true;
    }

    /**
     * Records the result of a caller's lookup.
     *
     * @param found null if the path does not exist
     */
    void lookedUp(FuseRequest request, TreePath path, @Nullable FuseNode found) {
        Retry retry = byCaller.get(request.caller());
        if (retry != null && retry.path.equals(path)) {
            if (found == null) {
                byCaller.remove(request.caller());
            } else {
                byCaller.put(request.caller(), new Retry(path, retry.sinceNanos, found));
            }
        }
    }

    /** Records that the caller's call has ended. */
    void done(FuseRequest request) {
        byCaller.remove(request.caller());
    }
}
