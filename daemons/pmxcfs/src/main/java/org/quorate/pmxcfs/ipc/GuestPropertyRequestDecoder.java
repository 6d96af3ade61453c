package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.base.wire.Endian;

/** Decodes the two requests for guest properties (spec 60 §7). */
final class GuestPropertyRequestDecoder {
    private static final int NAME = 4;
    private static final int NAMES = 5;

    /** The lengths of the shortest requests for one and for many properties. The methods must not be given shorter ones. */
    static final int SHORTEST_ONE = NAME + 1;

    static final int SHORTEST_MANY = NAMES + 2;

    private GuestPropertyRequestDecoder() {}

    /** Returns the unsigned VMID, where 0 means all guests, or empty if it is invalid. */
    static Optional<Long> vmid(byte[] data) {
        long vmid = Integer.toUnsignedLong(Endian.LITTLE.getInt(data, 0));
        return vmid > 0 && vmid < 100 ? Optional.empty() : Optional.of(vmid);
    }

    /** Returns the single property name, which is never invalid. */
    static Optional<List<String>> one(byte[] data) {
        return Optional.of(List.of(new String(NulTerminatedFields.untilNul(data, NAME, data.length), ISO_8859_1)));
    }

    /** Returns the property names, or empty if their number differs from the declared count or a name is invalid. */
    static Optional<List<String>> many(byte[] data) {
        int count = Byte.toUnsignedInt(data[NAME]);
        List<String> names = new ArrayList<>();
        int at = NAMES;
        while (at < data.length && names.size() < count) {
            byte[] name = NulTerminatedFields.untilNul(data, at, data.length);
            at += name.length + 1;
            if (name.length == 0 || name[0] < 'a' || name[0] > 'z') {
                return Optional.empty();
            }
            names.add(new String(name, ISO_8859_1));
        }
        boolean exact = count > 0 && names.size() == count && at == data.length;
        return exact ? Optional.of(names) : Optional.empty();
    }
}
