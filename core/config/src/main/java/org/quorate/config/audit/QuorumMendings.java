package org.quorate.config.audit;

import java.util.List;
import org.quorate.config.cmap.CmapValue;

/** Refusals about the section {@code quorum}: the reader's, and those of votequorum when it starts. */
final class QuorumMendings {
    static final List<Mending> ALL = List.of(
            Mending.of("Invalid quorum provider", (draft, found) -> {
                draft.error("quorum.provider", found.group(), "Write 'provider: corosync_votequorum'");
                draft.set("quorum.provider", "corosync_votequorum");
            }),
            Mending.rejecting(
                    "two_node is (for clusters of two nodes|set, but the cluster has)[^.]*",
                    "quorum.two_node",
                    "Remove the line; 'allow_unsafe_two_node: yes' accepts the risk, as corosync does"),
            Mending.rejecting(
                    "auto_tie_breaker_node with a list of nodes needs .* quorate",
                    "quorum.auto_tie_breaker_node",
                    "Write 'wait_for_all: 1'; 'allow_unsafe_auto_tie_breaker: yes' accepts the risk, as corosync does"),
            Mending.rejecting(
                    "two_node and quorum device cannot be configured at the same time",
                    "quorum.two_node",
                    "Remove the line: the device gives the third vote"),
            Mending.rejecting(
                    "auto_tie_breaker & last_man_standing not available in odd sized cluster",
                    "quorum.auto_tie_breaker",
                    "Remove the line: an odd number of votes has no tie"),
            Mending.of(
                    "quorum.device is not compatible with (\\w+)",
                    (draft, found) -> draft.reject(
                            "quorum." + found.group(1), found.group(), "Remove the line, or the section device")),
            Mending.rejecting(
                    "quorum.device.votes (must be specified when quorum.expected_votes is set|is too high or expected_votes is too low)",
                    "quorum.expected_votes",
                    "Remove the line: the expected votes follow from the node list and the device"),
            Mending.of("quorum.device.votes must be specified when not all nodes votes 1", (draft, _) -> {
                draft.error(
                        "quorum.device.votes",
                        "The device has no votes, and not every node has one vote",
                        "Add 'votes: 1' to the section device, or remove quorum_votes from the nodes");
                draft.map().set("quorum.device.votes", CmapValue.u32(1));
            }));

    private QuorumMendings() {}
}
