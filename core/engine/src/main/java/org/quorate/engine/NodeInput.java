package org.quorate.engine;

import org.quorate.base.IpAddress;
import org.quorate.config.cmap.CmapValue;
import org.quorate.knet.SendError;

/**
 * A call that can change a {@link Node}, represented as data. The components of each record are the arguments of the
 * method that it names.
 */
public sealed interface NodeInput {
    /** A call of {@link Node#start}. */
    record Start() implements NodeInput {}

    /**
     * A call of {@link Node#onDatagram}.
     *
     * @param length the number of bytes on the wire
     * @param content the decrypted packet if the node could decrypt it, otherwise the datagram
     */
    record Datagram(int link, IpAddress source, int port, int length, byte[] content) implements NodeInput {}

    /** A call of {@link Node#onTimers}. */
    record Timers() implements NodeInput {}

    /** A call of {@link Node#onSendError}. */
    record SendRefused(int link, int hostId, SendError kind, int kernelMtu, int lost) implements NodeInput {}

    /** A call of {@link Node#onPeerError}. */
    record PeerError(int link, IpAddress destination, IpAddress offender, String text) implements NodeInput {}

    /** A call of {@link Node#onSchedulingGap}. */
    record SchedulingGap(long epochMillis, long gapNanos, long thresholdNanos) implements NodeInput {}

    /** A call of {@link Node#openWindow}. */
    record OpenWindow(int percent) implements NodeInput {}

    /** A call of {@link Node#shutDown}. */
    record ShutDown() implements NodeInput {}

    /** A call of {@link Node#setExpectedVotes}. */
    record SetExpectedVotes(int expectedVotes) implements NodeInput {}

    /** A call of {@link Node#setVotes}. */
    record SetVotes(int nodeId, int votes) implements NodeInput {}

    /** A call of {@link Node#unregisterQuorumDevice}. */
    record UnregisterQuorumDevice() implements NodeInput {}

    /** A call of {@link Node#kill}. */
    record Kill(int nodeId, String reason) implements NodeInput {}

    /** A call of {@link Node#shutDownByRequest}. */
    record ShutDownByRequest(long client, boolean force) implements NodeInput {}

    /** A call of {@link Node#reload}. */
    record Reload(long client) implements NodeInput {}

    /** A call of {@link Node#setCmap}. */
    record SetCmap(String key, CmapValue value) implements NodeInput {}

    /** A call of {@link Node#deleteCmap}. */
    record DeleteCmap(String key) implements NodeInput {}

    /** A call of {@link Node#cpgJoin}. */
    record CpgJoin(long client, int pid, byte[] group) implements NodeInput {}

    /** A call of {@link Node#cpgLeave}. */
    record CpgLeave(long client) implements NodeInput {}

    /** A call of {@link Node#cpgSend}. */
    record CpgSend(long client, byte[] message) implements NodeInput {}

    /** A call of {@link Node#cpgDisconnect}. */
    record CpgDisconnect(long client) implements NodeInput {}

    /**
     * A call of {@link Node#clientOpened}.
     *
     * @param bufferBytes the largest message that the client accepts
     */
    record ClientOpened(LocalClient client, int bufferBytes) implements NodeInput {}

    /** A call of {@link Node#clientRequest}. */
    record ClientRequest(LocalClient client, int id, byte[] message) implements NodeInput {}

    /** A call of {@link Node#clientClosed}. */
    record ClientClosed(LocalClient client) implements NodeInput {}
}
