package org.quorate.pmxcfs.fuse;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Who has been told ESTALE. The kernel then looks the path up anew and repeats the call, but only once: so who finds the new node stale as
 * well needs another answer.
 */
final class StaleNames {
    /** Of those who are between two tries at one moment. */
    private static final int MOST_CALLERS = 1024;

    /** The end of a call does not show here, so after this time it is taken to be another one. */
    static final long CALL_NANOS = 1_000_000_000;

    /** @param found by the second try; null before */
    private record Retry(
            TreePath path, long sinceNanos, @Nullable KernelNode found) {}

    private final SequencedMap<Integer, Retry> byCaller = new LinkedHashMap<>();

    /** Whether the caller has not just been told ESTALE for this node's path; if so, he is going to be. */
    boolean isFirstTry(Request request, KernelNode node) {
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

    /** @param found null if nothing is there */
    void lookedUp(Request request, TreePath path, @Nullable KernelNode found) {
        Retry retry = byCaller.get(request.caller());
        if (retry != null && retry.path.equals(path)) {
            if (found == null) {
                byCaller.remove(request.caller());
            } else {
                byCaller.put(request.caller(), new Retry(path, retry.sinceNanos, found));
            }
        }
    }

    /** The caller's call has come to its end. */
    void done(Request request) {
        byCaller.remove(request.caller());
    }
}
