package org.quorate.client;

import java.time.Duration;

/**
 * The options for connecting to a daemon.
 *
 * @param pid the process ID with which this process joins groups; two members of a group on the same node need
 *     different IDs
 * @param connectTimeout how long to wait for a daemon that is still starting
 * @param callTimeout how long to retry a request that the node answers with "try again"
 * @param reconnect what to do when a connection is lost
 */
public record ConnectOptions(int pid, Duration connectTimeout, Duration callTimeout, ReconnectPolicy reconnect) {
    /**
     * The defaults: this process's ID, a connect timeout of 10 s, a call timeout of 30 s, and
     * {@link ReconnectPolicy#FOREVER}.
     */
    public static final ConnectOptions DEFAULT = new ConnectOptions(
            (int) ProcessHandle.current().pid(),
            Duration.ofSeconds(10),
            Duration.ofSeconds(30),
            ReconnectPolicy.FOREVER);

    /** Returns a copy with the given process ID. */
    public ConnectOptions withPid(int other) {
        return new ConnectOptions(other, connectTimeout, callTimeout, reconnect);
    }

    /** Returns a copy with the given reconnect policy. */
    public ConnectOptions withReconnect(ReconnectPolicy policy) {
        return new ConnectOptions(pid, connectTimeout, callTimeout, policy);
    }

    /** Returns a copy with the given time to wait for a daemon that is still starting. */
    public ConnectOptions withConnectTimeout(Duration timeout) {
        return new ConnectOptions(pid, timeout, callTimeout, reconnect);
    }

    /** Returns a copy with the given time to retry a request that the node answers with "try again". */
    public ConnectOptions withCallTimeout(Duration timeout) {
        return new ConnectOptions(pid, connectTimeout, timeout, reconnect);
    }
}
