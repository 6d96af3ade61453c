package org.quorate.diagnosis.fact;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster file system on a node.
 *
 * @param settings the settings of /etc/pve/corosync.conf
 * @param online for each node name, whether pmxcfs sees that node in its process group
 * @param guests the number of guests in each directory below {@code nodes}
 * @param joining the node that is listed but has no votes yet; empty if there is none
 * @param hasJoinJournal whether this node has started a join that is neither finished nor rolled back
 * @param changing whether {@code pvecm} or the API service is changing the cluster on this node
 * @param databaseBytes the size of config.db; -1 if it is unknown
 * @param journalBytes the size of the write-ahead log; 0 with the pmxcfs of Proxmox VE, -1 if it is unknown
 * @param keptTrees how many trees that lost a merge are stored next to config.db; null from a release that keeps none
 * @param view {@code null} in an old report archive, and if the mount does not answer
 * @param replication {@code null} unless root has asked a pmxcfs of this release or a later one
 * @param trust {@code null} in an old report archive, in a local cluster, and unless root has read the mount
 * @param rolling {@code null} without a rolling operation, in an old report archive, and unless root has read the mount
 */
public record PmxcfsFacts(
        String mount,
        State state,
        CorosyncSettings settings,
        Map<String, Boolean> online,
        Map<String, Integer> guests,
        String joining,
        boolean hasJoinJournal,
        boolean changing,
        long databaseBytes,
        long journalBytes,
        @Nullable Integer keptTrees,
        @Nullable MountFacts view,
        @Nullable ReplicationFacts replication,
        @Nullable TrustFacts trust,
        @Nullable RollingFacts rolling) {
    /** Creates the facts that every release reports. */
    public PmxcfsFacts(
            String mount,
            State state,
            CorosyncSettings settings,
            Map<String, Boolean> online,
            Map<String, Integer> guests,
            String joining,
            boolean hasJoinJournal,
            boolean changing,
            long databaseBytes,
            long journalBytes,
            @Nullable Integer keptTrees) {
        this(
                mount,
                state,
                settings,
                online,
                guests,
                joining,
                hasJoinJournal,
                changing,
                databaseBytes,
                journalBytes,
                keptTrees,
                null,
                null,
                null,
                null);
    }

    public PmxcfsFacts with(
            @Nullable MountFacts view,
            @Nullable ReplicationFacts replication,
            @Nullable TrustFacts trust,
            @Nullable RollingFacts rolling) {
        return new PmxcfsFacts(
                mount,
                state,
                settings,
                online,
                guests,
                joining,
                hasJoinJournal,
                changing,
                databaseBytes,
                journalBytes,
                keptTrees,
                view,
                replication,
                trust,
                rolling);
    }

    /** Returns whether the mount can be read. */
    public boolean isAnswering() {
        return state == State.WRITABLE || state == State.READ_ONLY;
    }

    /** Returns whether the mount accepts writes that no other node receives. */
    public boolean isLocal() {
        return view != null && view.local();
    }

    /** The state of the mount. */
    public enum State {
        WRITABLE,
        READ_ONLY,
        NOT_MOUNTED,
        /** It is mounted, but the pmxcfs process has exited. */
        STALE,
        /** It did not respond in time. */
        SILENT
    }
}
