package org.quorate.base;

/** The flags that votequorum reports to its clients (spec 40 §13). The messages between nodes have other bits. */
public enum VotequorumFlag {
    TWO_NODE(1),
    QUORATE(2),
    WAIT_FOR_ALL(4),
    LAST_MAN_STANDING(8),
    AUTO_TIE_BREAKER(16),
    ALLOW_DOWNSCALE(32),
    QDEVICE_REGISTERED(64),
    QDEVICE_ALIVE(128),
    QDEVICE_CAST_VOTE(256),
    QDEVICE_MASTER_WINS(512);

    private final int bit;

    VotequorumFlag(int bit) {
        this.bit = bit;
    }

    /** Returns the bits of all these flags. */
    public static int mask(VotequorumFlag... flags) {
        int mask = 0;
        for (VotequorumFlag flag : flags) {
            mask |= flag.bit;
        }
        return mask;
    }

    public int bit() {
        return bit;
    }
}
