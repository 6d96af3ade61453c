package org.quorate.ipc.message;

import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;

/**
 * A request with one number, 24 bytes: u32 @16.
 *
 * <ul>
 *   <li>cfg: try shutdown (0 ask, 1 regardless, 2 immediately), reply to shutdown (0 no, 1 yes) and get node addresses
 *       (the node ID). Track start has an ignored u8 @16 instead.
 *   <li>cmap: select a map (0 for the configuration, 1 for the statistics).
 *   <li>quorum: start tracking (the flags of {@code TrackFlags}) and select a model (id 4; 0 or 1).
 *   <li>votequorum: get info (a node ID) and set expected votes (the votes).
 * </ul>
 */
public record NumberRequest(int id, int number) implements IpcMessage {
    private static final int BYTES = 24;
    private static final int NUMBER = 16;

    @Override
    public byte[] encode() {
        byte[] message = IpcMessageHeader.request(id, BYTES);
        Endian.LITTLE.putInt(message, NUMBER, number);
        return message;
    }

    public static @Nullable NumberRequest decode(byte[] buffer, int offset, int length) {
        return length < BYTES
                ? null
                : new NumberRequest(IpcMessageHeader.id(buffer, offset), Endian.LITTLE.getInt(buffer, offset + NUMBER));
    }
}
