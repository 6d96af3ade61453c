package org.quorate.pmxcfs.conflict;

import static org.quorate.pmxcfs.conflict.MergeConflict.Edit.CHANGED;
import static org.quorate.pmxcfs.conflict.MergeConflict.Edit.CREATED;
import static org.quorate.pmxcfs.conflict.MergeConflict.Edit.DELETED;
import static org.quorate.pmxcfs.conflict.MergeConflict.Edit.UNCHANGED;
import static org.quorate.pmxcfs.conflict.MergeConflict.Edit.UNKNOWN;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.conflict.MergeConflict.Edit;

/**
 * Finds the paths at which a saved tree and the current tree differ, and which side changed each. Times and versions alone are no
 * difference, and locks and the cluster ID are left out.
 *
 * <p>Every entry has the tree version of its last change, so an entry above the common version was changed by its side. The common
 * version may be too high, however, and the winner's changes would then look like the common past that the loser changed. An entry of
 * the current tree therefore counts as unchanged only with proof: this node had that entry, or a later one of the same tree, before
 * the merge.
 */
final class MergeConflictFinder {
    /** When an entry was last changed. */
    private enum Age {
        COMMON,
        DIVERGED,
        UNCERTAIN
    }

    private final TreePathIndex kept;
    private final TreePathIndex current;
    private final long commonVersion;
    private final MergeWalAnalysis history;
    /** The highest version that both sides are proven to have had; at most {@link #commonVersion}. */
    private final long provenVersion;

    private final boolean isCommonVersionPlausible;

    MergeConflictFinder(TreePathIndex kept, TreePathIndex current, long commonVersion, MergeWalAnalysis history) {
        this.kept = kept;
        this.current = current;
        this.commonVersion = commonVersion;
        this.history = history;
        this.provenVersion = current.entries().stream()
                .filter(entry -> entry.equals(kept.byInode(entry.inode())) || history.hadBeforeMerge(entry))
                .map(Entry::version)
                .filter(version -> !isAbove(version, commonVersion))
                .max(Long::compareUnsigned)
                .orElse(0L);
        long proven = provenVersion;
        this.isCommonVersionPlausible = isAbove(kept.root().version(), commonVersion)
                && current.entries().stream()
                        .noneMatch(
                                entry -> isAbove(entry.version(), proven) && !isAbove(entry.version(), commonVersion));
    }

    private static boolean isAbove(long version, long limit) {
        return Long.compareUnsigned(version, limit) > 0;
    }

    private Age age(Entry entry) {
        if (isAbove(entry.version(), commonVersion)) {
            return Age.DIVERGED;
        }
        return isCommonVersionPlausible || !isAbove(entry.version(), provenVersion) ? Age.COMMON : Age.UNCERTAIN;
    }

    /** Returns the differences by path, so that a directory comes before what is in it. */
    List<MergeConflict> conflicts() {
        Set<String> paths = new HashSet<>(kept.paths());
        paths.addAll(current.paths());
        paths.remove(ClusterId.PATH.toString());
        NavigableMap<String, MergeConflict> conflicts = new TreeMap<>();
        for (String path : paths) {
            MergeConflict conflict = TreePath.of(path + "/").isBelowLockDirectory() ? null : compare(path);
            if (conflict != null) {
                conflicts.put(path, conflict);
            }
        }
        protectDirectories(conflicts);
        return List.copyOf(conflicts.values());
    }

    private @Nullable MergeConflict compare(String path) {
        Entry ours = kept.at(path);
        Entry theirs = current.at(path);
        if (ours == null) {
            return theirs == null ? null : onlyCurrent(path, theirs);
        }
        if (theirs == null) {
            return onlyKept(path, ours);
        }
        boolean isSame = ours.isDirectory() == theirs.isDirectory() && Arrays.equals(ours.content(), theirs.content());
        return isSame ? null : inBoth(path, ours, theirs);
    }

    private MergeConflict inBoth(String path, Entry ours, Entry theirs) {
        if ((age(ours) == Age.COMMON) != (age(theirs) == Age.COMMON)) {
            return age(ours) == Age.COMMON
                    ? new MergeConflict(path, ours, theirs, UNCHANGED, CHANGED)
                    : new MergeConflict(path, ours, theirs, CHANGED, UNCHANGED);
        }
        if (age(ours) != Age.DIVERGED || age(theirs) != Age.DIVERGED) {
            return new MergeConflict(path, ours, theirs, changedOrUnknown(ours), changedOrUnknown(theirs));
        }
        Edit both = history.isComplete() && !history.wasCommon(path) ? CREATED : CHANGED;
        return new MergeConflict(path, ours, theirs, both, both);
    }

    private Edit changedOrUnknown(Entry entry) {
        return age(entry) == Age.DIVERGED ? CHANGED : UNKNOWN;
    }

    private MergeConflict onlyCurrent(String path, Entry theirs) {
        return switch (age(theirs)) {
            case COMMON -> new MergeConflict(path, null, theirs, DELETED, UNCHANGED);
            case UNCERTAIN -> new MergeConflict(path, null, theirs, UNKNOWN, UNKNOWN);
            case DIVERGED -> {
                if (history.wasCommon(path)) {
                    yield new MergeConflict(path, null, theirs, DELETED, CHANGED);
                }
                yield history.isComplete()
                        ? new MergeConflict(path, null, theirs, UNCHANGED, CREATED)
                        : new MergeConflict(path, null, theirs, UNKNOWN, CHANGED);
            }
        };
    }

    private MergeConflict onlyKept(String path, Entry ours) {
        return switch (age(ours)) {
            case COMMON -> new MergeConflict(path, ours, null, UNCHANGED, DELETED);
            case UNCERTAIN -> new MergeConflict(path, ours, null, UNKNOWN, UNKNOWN);
            case DIVERGED -> {
                if (history.wasCommon(path)) {
                    yield new MergeConflict(path, ours, null, CHANGED, DELETED);
                }
                if (!history.isComplete()) {
                    yield new MergeConflict(path, ours, null, CHANGED, UNKNOWN);
                }
                if (history.wasRemovedAfterMerge(path)) {
                    yield new MergeConflict(path, ours, null, CREATED, DELETED);
                }
                yield new MergeConflict(
                        path, ours, null, CREATED, winnerChangedOrigin(path, ours) ? CHANGED : UNCHANGED);
            }
        };
    }

    /**
     * Returns whether the losing side moved the entry here, while the winning side changed, moved or deleted it at its
     * old path.
     */
    private boolean winnerChangedOrigin(String path, Entry ours) {
        String guest = history.commonPathOfGuest(path);
        if (guest == null && isAbove(ours.inode(), commonVersion)) {
            return false;
        }
        Entry origin = guest != null ? current.at(guest) : current.byInode(ours.inode());
        return origin == null || age(origin) != Age.COMMON;
    }

    /**
     * A directory's own version does not change with its content. The winning side has nevertheless changed a directory in which it
     * wrote something, and has deleted whatever would be in a directory that it deleted.
     */
    private static void protectDirectories(NavigableMap<String, MergeConflict> conflicts) {
        for (MergeConflict conflict : List.copyOf(conflicts.values())) {
            if (conflict.currentEdit() != UNCHANGED && conflict.current() != null) {
                for (String ancestor : TreePathIndex.ancestors(conflict.path())) {
                    conflicts.computeIfPresent(
                            ancestor,
                            (_, above) -> above.currentEdit() == UNCHANGED ? above.withCurrentEdit(CHANGED) : above);
                }
            }
        }
        for (MergeConflict conflict : List.copyOf(conflicts.values())) {
            if (conflict.currentEdit() == UNCHANGED && conflict.current() == null) {
                TreePathIndex.ancestors(conflict.path()).stream()
                        .map(conflicts::get)
                        .filter(above -> above != null && above.currentEdit() != UNCHANGED)
                        .findFirst()
                        .ifPresent(above -> conflicts.put(
                                conflict.path(),
                                conflict.withCurrentEdit(above.currentEdit() == UNKNOWN ? UNKNOWN : DELETED)));
            }
        }
    }
}
