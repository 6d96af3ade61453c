package org.quorate.engine.recording;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.base.RandomSource;
import org.quorate.base.StatusCode;
import org.quorate.config.CryptoParameters;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.engine.InputRecorder;
import org.quorate.engine.LocalClient;
import org.quorate.engine.NodeDependencies;
import org.quorate.engine.NodeInput;
import org.quorate.engine.PersistentNodeState;
import org.quorate.knet.crypto.PacketProtection;
import org.quorate.knet.packet.DataPacket;

/**
 * Keeps a node's inputs in a bounded amount of memory. They show what the node did, and can be replayed as long as they
 * still include its start. Datagrams are stored decrypted, and keys are never stored (docs/reference/recording.md). The
 * recorder is confined to the node's thread.
 */
public final class FlightRecorder implements InputRecorder {
    private static final int NO_INPUT = 0;
    private static final String KEY = "totem.key";

    private final RecordingHeader recordingHeader;
    private final RecordingHostEnvironment host;
    private final RecordingRingBuffer ring;
    private final OutputDigest digest = new OutputDigest();
    /** The details of the current input. Details that arise before the first input are also collected here. */
    private final ByteSink circumstances = new ByteSink(new byte[256]);

    private boolean protects;
    private int kind = NO_INPUT;
    private ByteSink record = circumstances;

    // These fields hold a datagram that has not been decrypted yet.
    private boolean waiting;
    private int link;
    private @Nullable IpAddress source;
    private int port;
    private byte[] datagram = {};
    private int offset;
    private int length;

    /**
     * Starts a recording, after the configuration has been read and before the node is created.
     *
     * @param product the version of the program
     * @param host the host through which the configuration was read, and through which it will be reloaded
     * @param capacity the approximate memory for inputs, in bytes; at least 128 KiB are used
     * @param epochMillis the current wall-clock time
     * @param nanos the current time on the node's clock
     */
    public FlightRecorder(
            String product,
            int nodeId,
            String configurationFile,
            PersistentNodeState stored,
            RecordingHostEnvironment host,
            long capacity,
            long epochMillis,
            long nanos) {
        this.host = host;
        this.recordingHeader = new RecordingHeader(
                product, nodeId, epochMillis, nanos, configurationFile, stored, host.take(), RecordingVersion.CURRENT);
        this.ring = new RecordingRingBuffer(capacity);
    }

    /** Wraps a node's dependencies so that the node is recorded. */
    public NodeDependencies around(NodeDependencies plain) {
        return new NodeDependencies(
                new RecordedRandom(plain.random()),
                new RecordingNodeOutputs(plain.outputs(), digest, host, this::note),
                (parameters, random) -> {
                    protects = true;
                    return new RecordedProtection(parameters, plain.protection().create(parameters, random));
                },
                plain.codecs(),
                this);
    }

    /**
     * Returns a snapshot that is not affected by further recording. It must be called between inputs.
     *
     * @param reason why the snapshot is taken
     */
    public Recording snapshot(String reason) {
        return new Recording(recordingHeader, true, ring.snapshot(), reason);
    }

    /** Returns the memory in use for inputs, in bytes. */
    public long bytes() {
        return ring.bytes();
    }

    /** Returns the number of inputs recorded since the start, including those that have been discarded. */
    public long inputsEver() {
        return ring.inputsEver();
    }

    // ---- inputs

    private ByteSink begin(int newKind, long nanos) {
        kind = newKind;
        digest.beginInput();
        record = ring.begin(nanos);
        if (ring.hasDiscarded()) {
            // Only a replay compares the checksums, and it needs the start. A flood gets here in its first second.
            digest.stop();
        }
        record.u8(newKind);
        return record;
    }

    @Override
    public void datagram(long nanos, int atLink, IpAddress from, int fromPort, byte[] buffer, int at, int bytes) {
        ByteSink out = begin(InputCodec.DATAGRAM, nanos);
        if (!protects) {
            InputCodec.datagram(out, atLink, from, fromPort, bytes, buffer, at, keptBytes(buffer, at, bytes));
            return;
        }
        waiting = true;
        link = atLink;
        source = from;
        port = fromPort;
        datagram = buffer;
        offset = at;
        length = bytes;
    }

    private void content(byte[] content, int at, int bytes) {
        if (waiting && source != null) {
            waiting = false;
            InputCodec.datagram(record, link, source, port, length, content, at, keptBytes(content, at, bytes));
        }
    }

    /**
     * Without the start, inputs can only be shown, and a later fragment is shown by its header. Copying the rest would slow a flood of
     * large messages by a fifth, and fill the memory in a fraction of a second.
     */
    private int keptBytes(byte[] packet, int at, int bytes) {
        boolean isCut = ring.hasDiscarded() && ring.isBusy() && DataPacket.isLaterFragment(packet, at, bytes);
        return isCut ? DataPacket.HEADER_BYTES : bytes;
    }

    @Override
    public void timers(long nanos) {
        begin(InputCodec.TIMERS, nanos);
    }

    @Override
    public void cpgSend(long nanos, long client, byte[] buffer, int at, int bytes) {
        InputCodec.cpgSend(begin(InputCodec.CPG_SEND, nanos), client, buffer, at, bytes);
    }

    @Override
    public void clientRequest(long nanos, LocalClient client, int id, byte[] buffer, int at, int bytes) {
        InputCodec.clientRequest(begin(InputCodec.CLIENT_REQUEST, nanos), client, id, buffer, at, bytes);
    }

    @Override
    public void input(long nanos, NodeInput input) {
        NodeInput kept = input instanceof NodeInput.SetCmap set && set.key().equals(KEY) ? withoutKey(set) : input;
        InputCodec.write(kept, begin(InputCodec.kind(kept), nanos));
    }

    private static NodeInput withoutKey(NodeInput.SetCmap set) {
        CmapType type = set.value().type();
        byte[] zeros = new byte[set.value().length()];
        return new NodeInput.SetCmap(set.key(), CmapValue.ofBytes(type, zeros));
    }

    @Override
    public void answered(StatusCode status) {
        digest.answered(status);
    }

    @Override
    public void clientOutput(byte[] head, int headLength, byte[] body, int bodyOffset, int bodyLength) {
        if (kind == NO_INPUT) {
            return; // The request was rejected without reaching the node.
        }
        digest.clientOutput(head, headLength, body, bodyOffset, bodyLength);
    }

    @Override
    public void clientClosedInside(LocalClient client) {
        note(new RecordedDetail.ClientEnded(client));
    }

    @Override
    public boolean fact(boolean now) {
        note(new RecordedDetail.ExternalCondition(now));
        return now;
    }

    @Override
    public void handled() {
        if (kind == NO_INPUT) {
            return;
        }
        content(datagram, offset, length);
        kind = NO_INPUT;
        record.raw(circumstances.buffer(), 0, circumstances.size());
        record.u8(RecordedDetailCodec.END);
        record.u32(digest.value());
        circumstances.clear();
    }

    private void note(RecordedDetail recordedDetail) {
        RecordedDetailCodec.write(recordedDetail, circumstances);
    }

    // ---- Wrappers around the node's dependencies

    private final class RecordedRandom implements RandomSource {
        private final RandomSource random;

        RecordedRandom(RandomSource random) {
            this.random = random;
        }

        @Override
        public long nextLong() {
            long value = random.nextLong();
            note(new RecordedDetail.RandomValue(value));
            return value;
        }

        /** Random bytes are not recorded. They only become nonces, which affect nothing but encryption. */
        @Override
        public void nextBytes(byte[] target, int start, int count) {
            random.nextBytes(target, start, count);
        }
    }

    private final class RecordedProtection implements PacketProtection {
        private final PacketProtection protection;
        private final int clearOffset;

        RecordedProtection(CryptoParameters parameters, PacketProtection protection) {
            this.protection = protection;
            this.clearOffset = PacketProtection.clearOffset(parameters);
        }

        @Override
        public int seal(byte[] clear, int at, int clearLength, byte[] wire, int wireOffset) {
            digest.sealing(clear, at, clearLength, wire);
            return protection.seal(clear, at, clearLength, wire, wireOffset);
        }

        @Override
        public int open(byte[] wire, int at, int bytes, byte[] clear) {
            int result = protection.open(wire, at, bytes, clear);
            RecordedDetailCodec.opened(circumstances, result);
            if (result > 0) {
                content(clear, clearOffset, result);
            }
            return result;
        }
    }
}
