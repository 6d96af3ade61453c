package org.quorate.clusterfs.tree;

import org.jspecify.annotations.Nullable;

/**
 * The result of looking up the parent directory of a path.
 *
 * @param refusal the reason why no entry can exist at the path; {@code null} if one can
 * @param directory the parent directory; the root if there is a refusal
 */
record ParentDirectoryLookup(@Nullable Errno refusal, Entry directory) {
    static ParentDirectoryLookup of(TreeState state, TreePath path) {
        TreePath directory = path.parent();
        Entry parent = state.find(directory);
        if (parent == null) {
            return refused(state, Errno.ENOENT);
        }
        if (!parent.isDirectory()) {
            return refused(state, Errno.ENOTDIR);
        }
        if (directory.raw().equals(".") && state.table().child(parent, path.base()) != null) {
            // The path "./name" leads to no entry, so the callers would add a second one with that name.
            return refused(state, Errno.EEXIST);
        }
        return path.base().isPermitted() ? new ParentDirectoryLookup(null, parent) : refused(state, Errno.EACCES);
    }

    /**
     * Looks up the parent of a file, which must not be the configuration of a guest that exists elsewhere.
     *
     * @param guest the guest whose configuration the path is, if any
     */
    static ParentDirectoryLookup ofFile(TreeState state, TreePath path, @Nullable GuestConfigPath guest) {
        ParentDirectoryLookup lookup = of(state, path);
        return lookup.refusal == null && guest != null && state.guests.isTakenFor(guest)
                ? refused(state, Errno.EEXIST)
                : lookup;
    }

    private static ParentDirectoryLookup refused(TreeState state, Errno refusal) {
        return new ParentDirectoryLookup(refusal, state.root());
    }
}
