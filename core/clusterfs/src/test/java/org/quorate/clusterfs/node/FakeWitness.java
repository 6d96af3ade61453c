package org.quorate.clusterfs.node;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.quorate.base.WitnessRecord;
import org.quorate.clusterfs.replication.WitnessLink;

/** The record of the nodes 1 and 2, with their QDevices. */
final class FakeWitness {
    /** The term that each node has missed, by node ID. */
    final long[] missed = new long[3];

    /** The nodes whose QDevice is of an earlier release. */
    final Set<Integer> unsupported = new HashSet<>();

    boolean isReachable = true;
    boolean isHanging;
    boolean isStored = true;

    /** Whether the QDevices pass writes on, which they do not without the vote. */
    boolean takesWrites = true;

    private final Queue<Runnable> requests = new ArrayDeque<>();
    private long id = 77;
    private long revision = 1;

    WitnessLink linkOf(int node) {
        return (request, caller) -> requests.add(() -> caller.accept(answer(node, request)));
    }

    private Optional<WitnessRecord> answer(int node, WitnessRecord.Request request) {
        if (unsupported.contains(node)) {
            return Optional.of(WitnessRecord.NONE);
        }
        if (!isReachable) {
            return Optional.empty();
        }
        if (takesWrites && request.revision() == revision) {
            missed[request.isOfPeer() ? 3 - node : node] = request.term();
            revision++;
        }
        return Optional.of(new WitnessRecord(id, revision, missed[node], missed[3 - node], isStored));
    }

    boolean answerNext() {
        Runnable next = isHanging ? null : requests.poll();
        if (next != null) {
            next.run();
        }
        return next != null;
    }

    void loseDisk() {
        id++;
        revision++;
        missed[1] = 0;
        missed[2] = 0;
    }
}
