package org.quorate.qdevice.wire;

import java.util.EnumSet;
import java.util.Optional;

/** A constant with a number on the wire. */
public interface Coded {
    int code();

    /** The one with this number. */
    static <E extends Enum<E> & Coded> Optional<E> find(Class<E> type, long code) {
        for (E constant : EnumSet.allOf(type)) {
            if (constant.code() == code) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }
}
