package org.quorate.clusterfs.commit;

import org.quorate.clusterfs.message.Decoded;

/**
 * What a member sends before its state in each exchange. The message also tells the others that its sender acknowledges changes.
 *
 * @param authority the right by which the group may write, in the sender's view
 * @param promised the highest term number in which the sender has agreed to take part
 */
public record Hello(Authority authority, long promised, LogState log) {

    public byte[] encode() {
        return new LogCodec.Writer()
                .u8(authority.ordinal())
                .u64(promised)
                .state(log)
                .toBytes();
    }

    public static Decoded<Hello> decode(byte[] bytes) {
        return LogCodec.decode("a hello", bytes, in -> {
            int authority = Byte.toUnsignedInt(in.get());
            if (authority >= Authority.values().length) {
                throw new IllegalArgumentException("unknown authority " + authority);
            }
            return new Hello(Authority.values()[authority], in.getLong(), LogCodec.state(in));
        });
    }
}
