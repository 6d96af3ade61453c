package org.quorate.pmxcfs.fuse;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Usage;
import org.quorate.pmxcfs.files.Attributes;
import org.quorate.pmxcfs.files.Owner;
import org.quorate.posix.Errno;
import org.quorate.posix.file.FuseDevice;

/** Sends replies and notifications to the kernel, in the layouts of linux/fuse.h. Any thread may call it. */
final class FuseReplies {
    /** The maximum size of a write, as in pmxcfs. Each piece of a write is one message to all nodes. */
    static final int LARGEST_WRITE = 128 * 1024;

    /** The maximum size of any FUSE message, in bytes. */
    static final int MOST_BYTES = LARGEST_WRITE + 4096;

    /**
     * The time for which the kernel caches names and attributes. It also bounds how long a mount whose process has died
     * seems alive.
     */
    private static final long KEPT_SECONDS = 1;

    private static final int HEADER_BYTES = 16;
    private static final int ATTRIBUTE_BYTES = 88;
    private static final int ENTRY_BYTES = 40 + ATTRIBUTE_BYTES;
    private static final int OPEN_BYTES = 16;
    private static final int NAME_HEAD_BYTES = 24;
    private static final long UNKNOWN_INODE = 0xFFFF_FFFFL;
    private static final int DIRECT_IO = 1;
    private static final int KEEP_CACHE = 2;
    private static final int INVALIDATE_NODE = 2;
    private static final int MAJOR = 7;
    private static final int MINOR = 31;

    /** The maximum number of pages per request, which also limits reads. */
    private static final short PAGES_A_REQUEST = (short) (LARGEST_WRITE / FuseDevice.pageBytes());

    private final FuseDevice device;
    private final Owner owner;
    private final Consumer<String> problems;

    FuseReplies(FuseDevice device, Owner owner, Consumer<String> problems) {
        this.device = device;
        this.owner = owner;
        this.problems = problems;
    }

    private static ByteBuffer message(long unique, int error, int bytes) {
        return ByteBuffer.allocate(HEADER_BYTES + bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(HEADER_BYTES + bytes)
                .putInt(error)
                .putLong(unique);
    }

    private static ByteBuffer answer(FuseRequest request, int bytes) {
        return message(request.unique(), 0, bytes);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer was allocated above, so it has a backing array.
    private void send(ByteBuffer message) {
        int errno = device.write(message.array());
        // ENOENT means that the kernel has dropped the node, and ENODEV that the mount has ended.
        if (errno != 0 && errno != Errno.ENOENT && errno != Errno.ENODEV) {
            problems.accept("the kernel rejected a FUSE reply: " + Errno.text(errno));
        }
    }

    /**
     * Replies without data.
     *
     * @param errno a positive error number, or 0 for success
     */
    void error(FuseRequest request, int errno) {
        send(message(request.unique(), -errno, 0));
    }

    void result(FuseRequest request, Result result) {
        error(request, result.errno() == null ? 0 : result.errno().number());
    }

    void data(FuseRequest request, byte[] data) {
        send(answer(request, data.length).put(data));
    }

    void written(FuseRequest request, int count) {
        send(answer(request, 8).putInt(count));
    }

    void initialised(FuseRequest request, int readAhead, int flags) {
        send(answer(request, 64)
                .putInt(MAJOR)
                .putInt(MINOR)
                .putInt(readAhead)
                .putInt(flags)
                .putInt(0)
                .putInt(LARGEST_WRITE)
                .putInt(1)
                .putShort(PAGES_A_REQUEST));
    }

    void attributes(FuseRequest request, long node, Attributes attributes, boolean mayBeKept) {
        ByteBuffer answer = answer(request, 16 + ATTRIBUTE_BYTES);
        send(put(answer.putLong(mayBeKept ? KEPT_SECONDS : 0).putLong(0), node, attributes));
    }

    private ByteBuffer put(ByteBuffer answer, long node, Attributes attributes) {
        answer.putLong(node).putLong(attributes.size()).putLong(attributes.blocks());
        answer.putLong(attributes.seconds()).putLong(attributes.seconds()).putLong(attributes.seconds());
        answer.putInt(0).putInt(0).putInt(0);
        answer.putInt(attributes.mode()).putInt(attributes.links());
        return answer.putInt(owner.user())
                .putInt(owner.group())
                .putInt(0)
                .putInt(0)
                .putInt(0);
    }

    /**
     * Writes a lookup result. The kernel may cache the name but not the attributes, because they could not be
     * invalidated until the kernel has created its node.
     */
    private ByteBuffer putEntry(ByteBuffer answer, long node, Attributes attributes) {
        answer.putLong(node).putLong(0).putLong(KEPT_SECONDS).putLong(0).putLong(0);
        return put(answer, node, attributes);
    }

    void entry(FuseRequest request, long node, Attributes attributes) {
        send(putEntry(answer(request, ENTRY_BYTES), node, attributes));
    }

    void created(FuseRequest request, long node, Attributes attributes, long handle) {
        send(putEntry(answer(request, ENTRY_BYTES + OPEN_BYTES), node, attributes)
                .putLong(handle)
                .putInt(DIRECT_IO));
    }

    /**
     * Replies to an open.
     *
     * @param cached whether reads use the kernel's page cache
     */
    void opened(FuseRequest request, long handle, boolean cached) {
        send(answer(request, OPEN_BYTES).putLong(handle).putInt(cached ? KEEP_CACHE : DIRECT_IO));
    }

    void openedDirectory(FuseRequest request, long handle) {
        send(answer(request, OPEN_BYTES).putLong(handle));
    }

    /** Replies with as many names as fit, starting at the request's offset, which counts names. */
    void names(FuseRequest request, List<byte[]> names) {
        int first = Math.clamp(request.offset(), 0, names.size());
        int end = first;
        int bytes = 0;
        while (end < names.size() && bytes + padded(names.get(end)) <= request.size()) {
            bytes += padded(names.get(end++));
        }
        ByteBuffer answer = answer(request, bytes);
        for (int i = first; i < end; i++) {
            byte[] name = names.get(i);
            int next = answer.position() + padded(name);
            answer.putLong(UNKNOWN_INODE).putLong(i + 1L).putInt(name.length).putInt(0);
            answer.put(name).position(next);
        }
        send(answer);
    }

    private static int padded(byte[] name) {
        return (NAME_HEAD_BYTES + name.length + 7) & ~7;
    }

    void usage(FuseRequest request, Usage usage) {
        send(answer(request, 80)
                .putLong(Usage.BLOCKS)
                .putLong(usage.freeBlocks())
                .putLong(usage.freeBlocks())
                .putLong(Usage.ENTRIES)
                .putLong(usage.freeEntries())
                .putInt(Usage.BLOCK_SIZE)
                .putInt(Usage.LONGEST_NAME)
                .putInt(Usage.BLOCK_SIZE));
    }

    /** Invalidates a node's cached attributes. The call never blocks. */
    void dropAttributes(long node) {
        send(message(0, INVALIDATE_NODE, 24).putLong(node).putLong(-1));
    }

    /** Invalidates a node's cached pages. The call waits for pages that are being filled. */
    void dropPages(long node) {
        send(message(0, INVALIDATE_NODE, 24).putLong(node).putLong(0));
    }
}
