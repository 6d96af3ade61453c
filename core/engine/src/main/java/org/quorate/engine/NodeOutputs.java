package org.quorate.engine;

import java.util.List;
import java.util.function.Supplier;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.PreparedDatagram;
import org.quorate.services.framework.ServiceId;

/**
 * Receives all side effects of a node. Its methods are only called while an input is being handled, on the thread that
 * supplied the input. Effects must happen in the order of the calls: a datagram that is passed after a {@code store…}
 * call may only be sent once the record is durable. An implementation must not call back into the node. It reports its
 * results as later inputs.
 */
public interface NodeOutputs extends DatagramSender {
    /**
     * Makes this ring sequence or a higher one durable before any later datagram is sent, which
     * {@link RingSequenceReservation} usually has done already. A failure must stop the process with exit status 21.
     */
    void storeRingSequence(long sequence);

    /**
     * Makes the expected-votes tracking barrier durable before any later datagram is sent, unless the disk fails or
     * hangs.
     */
    void storeExpectedVotesTracking(int barrier);

    /**
     * Returns whether a line of this subsystem and level would be logged anywhere. If not, the node does not build it.
     */
    boolean isLogEnabled(LogSubsystem subsystem, Level level);

    /** Logs one line. */
    void log(LogEvent event);

    /** Records an event only in the event log, as {@link org.quorate.base.log.Log#remember} describes. */
    default void remember(EventData data, Supplier<String> text) {
        // Only the daemon has an event log.
    }

    /**
     * Opens sockets for the given links, with every member's addresses. It is first called 100 ms after the start (spec
     * 10 §12.2), and again after each reload that changes the links. The sockets of unchanged links stay open.
     */
    void openLinks(ClusterConfiguration configuration);

    /**
     * Sets the datagrams that the host sends, in this order, if this process exits from now on
     * (docs/internals/failure-detection.md#daemon-crash). They replace all earlier ones, and an empty list means that nothing is
     * sent. They must never be sent while the process is alive. If they are not sent, the other nodes detect the exit
     * by their timeouts.
     */
    default void prepareExitNotice(List<PreparedDatagram> datagrams) {}

    /** Signals that a synchronization is complete. systemd is notified with {@code READY=1} each time (spec 50 §21). */
    void ready();

    /** Signals that a service is loaded. Its clients may connect after the first {@link #ready}. */
    default void serviceLoaded(ServiceId service) {}

    /** Signals that a service is about to be unloaded. Its clients must be disconnected before this method returns. */
    default void serviceUnloading(ServiceId service) {}

    /**
     * Reads the configuration file again, synchronously. The file must be read at this point in the message order (spec
     * 30 §6.2). After {@link ReloadReadResult.Pending}, the next call continues the same read.
     */
    ReloadReadResult readConfiguration();

    /** Closes and reopens the log files (spec 30 §6.6). */
    void reopenLogs();

    /**
     * Signals that the node has exited. It makes no more calls and ignores all inputs. Datagrams that were passed
     * earlier must still be sent.
     *
     * @param status the exit status of the process (spec 50 §2.1)
     * @param where a stable {@code file:line} for the last log line; empty for a clean exit
     */
    void exit(int status, String where);

    /** Delivers an event to subscribers. */
    void event(NodeEvent event);

    /**
     * Delivers a message to a cpg client. The buffer is only valid during the call.
     *
     * @param client the number that was passed to {@link Node#cpgJoin}
     * @param pid the id of the sending process on its node
     */
    void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length);

    /** Reports that the membership of a cpg client's group has changed. */
    void cpgConfiguration(long client, CpgConfiguration configuration);

    /** Reports that a cpg client has missed a message and receives nothing more. It must be disconnected. */
    default void cpgCutOff(long client, String reason) {}

    /**
     * Signals that the token has passed, so the send queue may have space again. It is called often, so it should only
     * set a flag.
     */
    default void roomAgain() {}

    /**
     * Reports the decision on a client's request to shut down the node.
     *
     * @param statusNumber a {@code cs_error_t}: 1 if accepted, 10 if vetoed by a tracker, 14 if another request is
     *     pending
     */
    default void shutdownDecided(long client, int statusNumber) {}

    /**
     * Reports that the reload that a client requested has been applied on this node.
     *
     * @param statusNumber a {@code cs_error_t}
     */
    default void reloadDone(long client, int statusNumber) {}
}
