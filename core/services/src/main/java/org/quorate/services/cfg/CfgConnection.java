package org.quorate.services.cfg;

/** The state of one client of the cfg service. */
public final class CfgConnection {
    /** A tracking client's answer in the current shutdown negotiation. */
    enum Answer {
        NONE,
        YES,
        NO
    }

    final CfgListener listener;
    boolean tracking;
    /** Whether the client was asked in the current negotiation. */
    boolean asked;

    Answer answer = Answer.NONE;

    CfgConnection(CfgListener listener) {
        this.listener = listener;
    }
}
