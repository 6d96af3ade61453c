package org.quorate.tools.corosync;

import java.io.PrintStream;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.function.Supplier;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.daemon.control.QuorumtoolFormatter;

/**
 * The environment of a tool, which replaces direct access to the process.
 *
 * @param connector connects to the daemon
 * @param names resolves names for nodes that have none in the node list
 */
public record ToolEnvironment(
        PrintStream out,
        PrintStream err,
        Connector connector,
        Supplier<ZonedDateTime> clock,
        QuorumtoolFormatter.NodeNames names) {
    /**
     * The timeout for status queries. Within it, a tool reports the state or that it is unknown, even if the daemon
     * hangs.
     */
    public static final Duration STATE_BUDGET = Duration.ofSeconds(1);

    /** The timeout for actions in which other nodes take part. */
    public static final Duration ACTION_BUDGET = Duration.ofSeconds(12);

    /** Opens a connection to the daemon. */
    @FunctionalInterface
    public interface Connector {
        /**
         * Connects to the daemon.
         *
         * @param budget the timeout for connecting and for each call
         */
        ClusterAccess connect(Duration budget) throws ClusterAccessException;
    }
}
