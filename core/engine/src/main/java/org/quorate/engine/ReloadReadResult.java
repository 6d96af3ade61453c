package org.quorate.engine;

import org.quorate.config.reading.ReloadResult;

/** The outcome of reading the configuration file for a reload. */
public sealed interface ReloadReadResult {
    /** The file was read and validated against the running configuration. If it is usable, the node applies it. */
    record Validated(ReloadResult result) implements ReloadReadResult {}

    /**
     * There is no file to read, so nothing changes.
     *
     * @param reason the complete text for the log
     */
    record Refused(String reason) implements ReloadReadResult {}
}
