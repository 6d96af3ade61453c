package org.quorate.services.framework;

/** Defines the flags with which a client starts tracking quorum or votequorum (spec 30 §5). */
public final class TrackFlags {
    /** Requests one immediate notification of the current state. */
    public static final int CURRENT = 1;
    /** Requests the current state and every change. */
    public static final int CHANGES = 2;
    /** Requests every change, but not the current state. */
    public static final int CHANGES_ONLY = 4;

    private TrackFlags() {}

    public static boolean wantsCurrent(int flags) {
        return (flags & (CURRENT | CHANGES)) != 0;
    }

    public static boolean wantsChanges(int flags) {
        return (flags & (CHANGES | CHANGES_ONLY)) != 0;
    }
}
