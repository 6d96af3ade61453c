package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the mount of /etc/pve shows about itself.
 *
 * @param nodeName the name under which pmxcfs runs, which is the target of the link {@code local}; empty if nothing is mounted
 * @param local whether it accepts writes without having a cluster
 * @param localPid the pmxcfs process that was started with {@code -l}; 0 if there is none
 * @param confChangedMs when corosync.conf in the mount was last written; 0 if there is none
 * @param confError why that file cannot be parsed; empty if it can
 * @param draft corosync.conf.new; {@code null} if there is none
 * @param usage {@code null} if it is unknown
 * @param largeFiles the sizes of those of the usual configuration files that have at least 900 KiB, by their path in the mount
 * @param locks when each of the 20 oldest cluster locks was last renewed, by name, without those of HA
 * @param hidden the names of what the mount point contains below the mount, for display; empty if there is nothing, or it is unknown
 * @param markedOff the names of the nodes that the operator has marked as off on purpose
 */
public record MountFacts(
        String nodeName,
        boolean local,
        long localPid,
        long confChangedMs,
        String confError,
        @Nullable Draft draft,
        @Nullable Usage usage,
        Map<String, Long> largeFiles,
        Map<String, Long> locks,
        String hidden,
        List<String> markedOff) {

    /** An edited copy of corosync.conf. Its settings are empty if it cannot be parsed. */
    public record Draft(long changedMs, CorosyncSettings settings) {}

    /** The size of the tree and its limits, as {@code df} shows them. */
    public record Usage(long bytes, long maxBytes, long entries, long maxEntries) {}
}
