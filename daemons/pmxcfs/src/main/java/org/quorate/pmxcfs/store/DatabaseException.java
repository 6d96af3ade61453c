package org.quorate.pmxcfs.store;

import org.jspecify.annotations.Nullable;

/** A data base cannot be used. The message says why, in the original's words where it has them. */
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

    /** Whether it is about what is stored, not about the disk, the memory or the rights of today. */
    public boolean isDamage() {
        return isDamage;
    }

    /** What somebody can do about it. */
    public String remedy() {
        return remedy;
    }
}
