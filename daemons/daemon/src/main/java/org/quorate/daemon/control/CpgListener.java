package org.quorate.daemon.control;

import java.util.List;

/** Receives the events of a closed process group, in the order that all members share (spec 30 §3). */
public interface CpgListener {
    /** Handles a message. The buffer is only valid during the call. */
    void onDeliver(int nodeId, int pid, byte[] buffer, int offset, int length);

    /** Handles a membership change, which {@code left} and {@code joined} describe. */
    void onConfigurationChange(List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined);

    /**
     * Reports that the connection has ended, and why. No more events follow. It is not called if the client closed the
     * connection itself.
     */
    default void onEnd(ClusterAccessException cause) {}
}
