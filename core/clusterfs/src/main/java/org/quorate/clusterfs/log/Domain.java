package org.quorate.clusterfs.log;

import java.util.Locale;

/** The subsystem that a log line comes from, which is printed in brackets (spec 60 §1.6). */
public enum Domain {
    MAIN,
    DATABASE,
    DCDB,
    STATUS,
    CONFDB,
    QUORUM,
    LOOP,
    IPCS,
    LIBQB;

    /** Returns the name in lower case, for example {@code "dcdb"}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
