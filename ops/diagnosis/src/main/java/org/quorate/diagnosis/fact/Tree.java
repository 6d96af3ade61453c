package org.quorate.diagnosis.fact;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cluster file system on a node.
 *
 * @param settings of the corosync.conf in it
 * @param online the node list as the file system sees it: by name, whether the node is in its group
 * @param guests by each directory below {@code nodes}, how many guests it has
 * @param joining the node that is listed without its votes yet; empty if there is none
 * @param hasJoinJournal whether this node has begun to join, and neither finished nor gone back
 * @param changing whether {@code pvecm} or the service is at work here
 * @param databaseBytes of config.db; -1 if unknown, as the next
 * @param journalBytes 0 with the original
 * @param keptTrees how many trees that lost a merge are stored next to config.db; null from a release that keeps none
 */
public record Tree(
        String mount,
        State state,
        Settings settings,
        Map<String, Boolean> online,
        Map<String, Integer> guests,
        String joining,
        boolean hasJoinJournal,
        boolean changing,
        long databaseBytes,
        long journalBytes,
        @Nullable Integer keptTrees) {
    /** Of the mount. */
    public enum State {
        WRITABLE,
        READ_ONLY,
        NOT_MOUNTED,
        /** Mounted, and its process is gone. */
        STALE,
        /** It has not answered in time. */
        SILENT
    }
}
