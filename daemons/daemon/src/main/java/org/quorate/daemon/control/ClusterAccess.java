package org.quorate.daemon.control;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;

/**
 * The operations that a tool can request from a running daemon, independently of the transport. Calls block, but no
 * longer than the timeout with which the connection was opened. After that they throw with
 * {@link org.quorate.base.StatusCode#TIMEOUT}.
 */
public interface ClusterAccess extends AutoCloseable {
    /** Selects one of the daemon's two maps. */
    enum CmapMap {
        /** The configuration map. */
        ICMAP,
        /** The statistics, which are computed when they are read (spec 50 §11). */
        STATS
    }

    /** Is notified of changes on a thread of the connection. It must not call back into the connection. */
    @FunctionalInterface
    interface QuorumListener {
        void onQuorum(QuorumStatus status);
    }

    DaemonInfo info() throws ClusterAccessException;

    QuorumStatus quorumStatus() throws ClusterAccessException;

    LinkStatus linkStatus() throws ClusterAccessException;

    /**
     * Returns one node of {@link #linkStatus}. Throws with {@link org.quorate.base.StatusCode#NOT_EXIST} if it is not
     * configured.
     */
    LinkStatus.Node nodeStatus(int nodeId) throws ClusterAccessException;

    /** Returns the value, or {@code null} if there is no such key. */
    @Nullable
    CmapValue cmapGet(CmapMap map, String key) throws ClusterAccessException;

    /** Returns the entries whose keys start with the prefix, in ascending order. An empty prefix matches all keys. */
    SortedMap<String, CmapValue> cmapList(CmapMap map, String prefix) throws ClusterAccessException;

    void cmapSet(String key, CmapValue value) throws ClusterAccessException;

    void cmapDelete(String key) throws ClusterAccessException;

    /** Reports the status now, and after every change of quorum or membership until the connection is closed. */
    void quorumTrack(QuorumListener listener) throws ClusterAccessException;

    /** Shuts down this node's daemon cleanly. */
    void shutdown(boolean force) throws ClusterAccessException;

    /** Makes every node reload its configuration file. */
    void reload() throws ClusterAccessException;

    /** Closes and reopens this node's log files. */
    void reopenLogs() throws ClusterAccessException;

    void setExpectedVotes(int expectedVotes) throws ClusterAccessException;

    void setVotes(int nodeId, int votes) throws ClusterAccessException;

    /** Unregisters the quorum device. It is not an error if there is none. */
    void unregisterQuorumDevice() throws ClusterAccessException;

    /** Makes the daemon of a node exit immediately. */
    void kill(int nodeId, String reason) throws ClusterAccessException;

    /** Makes the daemon write the flight recorder's contents to a new file, and returns its path. */
    String record() throws ClusterAccessException;

    @Override
    void close();
}
