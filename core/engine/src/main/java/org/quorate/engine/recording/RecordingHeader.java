package org.quorate.engine.recording;

import java.util.ArrayList;
import java.util.List;
import org.quorate.engine.PersistentNodeState;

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
 * @param version the format and the behavior, which a file has in its first line
 */
record RecordingHeader(
        String product,
        int nodeId,
        long epochMillis,
        long nanos,
        String configurationFile,
        PersistentNodeState stored,
        List<RecordedHostQuery> host,
        RecordingVersion version) {
    RecordingHeader {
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

    static RecordingHeader read(ByteSource in, RecordingVersion version) throws DamagedRecordingException {
        String product = in.text();
        int nodeId = (int) in.signed();
        long epochMillis = in.signed();
        long nanos = in.signed();
        String file = in.text();
        PersistentNodeState stored = new PersistentNodeState(in.u64(), (int) in.signed());
        List<RecordedHostQuery> host = new ArrayList<>();
        for (int left = in.integer(); left > 0; left--) {
            host.add(RecordedHostQuery.read(in));
        }
        if (!in.isAtEnd()) {
            throw in.damaged("unexpected data follows the header");
        }
        return new RecordingHeader(product, nodeId, epochMillis, nanos, file, stored, host, version);
    }
}
