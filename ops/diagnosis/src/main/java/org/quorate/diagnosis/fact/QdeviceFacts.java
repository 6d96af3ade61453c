package org.quorate.diagnosis.fact;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's QDevice. The first four components are about the first qnetd.
 *
 * @param obstacle why a TCP connection to qnetd fails; empty if it succeeds
 * @param certificateEndsMs when this node's certificate expires, in ms since the epoch; 0 without TLS or if it is
 *     unknown
 * @param daemon {@code null} in an old report archive
 * @param invited whether the QDevice was set up with a join token
 * @param heuristicsFail whether the last run of the heuristics has failed
 * @param servers one entry for each qnetd in corosync.conf
 */
public record QdeviceFacts(
        String host,
        int port,
        String obstacle,
        long certificateEndsMs,
        @Nullable Daemon daemon,
        boolean invited,
        boolean heuristicsFail,
        List<QnetdConnectionFacts> servers) {
    /** How a daemon responds to a query on its control socket. */
    public enum Daemon {
        ANSWERS,
        SILENT,
        NOT_RUNNING,
        NOT_INSTALLED
    }
}
