package org.quorate.clusterfs.tree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;

/**
 * A path as a caller or a message wrote it, relative to the root and without a leading slash, such as
 * {@code priv/lock/x} (spec 60 §2.3). Lookups ignore empty components. All other checks, such as whether a path is a
 * lock, compare the text itself.
 */
public final class TreePath {
    public static final TreePath ROOT = new TreePath("");

    private static final String LOCK_DIRECTORY = "priv/lock";

    /** The path with one character per byte, as in {@link FileName}. */
    private final String raw;

    /** The decoded path, computed on first use. Several threads may compute the same value. */
    private @Nullable String text;

    private TreePath(String raw) {
        this.raw = raw;
    }

    /** Returns the path whose bytes are the {@link SurrogateEscape} encoding of {@code path}. */
    public static TreePath of(String path) {
        return of(SurrogateEscape.encode(path));
    }

    public static TreePath of(byte[] bytes) {
        return new TreePath(new String(bytes, ISO_8859_1));
    }

    public byte[] bytes() {
        return raw.getBytes(ISO_8859_1);
    }

    /** Returns this path with one more name appended. */
    public TreePath resolve(FileName name) {
        return new TreePath(raw.isEmpty() ? name.raw() : raw + "/" + name.raw());
    }

    /** Returns the non-empty components. The root, which may also be written {@code .}, has none. */
    public List<FileName> names() {
        List<FileName> names = new ArrayList<>();
        if (raw.equals(".")) {
            return names;
        }
        int start = 0;
        while (start < raw.length()) {
            int slash = raw.indexOf('/', start);
            int end = slash < 0 ? raw.length() : slash;
            if (end > start) {
                names.add(FileName.ofRaw(raw.substring(start, end)));
            }
            start = end + 1;
        }
        return names;
    }

    TreePath withSuffix(String suffix) {
        return new TreePath(raw + suffix);
    }

    /** Returns the part before the last name, as {@code dirname} does, or the root if there is none. */
    public TreePath parent() {
        String path = withoutTrailingSlashes(raw);
        return new TreePath(withoutTrailingSlashes(path.substring(0, path.lastIndexOf('/') + 1)));
    }

    /** Returns the last name; empty for the root. */
    public FileName base() {
        String path = withoutTrailingSlashes(raw);
        return FileName.ofRaw(path.substring(path.lastIndexOf('/') + 1));
    }

    private static String withoutTrailingSlashes(String path) {
        int end = path.length();
        while (end > 0 && path.charAt(end - 1) == '/') {
            end--;
        }
        return path.substring(0, end);
    }

    /**
     * Returns whether the path is directly in {@code priv/lock}, so that a directory there is a lock (spec 60 §2.6).
     */
    boolean isInLockDirectory() {
        return parent().raw.equals(LOCK_DIRECTORY);
    }

    /** Returns whether the path is in {@code priv/lock} at any depth. */
    public boolean isBelowLockDirectory() {
        return raw.startsWith(LOCK_DIRECTORY + "/");
    }

    /**
     * Returns whether only the owner may read the path: it is {@code priv} or {@code nodes/X/priv}, or below them (spec
     * 60 §2.7).
     */
    public boolean isPrivate() {
        int start = 0;
        while (start < raw.length() && raw.charAt(start) == '/') {
            start++;
        }
        String path = raw.substring(start);
        if (path.startsWith("nodes/")) {
            int slash = path.indexOf('/', "nodes/".length());
            return slash >= 0 && isPriv(path.substring(slash + 1));
        }
        return isPriv(path);
    }

    private static boolean isPriv(String path) {
        return path.equals("priv") || path.startsWith("priv/");
    }

    /** Returns the path with one character per byte. */
    String raw() {
        return raw;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TreePath path && raw.equals(path.raw);
    }

    @Override
    public int hashCode() {
        return raw.hashCode();
    }

    /** Decodes the path with {@link SurrogateEscape}, so that {@link #of(String)} restores it. */
    @Override
    public String toString() {
        String known = text;
        if (known == null) {
            known = SurrogateEscape.decode(bytes());
            text = known;
        }
        return known;
    }
}
