package org.quorate.posix.net;

import static org.quorate.posix.libc.NativeSocketLayouts.AF_INET6;
import static org.quorate.posix.libc.NativeSocketLayouts.SA_FAMILY;
import static org.quorate.posix.libc.NativeSocketLayouts.SIN6_ADDRESS;
import static org.quorate.posix.libc.NativeSocketLayouts.SIN6_SCOPE;
import static org.quorate.posix.libc.NativeSocketLayouts.SIN_ADDRESS;

import java.lang.foreign.MemorySegment;
import java.nio.MappedByteBuffer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.wire.Endian;
import org.quorate.posix.memory.NativeBuffers;

/**
 * Converts the kernel's socket addresses to {@link IpAddress} objects, which it caches in a table of fixed size. A
 * flood from forged addresses costs one allocation each, but never grows the table.
 */
final class DecodedAddressCache {
    private static final int SLOTS = 256;
    private static final int WAYS = 4;

    private final long[] high = new long[SLOTS];
    private final long[] low = new long[SLOTS];
    private final @Nullable IpAddress[] known = new IpAddress[SLOTS];
    private int nextVictim;

    /** Reads the sockaddr_in or sockaddr_in6 at {@code offset}. */
    IpAddress read(MemorySegment sockaddr, long offset) {
        return read(NativeBuffers.of(sockaddr), Math.toIntExact(offset));
    }

    /** Reads from a view in the machine's byte order, which is little-endian on both supported architectures. */
    IpAddress read(MappedByteBuffer sockaddr, int offset) {
        if (sockaddr.getShort(offset + SA_FAMILY) == AF_INET6) {
            return find(
                    Long.reverseBytes(sockaddr.getLong(offset + SIN6_ADDRESS)),
                    Long.reverseBytes(sockaddr.getLong(offset + SIN6_ADDRESS + 8)),
                    sockaddr.getInt(offset + SIN6_SCOPE),
                    true);
        }
        return find(0, Integer.reverseBytes(sockaddr.getInt(offset + SIN_ADDRESS)) & 0xFFFF_FFFFL, 0, false);
    }

    private IpAddress find(long highBits, long lowBits, int scope, boolean v6) {
        long mixed = (highBits * 31 + lowBits + scope) * 0x9E37_79B9_7F4A_7C15L;
        int first = (int) (mixed >>> 58) * WAYS;
        for (int slot = first; slot < first + WAYS; slot++) {
            IpAddress address = known[slot];
            if (address != null
                    && low[slot] == lowBits
                    && high[slot] == highBits
                    && address.isV6() == v6
                    && address.scopeId() == scope) {
                return address;
            }
        }
        int slot = first + (nextVictim++ & (WAYS - 1));
        IpAddress made = make(highBits, lowBits, scope, v6);
        known[slot] = made;
        high[slot] = highBits;
        low[slot] = lowBits;
        return made;
    }

    private static IpAddress make(long highBits, long lowBits, int scope, boolean v6) {
        byte[] bytes = new byte[v6 ? 16 : 4];
        if (v6) {
            Endian.BIG.putLong(bytes, 0, highBits);
            Endian.BIG.putLong(bytes, 8, lowBits);
        } else {
            Endian.BIG.putInt(bytes, 0, (int) lowBits);
        }
        return IpAddress.ofBytes(bytes, scope);
    }
}
