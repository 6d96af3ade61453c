package org.quorate.qdevice.device;

import java.util.Map;
import java.util.function.Consumer;
import org.quorate.base.RingId;
import org.quorate.qdevice.Connection;
import org.quorate.qdevice.LineLog;
import org.quorate.qdevice.wire.Heuristics;

/** What a {@link Device} does to the world. Nothing calls back from within a call. */
public interface DeviceHost extends LineLog {
    /**
     * Begins to connect. What is sent meanwhile waits.
     *
     * @param server its place in {@link DeviceSettings#servers}
     */
    Connection connect(int server, Connection.Receiver receiver);

    /** Tells the engine; one that has another ring by now ignores it (spec 80 §8.3). */
    void poll(boolean castsVote, RingId ring);

    /** To {@link Device#GROUP}. It may get lost. */
    void multicast(byte[] message);

    /** Starts all command lines at once. */
    void runHeuristics(Map<String, String> commands, Consumer<Heuristics> result);

    /** Their result is not to come any more. */
    void abandonHeuristics();

    /** The device cannot go on; the log has the reason. */
    void fail();
}
