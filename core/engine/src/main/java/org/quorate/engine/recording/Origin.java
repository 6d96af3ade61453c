package org.quorate.engine.recording;

import java.util.ArrayList;
import java.util.List;
import org.quorate.engine.Behavior;
import org.quorate.engine.StoredState;

/**
 * The initial state of a recorded node, before its first input.
 *
 * @param product the version of the program
 * @param nodeId the unsigned node id
 * @param epochMillis the wall-clock time when the recording began
 * @param nanos the node's clock at that time
 * @param configurationFile the path of corosync.conf
 * @param stored the node's persistent state
 * @param host the host's answers while the configuration was read
 * @param behavior the {@link org.quorate.engine.NodeSurroundings#behavior}; in a file it follows from the layout
 *     version
 */
record Origin(
        String product,
        int nodeId,
        long epochMillis,
        long nanos,
        String configurationFile,
        StoredState stored,
        List<HostAnswer> host,
        Behavior behavior) {
    Origin {
        host = List.copyOf(host);
    }

    void write(ByteSink out) {
        out.text(product);
        out.signed(nodeId);
        out.signed(epochMillis);
        out.signed(nanos);
        out.text(configurationFile);
        out.u64(stored.ringSequence());
        out.signed(stored.expectedVotesTracking());
        out.number(host.size());
        host.forEach(answer -> answer.write(out));
    }

    static Origin read(ByteSource in, Behavior behavior) throws DamagedRecordingException {
        String product = in.text();
        int nodeId = (int) in.signed();
        long epochMillis = in.signed();
        long nanos = in.signed();
        String file = in.text();
        StoredState stored = new StoredState(in.u64(), (int) in.signed());
        List<HostAnswer> host = new ArrayList<>();
        for (int left = in.integer(); left > 0; left--) {
            host.add(HostAnswer.read(in));
        }
        if (!in.isAtEnd()) {
            throw in.damaged("unexpected data follows the header");
        }
        return new Origin(product, nodeId, epochMillis, nanos, file, stored, host, behavior);
    }
}
