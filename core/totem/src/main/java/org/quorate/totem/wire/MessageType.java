package org.quorate.totem.wire;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The message types, in ascending order of their numbers on the wire (spec 20 §2.2). */
public enum MessageType {
    ORF_TOKEN(0),
    MCAST(1),
    MEMB_MERGE_DETECT(2),
    MEMB_JOIN(3),
    MEMB_COMMIT_TOKEN(4),
    TOKEN_HOLD_CANCEL(5);

    /** The number of types. They are numbered from 0. */
    public static final int COUNT = 6;

    private static final MessageType[] BY_NUMBER = values();

    private final int number;

    MessageType(int number) {
        this.number = number;
    }

    /** Returns the number on the wire. */
    public int number() {
        return number;
    }

    /**
     * Returns the type with this number, or null if there is none.
     *
     * @param number the signed byte from the header
     */
    public static @Nullable MessageType of(int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }

    /** Returns the name that is used in log lines, for example {@code orf_token}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
