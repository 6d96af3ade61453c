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
final class Questions {
    /** The two lowest bits of a handle say that it reads through the page cache, and that it may write. */
    static final long CACHED = 1;

    static final long WRITES = 2;

    /** The mask O_ACCMODE of open(2). */
    private static final int ACCESS = 3;

    private final MountedFiles files;
    private final KernelNodes nodes;
    private final Answers answers;
    private final StaleNames stale = new StaleNames();

    /**
     * The content of each open generated file, by handle, captured by a read at offset 0 so that later reads are
     * consistent with it.
     */
    private final Map<Long, byte[]> texts = new HashMap<>();

    private final Map<Long, List<byte[]>> listings = new HashMap<>();
    private long handles;
    private boolean mayLend;

    Questions(MountedFiles files, KernelNodes nodes, Answers answers) {
        this.files = files;
        this.nodes = nodes;
        this.answers = answers;
    }

    /** Allows caching, because this kernel honors invalidations reliably. */
    void trustKernel() {
        mayLend = true;
    }

    void lookUp(Request request, KernelNode parent) {
        FileName name = FileName.of(request.nameAt(0));
        TreePath path = parent.path().resolve(name);
        Attributes attributes = parent.isGone ? null : files.attributes(path);
        if (attributes == null) {
            stale.lookedUp(request, path, null);
            answers.error(request, Errno.ENOENT);
            return;
        }
        KernelNode node = nodes.lookUp(parent, name, attributes.isDirectory(), files.isGenerated(path));
        stale.lookedUp(request, path, node);
        answers.entry(request, node.id, attributes);
    }

    /** Returns the node's attributes, or null if the entry that it stood for is no longer at its path. */
    @Nullable
    Attributes present(KernelNode node) {
        TreePath path = node.path();
        Attributes attributes = node.isGone ? null : files.attributes(path);
        if (attributes == null || attributes.isDirectory() != node.isDirectory) {
            return null;
        }
        nodes.show(node, files.entry(path));
        return node.isHidden ? attributes.unlinked() : attributes;
    }

    /**
     * Fails the request if the node no longer exists, and returns whether it did. Otherwise the node is a replaced file
     * that the caller may still use.
     */
    boolean refuseStale(Request request, KernelNode node) {
        if (stale.isFirstTry(request, node)) {
            answers.error(request, Errno.ESTALE);
        } else if (replaced(node) == null) {
            stale.done(request);
            answers.error(request, Errno.ENOENT);
        } else {
            return false;
        }
        return true;
    }

    private static @Nullable Entry replaced(KernelNode node) {
        return node.isGone ? node.last : null;
    }

    void attributes(Request request, KernelNode node) {
        Attributes attributes = present(node);
        if (attributes == null) {
            Entry last = replaced(node);
            if (((last != null && node.handles > 0) || !refuseStale(request, node)) && last != null) {
                answers.attributes(request, node.id, files.attributes(node.path(), last), false);
            }
        } else if (mayLend && !node.isGenerated) {
            node.copy.lend(request, attributes);
        } else {
            answers.attributes(request, node.id, attributes, false);
        }
    }

    void readLink(Request request, KernelNode node) {
        String target = files.target(node.path());
        if (target == null) {
            answers.error(request, Errno.EINVAL);
        } else {
            answers.data(request, target.getBytes(UTF_8));
        }
    }

    void open(Request request, KernelNode node) {
        boolean isThere = node.isGenerated || node.shown != null || present(node) != null;
        if (isThere || !refuseStale(request, node)) {
            stale.done(request);
            long handle = newHandle(node, request.intAt(0));
            boolean cached = (handle & WRITES) == 0 && node.shown != null && node.copy.admitReader(node.shown);
            answers.opened(request, cached ? handle | CACHED : handle, cached);
        }
    }

    /**
     * Creates a file handle.
     *
     * @param flags the flags of open(2)
     */
    long newHandle(KernelNode node, int flags) {
        boolean writes = (flags & ACCESS) != 0;
        node.handles++;
        node.writers += writes ? 1 : 0;
        return (++handles << 2) | (writes ? WRITES : 0);
    }

    void release(Request request, KernelNode node) {
        node.handles--;
        node.writers -= (request.handle() & WRITES) != 0 ? 1 : 0;
        texts.remove(request.handle());
        listings.remove(request.handle());
    }

    private @Nullable Entry content(KernelNode node) {
        if (node.shown == null && present(node) == null) {
            return replaced(node);
        }
        return node.shown;
    }

    void fillPages(KernelNode node) {
        node.copy.fillFrom(content(node));
    }

    void read(Request request, KernelNode node) {
        if (node.isGenerated) {
            readGenerated(request, node.path());
            return;
        }
        Entry entry = content(node);
        if (entry == null) {
            answers.error(request, Errno.ENOENT);
        } else {
            answers.data(request, KernelCopy.part(entry, request));
        }
    }

    /**
     * Reads a generated file. The first read uses the text of the lookup that the open caused, so it matches the size
     * that was reported.
     */
    private void readGenerated(Request request, TreePath path) {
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
        answers.data(request, Arrays.copyOfRange(text, from, from + count));
    }

    void openDirectory(Request request, KernelNode node) {
        if (present(node) != null || !refuseStale(request, node)) {
            answers.openedDirectory(request, newHandle(node, 0));
        }
    }

    void list(Request request, KernelNode node) {
        List<byte[]> names = listings.get(request.handle());
        if (names == null || request.offset() == 0) {
            List<FileName> entries = node.isGone ? null : files.list(node.path());
            if (entries == null) {
                answers.error(request, Errno.ENOENT);
                return;
            }
            names = new ArrayList<>(List.of(new byte[] {'.'}, new byte[] {'.', '.'}));
            names.addAll(entries.stream().map(FileName::bytes).toList());
            listings.put(request.handle(), names);
        }
        answers.names(request, names);
    }
}
