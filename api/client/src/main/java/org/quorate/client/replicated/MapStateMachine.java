package org.quorate.client.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.client.FencingToken;

/**
 * The state machine of a replicated map. Operations act on the applied entries; readers and the listener see the
 * {@link ConfirmedMapEntries}.
 */
final class MapStateMachine implements ReplicatedStateMachine {
    /** The result of an operation that did not find the expected value. */
    static final byte DIFFERS = 2;
    /** The result of an operation that would make the map too large. */
    static final byte FULL = 3;

    /** The approximate overhead of an entry, in bytes. */
    private static final int ENTRY_BYTES = 64;

    private final Map<String, byte[]> entries = new TreeMap<>();
    private final ConfirmedMapEntries confirmed;
    private long bytes;

    /** Whether the entries were replaced with another member's since operations last took effect. */
    private boolean isReplaced;

    MapStateMachine(ReplicatedMap.Listener listener) {
        this.confirmed = new ConfirmedMapEntries(listener);
    }

    /** The precondition of an operation: any value, no value, or a specific value. */
    enum Condition {
        ANY('*'),
        ABSENT('-'),
        EQUAL('=');

        private final char sign;

        Condition(char sign) {
            this.sign = sign;
        }

        static Condition of(int sign) throws IOException {
            for (Condition one : values()) {
                if (one.sign == sign) {
                    return one;
                }
            }
            throw new IOException("unknown condition " + sign);
        }
    }

    /**
     * Encodes an operation.
     *
     * @param expected the expected value for {@link Condition#EQUAL}
     * @param value the new value, or {@code null} to remove the key
     */
    static byte[] operation(String key, Condition condition, byte @Nullable [] expected, byte @Nullable [] value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(condition.sign);
            write(out, key.getBytes(UTF_8));
            if (expected != null) {
                write(out, expected);
            }
            if (value != null) {
                write(out, value);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // In-memory streams do not fail.
        }
        return bytes.toByteArray();
    }

    @Override
    public byte apply(MemberIncarnation sender, byte[] operation, FencingToken token) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(operation))) {
            Condition condition = Condition.of(in.readByte());
            String key = new String(readBytes(in), UTF_8);
            byte[] now = entries.get(key);
            boolean holds = switch (condition) {
                case ANY -> true;
                case ABSENT -> now == null;
                case EQUAL -> Arrays.equals(now, readBytes(in));
            };
            if (!holds) {
                return DIFFERS;
            }
            byte[] value = in.available() > 0 ? readBytes(in) : null;
            long after = bytes - size(key, now) + size(key, value);
            if (after > ReplicatedMap.MAX_BYTES && after > bytes) {
                return FULL;
            }
            if (now == null && value == null) {
                return DIFFERS;
            }
            set(key, value);
            confirmed.onApplied(token, key, value);
            return DONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // A member of the same version encoded the operation.
        }
    }

    private void set(String key, byte @Nullable [] value) {
        byte[] before = value == null ? entries.remove(key) : entries.put(key, value);
        bytes += size(key, value) - size(key, before);
    }

    private static long size(String key, byte @Nullable [] value) {
        return value == null ? 0 : ENTRY_BYTES + key.length() + value.length;
    }

    @Override
    public void begin(List<MemberIncarnation> present, FencingToken token) {
        if (isReplaced) {
            isReplaced = false;
            confirmed.onReplaced(token, entries);
        }
    }

    @Override
    public void confirm(FencingToken version) {
        confirmed.confirm(version);
    }

    /** Returns the confirmed value of a key. */
    byte @Nullable [] get(String key) {
        return confirmed.entries().get(key);
    }

    /** Returns the confirmed entries, sorted by key. */
    Set<Map.Entry<String, byte[]>> entries() {
        return confirmed.entries().entrySet();
    }

    /** Writes the applied entries, then the confirmed version and how the confirmed entries differ. Older members read only the first part. */
    @Override
    public void write(DataOutputStream out) throws IOException {
        out.writeInt(entries.size());
        for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
            write(out, entry.getKey().getBytes(UTF_8));
            write(out, entry.getValue());
        }
        out.write(confirmed.version().toBytes());
        for (var change :
                ConfirmedMapEntries.difference(entries, confirmed.entries()).entrySet()) {
            byte[] value = change.getValue();
            write(out, change.getKey().getBytes(UTF_8));
            out.writeBoolean(value != null);
            if (value != null) {
                write(out, value);
            }
        }
    }

    @Override
    public void read(DataInputStream in) throws IOException {
        Map<String, byte[]> other = new TreeMap<>();
        for (int count = in.readInt(); count > 0; count--) {
            other.put(new String(readBytes(in), UTF_8), readBytes(in));
        }
        ConfirmedMapEntries.difference(entries, other).forEach(this::set);
        isReplaced = true;

        FencingToken version = ReplicaMessage.readToken(in);
        Map<String, byte[]> shown = new TreeMap<>(entries);
        while (in.available() > 0) {
            String key = new String(readBytes(in), UTF_8);
            if (in.readBoolean()) {
                shown.put(key, readBytes(in));
            } else {
                shown.remove(key);
            }
        }
        confirmed.adopt(version, shown);
    }

    private static void write(DataOutputStream out, byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("invalid length " + length + " with " + in.available() + " bytes remaining");
        }
        return in.readNBytes(length);
    }
}
