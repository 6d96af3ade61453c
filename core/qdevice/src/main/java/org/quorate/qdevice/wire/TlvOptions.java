package org.quorate.qdevice.wire;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.wire.SurrogateEscape;

/**
 * The TLV options in the body of a message, or in an entry of a node list (spec 80 §2.1). Options are written in the
 * order in which they are added. If an option is repeated, the last one counts, and a missing option reads as zeros.
 *
 * <pre>
 * offset  bytes
 *      0      2  number of the option
 *      2      2  length of the value
 *      4      n  value
 * </pre>
 */
public final class TlvOptions {
    private static final int HEADER_BYTES = 4;

    private record Entry(TlvOptionType option, byte[] value) {}

    private final List<Entry> entries = new ArrayList<>();
    private @Nullable String defect;

    // ---- Reading

    /** Parses a message. It never fails, but stops at the first {@link #defect}. */
    public static TlvOptions of(byte[] message) {
        return read(ByteBuffer.wrap(message).position(QnetMessageFraming.HEADER_BYTES), false);
    }

    private static TlvOptions read(ByteBuffer bytes, boolean isNested) {
        TlvOptions options = new TlvOptions();
        do {
            options.defect = options.readOne(bytes, isNested);
        } while (options.defect == null && bytes.hasRemaining());
        return options;
    }

    private @Nullable String readOne(ByteBuffer bytes, boolean isNested) {
        if (bytes.remaining() < HEADER_BYTES
                || bytes.getChar(bytes.position() + Short.BYTES) > bytes.remaining() - HEADER_BYTES) {
            return "Received inconsistent msg (tlv len > msg size)";
        }
        TlvOptionType option =
                WireCodedEnum.find(TlvOptionType.class, bytes.getChar()).orElse(null);
        byte[] value = new byte[bytes.getChar()];
        bytes.get(value);
        if (option == null
                || (isNested
                        && option != TlvOptionType.NODE_ID
                        && option != TlvOptionType.DATA_CENTER
                        && option != TlvOptionType.NODE_STATE)) {
            return null;
        }
        if (!option.allowsLength(value.length)) {
            return "Received message with option with invalid length";
        }
        if (!option.allowsValue(value)
                || (option == TlvOptionType.NODE_INFO && node(value).id() == 0)) {
            return "Received message with option with invalid value";
        }
        entries.add(new Entry(option, value));
        return null;
    }

    /** Parses a node entry. The result has ID 0 if the entry is malformed. */
    private static QnetNodeListEntry node(byte[] value) {
        TlvOptions inner = read(ByteBuffer.wrap(value), true);
        return new QnetNodeListEntry(
                inner.defect == null ? (int) inner.number(TlvOptionType.NODE_ID) : 0,
                (int) inner.number(TlvOptionType.DATA_CENTER),
                (int) inner.number(TlvOptionType.NODE_STATE));
    }

    /** Returns the reason why the message is malformed as a log line, or {@code null} if it is valid. */
    public @Nullable String defect() {
        return defect;
    }

    /** Returns whether all of these options are present. */
    public boolean has(TlvOptionType... wanted) {
        return Stream.of(wanted).allMatch(option -> entries.stream().anyMatch(entry -> entry.option == option));
    }

    private byte[] value(TlvOptionType option) {
        for (Entry entry : entries.reversed()) {
            if (entry.option == option) {
                return entry.value;
            }
        }
        return new byte[option.bytes];
    }

    /** Returns the value of an option as an unsigned number. */
    public long number(TlvOptionType option) {
        return new BigInteger(1, value(option)).longValue();
    }

    /** Returns the constant for an option that is present and whose range has been checked. */
    public <E extends Enum<E> & WireCodedEnum> E constant(TlvOptionType option, Class<E> type) {
        return WireCodedEnum.find(type, number(option)).orElseThrow();
    }

    /** Returns whether a list of supported values contains the constant. */
    public boolean lists(TlvOptionType list, WireCodedEnum constant) {
        return ByteBuffer.wrap(value(list)).asCharBuffer().chars().anyMatch(code -> code == constant.code());
    }

    public String clusterName() {
        return text(TlvOptionType.CLUSTER_NAME);
    }

    public String text(TlvOptionType option) {
        return SurrogateEscape.decode(value(option));
    }

    public RingId ring() {
        ByteBuffer bytes = ByteBuffer.wrap(value(TlvOptionType.RING_ID));
        return new RingId(bytes.getInt(), bytes.getLong());
    }

    public TieBreaker tieBreaker() {
        ByteBuffer bytes = ByteBuffer.wrap(value(TlvOptionType.TIE_BREAKER));
        return new TieBreaker(bytes.get(), bytes.getInt());
    }

    public List<QnetNodeListEntry> nodes() {
        return entries.stream()
                .filter(entry -> entry.option == TlvOptionType.NODE_INFO)
                .map(entry -> node(entry.value))
                .toList();
    }

    // ---- Writing

    public static TlvOptions numbered(long sequence) {
        return new TlvOptions().with(TlvOptionType.SEQUENCE, sequence);
    }

    /** Starts a reply with this message's sequence number, if it has one. */
    public TlvOptions reply() {
        return new TlvOptions().copy(TlvOptionType.SEQUENCE, this);
    }

    /** Copies an option from {@code other}, if it is present there. */
    public TlvOptions copy(TlvOptionType option, TlvOptions other) {
        return other.has(option) ? add(option, other.value(option)) : this;
    }

    public TlvOptions with(TlvOptionType option, long number) {
        return add(
                option,
                Arrays.copyOfRange(
                        ByteBuffer.allocate(Long.BYTES).putLong(number).array(),
                        Long.BYTES - option.bytes,
                        Long.BYTES));
    }

    public TlvOptions with(TlvOptionType option, String text) {
        return add(option, text.getBytes(SurrogateEscape.CHARSET));
    }

    public TlvOptions with(TlvOptionType option, boolean isOn) {
        return with(option, isOn ? 1 : 0);
    }

    public TlvOptions with(TlvOptionType option, WireCodedEnum constant) {
        return with(option, constant.code());
    }

    public TlvOptions withUnlessZero(TlvOptionType option, long number) {
        return number == 0 ? this : with(option, number);
    }

    public TlvOptions withAll(TlvOptionType list, WireCodedEnum[] constants) {
        ByteBuffer bytes = ByteBuffer.allocate(constants.length * Short.BYTES);
        for (WireCodedEnum constant : constants) {
            bytes.putShort((short) constant.code());
        }
        return add(list, bytes.array());
    }

    public TlvOptions withClusterName(String name) {
        return with(TlvOptionType.CLUSTER_NAME, name);
    }

    public TlvOptions withRing(RingId ring) {
        return add(
                TlvOptionType.RING_ID,
                ByteBuffer.allocate(RingId.BYTES)
                        .putInt(ring.rep())
                        .putLong(ring.seq())
                        .array());
    }

    public TlvOptions withTieBreaker(TieBreaker tie) {
        return with(
                TlvOptionType.TIE_BREAKER, ((long) tie.mode() << Integer.SIZE) | Integer.toUnsignedLong(tie.nodeId()));
    }

    public TlvOptions withNodes(List<QnetNodeListEntry> nodes) {
        for (QnetNodeListEntry node : nodes) {
            add(
                    TlvOptionType.NODE_INFO,
                    new TlvOptions()
                            .with(TlvOptionType.NODE_ID, node.id())
                            .withUnlessZero(TlvOptionType.DATA_CENTER, node.dataCenter())
                            .withUnlessZero(TlvOptionType.NODE_STATE, node.state())
                            .body());
        }
        return this;
    }

    private TlvOptions add(TlvOptionType option, byte[] value) {
        entries.add(new Entry(option, value));
        return this;
    }

    private byte[] body() {
        ByteBuffer bytes = ByteBuffer.allocate(entries.stream()
                .mapToInt(entry -> HEADER_BYTES + entry.value.length)
                .sum());
        entries.forEach(entry -> bytes.putShort((short) entry.option.code())
                .putShort((short) entry.value.length)
                .put(entry.value));
        return bytes.array();
    }

    /** Encodes a complete message with these options. */
    public byte[] as(QnetMessageType kind) {
        return QnetMessageFraming.message(kind.code(), body());
    }
}
