package org.quorate.pmxcfs.files;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.Usage;

/**
 * Resolves a path as Linux does before it calls a mount (path_resolution(7)): name by name, through the top-level
 * links, with {@code .}, {@code ..}, and double and trailing slashes. The mount itself is its own parent.
 */
final class MountPathResolver {
    private static final String THIS = ".";
    private static final String PARENT = "..";

    private final MountedFiles files;

    MountPathResolver(MountedFiles files) {
        this.files = files;
    }

    /** The result of resolving a path. */
    sealed interface Outcome {
        /** A component before the last name could not be resolved. */
        record Unresolved(Errno errno) implements Outcome {}

        /**
         * The path lies in an existing directory.
         *
         * @param there the attributes of the entry at the path, if there is one
         * @param last the last name, which may be {@code .} or {@code ..}; empty for the mount itself
         * @param isToBeDirectory whether the path had a trailing slash
         */
        record Resolved(TreePath path, @Nullable Attributes there, String last, boolean isToBeDirectory)
                implements Outcome {
            boolean isDots() {
                return last.equals(THIS) || last.equals(PARENT);
            }

            boolean isDirectory() {
                return there != null && there.isDirectory();
            }
        }
    }

    /**
     * Resolves a path.
     *
     * @param follow whether to follow a link that is the last name
     */
    Outcome walk(TreePath path, boolean follow) {
        Deque<FileName> names = new ArrayDeque<>(path.names());
        boolean slash = path.toString().endsWith("/");
        String last = names.isEmpty() ? path.toString() : names.getLast().toString();
        TreePath at = TreePath.ROOT;
        Attributes there = files.attributes(at);
        while (!names.isEmpty()) {
            FileName name = names.remove();
            if (there == null) {
                return new Outcome.Unresolved(Errno.ENOENT);
            }
            if (!there.isDirectory()) {
                return new Outcome.Unresolved(Errno.ENOTDIR);
            }
            if (name.length() > Usage.MOST_NAME_BYTES) {
                return new Outcome.Unresolved(Errno.ENAMETOOLONG);
            }
            String text = name.toString();
            if (text.equals(THIS)) {
                continue;
            }
            TreePath next = text.equals(PARENT) ? at.parent() : at.resolve(name);
            List<FileName> target = targetNames(next);
            if (!target.isEmpty() && (follow || !names.isEmpty())) {
                target.reversed().forEach(names::addFirst);
                continue;
            }
            at = next;
            there = files.attributes(at);
        }
        return new Outcome.Resolved(at, there, last, slash);
    }

    /**
     * Returns the components of a link's target. Links exist only at the top level, so the target is relative to the
     * root.
     */
    private List<FileName> targetNames(TreePath path) {
        String target = files.target(path);
        return target == null ? List.of() : TreePath.of(target).names();
    }
}
