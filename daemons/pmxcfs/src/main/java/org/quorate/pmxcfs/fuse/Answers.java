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

/** What is said to the kernel, in the layouts of linux/fuse.h. Any thread may call. */
final class Answers {
    /** As large as the original's: each piece of a write is one message to all nodes. */
    static final int LARGEST_WRITE = 128 * 1024;

    /** Of any message. */
    static final int MOST_BYTES = LARGEST_WRITE + 4096;

    /** How long the kernel keeps names and attributes. That also bounds how long a mount whose process is dead seems alive. */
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

    /** Bounds reads, too. */
    private static final short PAGES_A_REQUEST = (short) (LARGEST_WRITE / FuseDevice.pageBytes());

    private final FuseDevice device;
    private final Owner owner;
    private final Consumer<String> problems;

    Answers(FuseDevice device, Owner owner, Consumer<String> problems) {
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

    private static ByteBuffer answer(Request request, int bytes) {
        return message(request.unique(), 0, bytes);
    }

    @SuppressWarnings("ByteBufferBackingArray") // allocated above
    private void send(ByteBuffer message) {
        int errno = device.write(message.array());
        // a node that the kernel has dropped, or the end of the mount
        if (errno != 0 && errno != Errno.ENOENT && errno != Errno.ENODEV) {
            problems.accept("the kernel refuses what the mount says: " + Errno.text(errno));
        }
    }

    /** @param errno positive, or 0 for an answer without content */
    void error(Request request, int errno) {
        send(message(request.unique(), -errno, 0));
    }

    void result(Request request, Result result) {
        error(request, result.errno() == null ? 0 : result.errno().number());
    }

    void data(Request request, byte[] data) {
        send(answer(request, data.length).put(data));
    }

    void written(Request request, int count) {
        send(answer(request, 8).putInt(count));
    }

    void initialised(Request request, int readAhead, int flags) {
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

    void attributes(Request request, long node, Attributes attributes, boolean mayBeKept) {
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

    /** The name may be kept. The attributes may not: until the kernel has made its node, they could not be called back. */
    private ByteBuffer putEntry(ByteBuffer answer, long node, Attributes attributes) {
        answer.putLong(node).putLong(0).putLong(KEPT_SECONDS).putLong(0).putLong(0);
        return put(answer, node, attributes);
    }

    void entry(Request request, long node, Attributes attributes) {
        send(putEntry(answer(request, ENTRY_BYTES), node, attributes));
    }

    void created(Request request, long node, Attributes attributes, long handle) {
        send(putEntry(answer(request, ENTRY_BYTES + OPEN_BYTES), node, attributes)
                .putLong(handle)
                .putInt(DIRECT_IO));
    }

    /** @param cached whether reads go by the kernel's pages */
    void opened(Request request, long handle, boolean cached) {
        send(answer(request, OPEN_BYTES).putLong(handle).putInt(cached ? KEEP_CACHE : DIRECT_IO));
    }

    void openedDirectory(Request request, long handle) {
        send(answer(request, OPEN_BYTES).putLong(handle));
    }

    /** As many as fit, from the request's offset on, which counts names. */
    void names(Request request, List<byte[]> names) {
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

    void usage(Request request, Usage usage) {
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

    /** Never waits. */
    void dropAttributes(long node) {
        send(message(0, INVALIDATE_NODE, 24).putLong(node).putLong(-1));
    }

    /** Waits for pages that are being filled. */
    void dropPages(long node) {
        send(message(0, INVALIDATE_NODE, 24).putLong(node).putLong(0));
    }
}
