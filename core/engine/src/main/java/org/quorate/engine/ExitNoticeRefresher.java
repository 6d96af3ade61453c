package org.quorate.engine;

import java.util.List;
import org.quorate.base.RandomSource;
import org.quorate.totem.Totem;

/**
 * Publishes a new exit notice to the host whenever the ring, the links or the key have changed
 * (docs/internals/failure-detection.md#daemon-crash).
 */
final class ExitNoticeRefresher {
    private final KnetNetwork network;
    private final Totem totem;
    private final RandomSource random;
    private final NodeOutputs outputs;
    private long ringSeq;
    private int networkChanges;
    private boolean isActive;

    ExitNoticeRefresher(KnetNetwork network, Totem totem, RandomSource random, NodeOutputs outputs) {
        this.network = network;
        this.totem = totem;
        this.random = random;
        this.outputs = outputs;
    }

    /** Chooses the random incarnation number of this process. It must be called before Totem starts. */
    void start() {
        totem.setIncarnation(random.nextLong() | 1);
        isActive = true;
    }

    /**
     * Publishes the notice if it is out of date. It is called at the end of each input, so the ring sequence in the
     * notice is already on disk and no later process can reuse it.
     */
    void update() {
        if (isActive && (ringSeq != totem.ringId().seq() || networkChanges != network.changes())) {
            ringSeq = totem.ringId().seq();
            networkChanges = network.changes();
            outputs.prepareExitNotice(network.prepareExitNotice(totem.exitNotice(), totem.exitNoticeRecipients()));
        }
    }

    /** Withdraws the notice, because the node has sent its leave message itself. */
    void stop() {
        isActive = false;
        outputs.prepareExitNotice(List.of());
    }
}
