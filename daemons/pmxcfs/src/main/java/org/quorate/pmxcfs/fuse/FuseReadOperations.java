package org.quorate.pmxcfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.Attributes;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.posix.Errno;

/** Handles the FUSE requests that change nothing. The calling thread holds the tree's lock. */
final class FuseReadOperations {
    /** The two lowest bits of a handle say that it reads through the page cache, and that it may write. */
    static final long CACHED = 1;

    static final long WRITES = 2;

    /** The mask O_ACCMODE of open(2). */
    private static final int ACCESS = 3;

    /** The access modes for writing, O_TRUNC and O_APPEND. */
    private static final int CHANGING = ACCESS | 01000 | 02000;

    private final MountedFiles files;
    private final FuseNodeTable nodes;
    private final FuseReplies fuseReplies;
    private final EstaleRetryTracker stale = new EstaleRetryTracker();

    /**
     * The content of each open generated file, by handle, captured by a read at offset 0 so that later reads are
     * consistent with it.
     */
    private final Map<Long, byte[]> texts = new HashMap<>();

    private final Map<Long, List<byte[]>> listings = new HashMap<>();
    private long handles;
    private boolean mayLend;

    FuseReadOperations(MountedFiles files, FuseNodeTable nodes, FuseReplies fuseReplies) {
        this.files = files;
        this.nodes = nodes;
        this.fuseReplies = fuseReplies;
    }

    /** Allows caching, because this kernel honors invalidations reliably. */
    void trustKernel() {
        mayLend = true;
    }

    void lookUp(FuseRequest request, FuseNode parent) {
        FileName name = FileName.of(request.nameAt(0));
        TreePath path = parent.path().resolve(name);
        Attributes attributes = parent.isGone ? null : files.attributes(path);
        if (attributes == null) {
            stale.lookedUp(request, path, null);
            fuseReplies.error(request, Errno.ENOENT);
            return;
        }
        FuseNode node = nodes.lookUp(parent, name, attributes.isDirectory(), files.isGenerated(path));
        stale.lookedUp(request, path, node);
        fuseReplies.entry(request, node.id, attributes);
    }

    /** Returns the node's attributes, or null if the entry that it stood for is no longer at its path. */
    @Nullable
    Attributes present(FuseNode node) {
        if (node.isDetached()) {
            return null;
        }
        Attributes attributes = node.shownAttributes;
        if (attributes == null) {
            TreePath path = node.path();
            Entry entry = files.entry(path);
            attributes = entry == null ? files.attributes(path) : files.attributes(path, entry);
            if (attributes == null || attributes.isDirectory() != node.isDirectory) {
                return null;
            }
            nodes.show(node, entry);
            node.shownAttributes = entry == null ? null : attributes;
        }
        return node.isHidden ? attributes.unlinked() : attributes;
    }

    /**
     * Fails the request if the node no longer exists, and returns whether it did. Otherwise the node is a replaced file
     * that the caller may still use.
     */
    boolean refuseStale(FuseRequest request, FuseNode node) {
        if (stale.isFirstTry(request, node)) {
            fuseReplies.error(request, Errno.ESTALE);
        } else if (replaced(node) == null) {
            stale.done(request);
            fuseReplies.error(request, Errno.ENOENT);
        } else {
            return false;
        }
        return true;
    }

    private static @Nullable Entry replaced(FuseNode node) {
        return node.isGone ? node.last : null;
    }

    void attributes(FuseRequest request, FuseNode node) {
        Attributes attributes = present(node);
        if (attributes == null) {
            Entry last = replaced(node);
            if (((last != null && node.handles > 0) || !refuseStale(request, node)) && last != null) {
                fuseReplies.attributes(request, node.id, files.attributes(node.path(), last), false);
            }
        } else if (mayLend && !node.isGenerated) {
            node.copy.lend(request, attributes, node.writers > 0);
        } else {
            fuseReplies.attributes(request, node.id, attributes, false);
        }
    }

    void readLink(FuseRequest request, FuseNode node) {
        String target = files.target(node.path());
        if (target == null) {
            fuseReplies.error(request, Errno.EINVAL);
        } else {
            fuseReplies.data(request, target.getBytes(UTF_8));
        }
    }

    void open(FuseRequest request, FuseNode node) {
        if ((request.intAt(0) & CHANGING) != 0 && MountedFiles.isReadOnly(node.path())) {
            fuseReplies.error(request, Errno.EACCES);
            return;
        }
        boolean isThere = node.isGenerated || node.shown != null || present(node) != null;
        if (isThere || !refuseStale(request, node)) {
            stale.done(request);
            long handle = newHandle(node, request.intAt(0));
            boolean cached = (handle & WRITES) == 0 && node.shown != null && node.copy.admitReader(node.shown);
            fuseReplies.opened(request, cached ? handle | CACHED : handle, cached);
        }
    }

    /**
     * Creates a file handle.
     *
     * @param flags the flags of open(2)
     */
    long newHandle(FuseNode node, int flags) {
        boolean writes = (flags & ACCESS) != 0;
        node.handles++;
        node.writers += writes ? 1 : 0;
        return (++handles << 2) | (writes ? WRITES : 0);
    }

    void release(FuseRequest request, FuseNode node) {
        node.handles--;
        node.writers -= (request.handle() & WRITES) != 0 ? 1 : 0;
        if (node.isGenerated) {
            texts.remove(request.handle());
        } else if (node.isDirectory) {
            listings.remove(request.handle());
        }
    }

    private @Nullable Entry content(FuseNode node) {
        if (node.shown == null && present(node) == null) {
            return replaced(node);
        }
        return node.shown;
    }

    void fillPages(FuseNode node) {
        node.copy.fillFrom(content(node));
    }

    void read(FuseRequest request, FuseNode node) {
        if (node.isGenerated) {
            readGenerated(request, node.path());
            return;
        }
        Entry entry = content(node);
        if (entry == null) {
            fuseReplies.error(request, Errno.ENOENT);
        } else {
            fuseReplies.data(request, KernelCacheEntry.part(entry, request));
        }
    }

    /**
     * Reads a generated file. The first read uses the text of the lookup that the open caused, so it matches the size
     * that was reported.
     */
    private void readGenerated(FuseRequest request, TreePath path) {
        byte[] text = texts.get(request.handle());
        if (text == null || request.offset() == 0) {
            if (text != null) {
                var _ = files.attributes(path);
            }
            text = Objects.requireNonNull(files.read(path, 0, Integer.MAX_VALUE));
            texts.put(request.handle(), text);
        }
        int from = Math.clamp(request.offset(), 0, text.length);
        int count = Math.min(request.size(), text.length - from);
        fuseReplies.data(request, Arrays.copyOfRange(text, from, from + count));
    }

    void openDirectory(FuseRequest request, FuseNode node) {
        if (present(node) != null || !refuseStale(request, node)) {
            fuseReplies.openedDirectory(request, newHandle(node, 0));
        }
    }

    void list(FuseRequest request, FuseNode node) {
        List<byte[]> names = listings.get(request.handle());
        if (names == null || request.offset() == 0) {
            List<FileName> entries = node.isGone ? null : files.list(node.path());
            if (entries == null) {
                fuseReplies.error(request, Errno.ENOENT);
                return;
            }
            names = new ArrayList<>(List.of(new byte[] {'.'}, new byte[] {'.', '.'}));
            names.addAll(entries.stream().map(FileName::bytes).toList());
            listings.put(request.handle(), names);
        }
        fuseReplies.names(request, names);
    }
}
