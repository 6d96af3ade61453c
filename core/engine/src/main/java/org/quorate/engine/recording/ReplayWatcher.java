package org.quorate.engine.recording;

import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.config.ClusterConfiguration;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;

/** Observes the inputs and outputs of a replayed node, in order. Arrays are only valid during the call. */
public interface ReplayWatcher {
    /** A watcher that ignores everything. */
    ReplayWatcher NONE = new ReplayWatcher() {};

    /** Is called before an input is handled. */
    default void onInput(RecordedInput input) {}

    /**
     * Is called when datagrams are sent. They are passed unencrypted.
     *
     * @param segmentSize the size of each datagram except the last, in bytes; with encryption, some bytes at the end of
     *     each are not part of the packet
     */
    default void onSend(int link, int hostId, byte[] buffer, int offset, int length, int segmentSize) {}

    default void onStoreRingSequence(long sequence) {}

    default void onStoreExpectedVotesTracking(int barrier) {}

    /** Returns whether the watcher wants log lines of this level. */
    default boolean isLogEnabled(Level level) {
        return false;
    }

    default void onLog(LogEvent event) {}

    default void onOpenLinks(ClusterConfiguration configuration) {}

    default void onEvent(NodeEvent event) {}

    default void onMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {}

    default void onGroup(long client, CpgConfiguration configuration) {}

    /** Is called when a local client is sent a reply or an event of this many bytes. */
    default void onClientOutput(int bytes) {}

    default void onAnswer(StatusCode status) {}

    default void onExit(int status, String where) {}

    /** Is called after an input has been handled exactly as recorded. */
    default void afterInput(RecordedInput input) {}
}
