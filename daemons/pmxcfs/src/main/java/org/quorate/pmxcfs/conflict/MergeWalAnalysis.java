package org.quorate.pmxcfs.conflict;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.journal.ChangeRecord;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreePath;

/**
 * What this node's write-ahead log proves about a merge that it lost. Two trees alone cannot show whether a file is new, or has replaced
 * one that the other side deleted. The log can, until its oldest segments are dropped.
 */
final class MergeWalAnalysis {
    private record EntryVersion(long inode, long version, int writer, int mtime) {}

    private final long commonVersion;
    private final Set<EntryVersion> seenBeforeMerge = new HashSet<>();
    private final Set<String> commonPaths = new HashSet<>();
    private final Map<Long, String> commonGuests = new HashMap<>();
    private final Set<String> removedAfterMerge = new HashSet<>();
    private final boolean isComplete;

    /**
     * Analyzes the log.
     *
     * @param log all records that are left, oldest first
     */
    MergeWalAnalysis(List<ChangeRecord> log, Entry keptRoot, long commonVersion) {
        this.commonVersion = commonVersion;
        TreeVersion kept = TreeVersion.of(keptRoot);
        int merge = log.size() - 1;
        while (merge > 0
                && !(log.get(merge).isExchange() && log.get(merge - 1).tree().equals(kept))) {
            merge--;
        }
        if (merge <= 0) {
            isComplete = false;
            return;
        }
        log.subList(0, merge).forEach(this::noteVersions);
        log.subList(merge + 1, log.size()).forEach(this::noteRemovals);
        isComplete = readDivergence(log.subList(0, merge), kept.version());
    }

    private void noteVersions(ChangeRecord change) {
        for (ChangeRecord.Image old : change.images()) {
            seenBeforeMerge.add(new EntryVersion(old.inode(), old.version(), old.writer(), old.mtime()));
        }
        for (ChangeRecord.Written entry : change.written()) {
            seenBeforeMerge.add(new EntryVersion(entry.inode(), entry.version(), entry.writer(), entry.mtime()));
        }
    }

    private void noteRemovals(ChangeRecord change) {
        change.removed().forEach(entry -> removedAfterMerge.add(entry.path().toString()));
        for (ChangeRecord.Written entry : change.written()) {
            TreePath from = entry.from();
            if (from != null) {
                removedAfterMerge.add(from.toString());
            }
        }
    }

    /** Walks back from the merge to the common version, and returns whether the log has every change on the way. */
    private boolean readDivergence(List<ChangeRecord> beforeMerge, long keptVersion) {
        Map<Long, TreePath> earliestPaths = new HashMap<>();
        long unread = keptVersion;
        boolean maySkip = false;
        for (ChangeRecord change : beforeMerge.reversed()) {
            if (change.isFlush()) {
                continue;
            }
            long version = change.tree().version();
            if (!maySkip && Long.compareUnsigned(version, unread) < 0) {
                break;
            }
            if (isCommon(version)) {
                unread = version;
                break;
            }
            change.removed().forEach(entry -> earliestPaths.put(entry.inode(), entry.path()));
            change.written()
                    .forEach(entry ->
                            earliestPaths.put(entry.inode(), Objects.requireNonNullElseGet(entry.from(), entry::path)));
            unread = version - 1;
            // One state exchange stands for all the changes that the node had missed.
            maySkip = change.isExchange();
        }
        earliestPaths.forEach((inode, path) -> {
            // An inode is the version at which its entry was created.
            if (isCommon(inode)) {
                noteCommonPath(path.toString());
            }
        });
        return isCommon(unread);
    }

    private void noteCommonPath(String path) {
        commonPaths.add(path);
        Long vmid = TreePathIndex.vmid(path);
        if (vmid != null) {
            commonGuests.put(vmid, path);
        }
    }

    private boolean isCommon(long version) {
        return Long.compareUnsigned(version, commonVersion) <= 0;
    }

    /**
     * Returns whether the log has every change of the losing side. If not, a false result of the other methods proves
     * nothing.
     */
    boolean isComplete() {
        return isComplete;
    }

    /** Returns whether this node had exactly this version of the entry at some time before the merge. */
    boolean hadBeforeMerge(Entry entry) {
        return seenBeforeMerge.contains(
                new EntryVersion(entry.inode(), entry.version(), entry.writer(), entry.mtime()));
    }

    /**
     * Returns whether the losing side changed, replaced, moved or deleted an entry that was at this path in the common
     * version.
     */
    boolean wasCommon(String path) {
        return commonPaths.contains(path);
    }

    /** If the path is a guest's that the losing side changed, returns that guest's path in the common version; else null. */
    @Nullable
    String commonPathOfGuest(String path) {
        Long vmid = TreePathIndex.vmid(path);
        return vmid == null ? null : commonGuests.get(vmid);
    }

    /**
     * Returns whether the cluster removed an entry from this path after the merge, for example one that had already
     * been restored.
     */
    boolean wasRemovedAfterMerge(String path) {
        return removedAfterMerge.contains(path);
    }
}
