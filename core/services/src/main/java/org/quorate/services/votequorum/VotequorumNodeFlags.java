package org.quorate.services.votequorum;

/** The bits of {@code nodeinfo.flags} (spec 30 §4.2). */
final class VotequorumNodeFlags {
    /** The sender considers itself quorate. */
    static final int QUORATE = 1;
    /** The sender is leaving cleanly. This is used only with allow_downscale. */
    static final int LEAVING = 2;
    /** The sender is still waiting for all nodes, because of wait_for_all. */
    static final int WAIT_FOR_ALL_STATUS = 4;
    /** The sender has not yet been in a configuration of more than one node. */
    static final int FIRST = 8;

    static final int QDEVICE_REGISTERED = 16;
    /** The device polled in time. */
    static final int QDEVICE_ALIVE = 32;
    /** The device votes for the sender. */
    static final int QDEVICE_CAST_VOTE = 64;

    static final int QDEVICE_MASTER_WINS = 128;
    /**
     * The tie breaker node of the sender's last quorate partition is not in this ring, so the other half may have it.
     * The flag is also set if the sender has not been in a quorate partition since it started, and so cannot know. This
     * is a Quorate extension that corosync ignores. It is far from corosync's bits, and is set only with
     * {@code auto_tie_breaker}.
     */
    static final int TIE_BREAKER_ELSEWHERE = 1 << 30;

    private VotequorumNodeFlags() {}
}
