package org.quorate.pmxcfs.ipc;

import java.util.Optional;
import org.quorate.pmxcfs.files.LogLine;

/**
 * Decodes a client's request to add a line to the cluster log: priority, two lengths, ident, tag and message (spec 60
 * §7).
 */
final class ClusterLogRequestDecoder {
    private static final int TEXTS = 3;

    private ClusterLogRequestDecoder() {}

    /**
     * Returns the line without checking its priority, or empty if the request is malformed. The message need not end
     * with a NUL.
     */
    static Optional<LogLine> decode(byte[] data) {
        if (data.length < TEXTS) {
            return Optional.empty();
        }
        int tag = TEXTS + Byte.toUnsignedInt(data[1]);
        int message = tag + Byte.toUnsignedInt(data[2]);
        boolean complete = tag > TEXTS && message > tag && message < data.length;
        if (!complete || data[tag - 1] != 0 || data[message - 1] != 0) {
            return Optional.empty();
        }
        return Optional.of(new LogLine(
                Byte.toUnsignedInt(data[0]),
                NulTerminatedFields.untilNul(data, TEXTS, tag),
                NulTerminatedFields.untilNul(data, tag, message),
                NulTerminatedFields.untilNul(data, message, data.length)));
    }
}
