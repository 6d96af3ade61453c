package org.quorate.engine;

import org.quorate.config.reading.ReloadResult;

/** The outcome of reading the configuration file for a reload. */
public sealed interface ReloadReadResult {
    /** The file was read and validated against the running configuration. If it is usable, the node applies it. */
    record Validated(ReloadResult result) implements ReloadReadResult {}

    /** The disk or the name service has not answered yet. The node goes on, and asks again later. */
    record Pending() implements ReloadReadResult {
        /** A recording stores this outcome as a refusal with this reason, which therefore must not change. */
        public static final String RECORDED_REASON = "the configuration has not been read yet";
    }

    /**
     * There is no file to read, so nothing changes.
     *
     * @param reason the complete text for the log
     */
    record Refused(String reason) implements ReloadReadResult {}
}
