package org.quorate.services.cpg;

import java.util.List;
import org.quorate.base.RingId;
import org.quorate.base.wire.CpgMessageReassembler;

/**
 * Receives the events of one cpg client, in the one order that all members of a group share (spec 30 §3.5). A listener
 * may send from within a callback, but must not join, leave or disconnect.
 */
public interface CpgListener {
    /** Delivers a message to the group. The bytes are valid only during the call. */
    void onMessage(GroupName group, int nodeId, int pid, byte[] buffer, int offset, int length);

    /**
     * Delivers a fragment of a large message, which {@link CpgMessageReassembler} can reassemble.
     *
     * @param totalLength the length of the whole message, in bytes
     * @param type 1 first, 2 continued, 3 last
     */
    void onFragment(
            GroupName group, int nodeId, int pid, int totalLength, int type, byte[] buffer, int offset, int length);

    /** Reports that the membership of the group has changed. */
    void onConfigurationChange(GroupName group, List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined);

    /** Reports the ring's configuration after each synchronisation and, if requested, after joining. */
    void onTotemConfiguration(RingId ringId, int[] members);
}
