package org.quorate.qdevice.device;

import java.util.Map;
import java.util.function.Consumer;
import org.quorate.base.RingId;
import org.quorate.base.VoteTenure;
import org.quorate.qdevice.QdeviceLog;
import org.quorate.qdevice.QdeviceProblemCodes;
import org.quorate.qdevice.QnetConnection;
import org.quorate.qdevice.wire.HeuristicsResult;

/** Carries out the side effects of a {@link QdeviceStateMachine}. No method calls back into the device before it returns. */
public interface QdeviceOutputs extends QdeviceLog {
    /**
     * Starts connecting to a qnetd. Messages sent in the meantime are queued.
     *
     * @param server the index in {@link QdeviceSettings#servers}
     */
    QnetConnection connect(int server, QnetConnection.Receiver receiver);

    /** Reports the vote to corosync, which ignores it if its ring has changed in the meantime (spec 80 §8.3). */
    void poll(boolean castsVote, RingId ring);

    /** Sends a message to {@link QdeviceStateMachine#GROUP}. The message may be lost. */
    void multicast(byte[] message);

    /** Starts all heuristics commands in parallel. */
    void runHeuristics(Map<String, String> commands, Consumer<HeuristicsResult> result);

    /** Cancels the running heuristics, so that their result is not delivered. */
    void abandonHeuristics();

    /**
     * Tells why there is no connection to a qnetd. The reason has been logged.
     *
     * @param code one of {@link QdeviceProblemCodes}
     */
    default void onDisconnected(int server, String code, String text) {}

    /** Tells that a qnetd has admitted this node. */
    default void onConnected(int server) {}

    /** Tells that the tenure has changed. This comes before the {@link #poll} that rests on it. */
    default void onTenure(VoteTenure tenure) {}

    /** Stops the device after a fatal error, whose reason has been logged. */
    void fail();
}
