package org.quorate.qdevice.wire;

import java.util.EnumSet;
import java.util.Optional;

/** An enum constant that is encoded as a number on the wire. */
public interface WireCodedEnum {
    int code();

    /** Returns the constant with this number, if there is one. */
    static <E extends Enum<E> & WireCodedEnum> Optional<E> find(Class<E> type, long code) {
        for (E constant : EnumSet.allOf(type)) {
            if (constant.code() == code) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }
}
