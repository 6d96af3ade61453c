package org.quorate.pmxcfs.store;

import org.jspecify.annotations.Nullable;

/** Thrown if a database cannot be used. The message gives the reason, in pmxcfs's words where it has them. */
public final class DatabaseException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String remedy;
    private final boolean isDamage;

    DatabaseException(String reason, String remedy) {
        super(reason);
        this.remedy = remedy;
        this.isDamage = false;
    }

    DatabaseException(String reason, String remedy, Throwable cause) {
        this(reason, remedy, false, cause);
    }

    DatabaseException(String reason, String remedy, boolean isDamage, @Nullable Throwable cause) {
        super(reason, cause);
        this.remedy = remedy;
        this.isDamage = isDamage;
    }

    /**
     * Returns whether the stored data is at fault, as opposed to the current state of the disk, the memory or the
     * permissions.
     */
    public boolean isDamage() {
        return isDamage;
    }

    /** Returns advice on how to fix the problem. */
    public String fix() {
        return remedy;
    }
}
