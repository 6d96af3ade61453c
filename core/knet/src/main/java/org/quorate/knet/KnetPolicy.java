package org.quorate.knet;

import org.quorate.base.time.Timers;

/** The choices of knet that no configuration can change. Every running node uses the defaults. */
public interface KnetPolicy {
    KnetPolicy DEFAULT = new KnetPolicy() {};

    /** Creates the failure detector. The prober is under construction, and must not be called yet. */
    default FailureDetector failureDetector(Timers timers, LinkProber prober, KnetListener above) {
        return new PingFailureDetector(timers, prober, above);
    }

    /** Returns whether, with {@code fast_recovery}, pings announce this node's start to each host until it answers. */
    default boolean announcesStartUntilAnswered() {
        return true;
    }

    /** Returns whether pongs are ignored that answer the pings of this node's previous process. */
    default boolean ignoresPongsForPredecessor() {
        return true;
    }

    /** Returns whether, with {@code fast_recovery}, a packet that the local firewall refuses counts as lost, not as too big. */
    default boolean treatsFirewallErrorAsLoss() {
        return true;
    }

    /** Returns whether the fragmented messages of a host whose restart went unnoticed are reassembled. */
    default boolean reassemblesLateMessages() {
        return true;
    }

    /** Returns whether a ping makes the duplicate window forget the numbers that its sender has not used yet. */
    default boolean rewindsDuplicateWindow() {
        return true;
    }
}
