package org.quorate.ipc.message;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.ipc.message.CfgMessages.Interface;
import org.quorate.ipc.message.CfgMessages.RingStatusResponse;
import org.quorate.ipc.message.CfgMessages.TestShutdown;
import org.quorate.ipc.message.CpgMessages.Leave;
import org.quorate.ipc.message.QuorumMessages.NodeListV1;
import org.quorate.ipc.message.QuorumMessages.NotificationV0;

/**
 * Decodes the messages that Quorate only encodes, so that their encoders can be compared with captured messages. The
 * records document the offsets.
 */
final class OutgoingMessageDecoders {
    private OutgoingMessageDecoders() {}

    static @Nullable HeaderOnlyRequest headerOnlyRequest(byte[] buffer, int offset, int length) {
        return length < IpcMessageHeader.REQUEST_BYTES
                ? null
                : new HeaderOnlyRequest(IpcMessageHeader.id(buffer, offset));
    }

    static @Nullable HeaderOnlyResponse headerOnlyResponse(byte[] buffer, int offset, int length) {
        return length < IpcMessageHeader.RESPONSE_BYTES
                ? null
                : new HeaderOnlyResponse(IpcMessageHeader.id(buffer, offset), IpcMessageHeader.error(buffer, offset));
    }

    static @Nullable RingStatusResponse ringStatus(byte[] buffer, int offset, int length) {
        if (length < 10272) {
            return null;
        }
        int error = IpcMessageHeader.error(buffer, offset);
        int count = Endian.LITTLE.getInt(buffer, offset + 24);
        if (error != 1) {
            return new RingStatusResponse(error, List.of());
        }
        if (count < 0 || count > 16) {
            return null;
        }
        List<Interface> interfaces = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            interfaces.add(new Interface(
                    IpcFieldCodec.text(buffer, offset + 32 + 128 * i, 128),
                    IpcFieldCodec.text(buffer, offset + 2080 + 512 * i, 512)));
        }
        return new RingStatusResponse(error, interfaces);
    }

    static @Nullable TestShutdown testShutdown(byte[] buffer, int offset, int length) {
        return length < 32
                ? null
                : new TestShutdown(IpcMessageHeader.error(buffer, offset), Endian.LITTLE.getInt(buffer, offset + 24));
    }

    static @Nullable Leave leave(byte[] buffer, int offset, int length) {
        return length < 160
                ? null
                : new Leave(IpcFieldCodec.group(buffer, offset + 16), Endian.LITTLE.getInt(buffer, offset + 152));
    }

    static @Nullable NotificationV0 notificationV0(byte[] buffer, int offset, int length) {
        if (length < 48) {
            return null;
        }
        int count = Endian.LITTLE.getInt(buffer, offset + 40);
        if (!IpcFieldCodec.fits(count, Integer.BYTES, 44, length)) {
            return null;
        }
        return new NotificationV0(
                Endian.LITTLE.getInt(buffer, offset + 24) != 0,
                Endian.LITTLE.getLong(buffer, offset + 32),
                IpcFieldCodec.ints(buffer, offset + 44, count));
    }

    static @Nullable NodeListV1 nodeListV1(byte[] buffer, int offset, int length) {
        if (length < 64) {
            return null;
        }
        int m = Endian.LITTLE.getInt(buffer, offset + 40);
        int j = Endian.LITTLE.getInt(buffer, offset + 48);
        int l = Endian.LITTLE.getInt(buffer, offset + 56);
        if (!IpcFieldCodec.fits(m, Integer.BYTES, 60, length)
                || !IpcFieldCodec.fits(j, Integer.BYTES, 60, length)
                || !IpcFieldCodec.fits(l, Integer.BYTES, 60, length)
                || !IpcFieldCodec.fits(m + j + l, Integer.BYTES, 60, length)) {
            return null;
        }
        int at = offset + 60;
        return new NodeListV1(
                IpcFieldCodec.ring(buffer, offset + 24),
                IpcFieldCodec.ints(buffer, at, m),
                IpcFieldCodec.ints(buffer, at + Integer.BYTES * m, j),
                IpcFieldCodec.ints(buffer, at + Integer.BYTES * (m + j), l));
    }
}
