package org.quorate.management.spi;

import java.io.IOException;

/** The cluster log of pmxcfs (spec 60 §7, spec 70 §3.10). */
@FunctionalInterface
public interface ClusterLogWriter {
    /** Logs a notice as {@code root@pam} with the tag {@code pvecm}. */
    void notice(String message) throws IOException;
}
