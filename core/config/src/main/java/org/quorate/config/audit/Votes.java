package org.quorate.config.audit;

import java.util.List;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.key.KeyValues;
import org.quorate.config.key.QuorumKeys;

/**
 * The votes that a configuration assigns.
 *
 * @param ofNodes the votes of each node, in file order
 * @param ofDevice the votes of the quorum device, or 0 if there is none
 */
record Votes(List<Long> ofNodes, long ofDevice) {
    static Votes of(Draft draft) {
        List<Long> nodes = draft.nodes().stream()
                .map(node ->
                        Integer.toUnsignedLong((int) draft.map().getInteger(node + "quorum_votes", CmapType.U32, 1)))
                .toList();
        KeyValues values = draft.values();
        if (values.given(QuorumKeys.DEVICE_MODEL) == null) {
            return new Votes(nodes, 0);
        }
        return new Votes(
                nodes,
                values.given(QuorumKeys.DEVICE_VOTES) == null
                        ? nodes.size() - 1
                        : values.number(QuorumKeys.DEVICE_VOTES));
    }

    long total() {
        return ofNodes.stream().mapToLong(Long::longValue).sum() + ofDevice;
    }
}
