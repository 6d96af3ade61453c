package org.quorate.config.audit;

import org.quorate.config.cmap.CmapValue;

/** Refusals about the section {@code quorum}: the reader's, and those of votequorum when it starts. */
final class QuorumMendings {
    private QuorumMendings() {}

    static void provider(Draft draft, String what) {
        draft.error("quorum.provider", what, "Write 'provider: corosync_votequorum'");
        draft.set("quorum.provider", "corosync_votequorum");
    }

    static void deviceVotes(Draft draft) {
        draft.error(
                "quorum.device.votes",
                "The device has no votes, and not every node has one vote",
                "Add 'votes: 1' to the section device, or remove quorum_votes from the nodes");
        draft.map().set("quorum.device.votes", CmapValue.u32(1));
    }
}
