package org.quorate.daemon;

import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.RecordingRedactor;
import org.quorate.engine.recording.Replay;
import org.quorate.engine.recording.ReplayWatcher;
import org.quorate.runtime.ipc.ReplayedClientsFactory;

/** Replays a daemon's recording, including the requests from clients of corosync's libraries. */
public final class DaemonReplay {
    private DaemonReplay() {}

    /** Replays a recording; see {@link Replay#run}. */
    public static Replay.Outcome run(Recording recording, ReplayWatcher watcher) throws DamagedRecordingException {
        return Replay.run(recording, new ReplayedClientsFactory(), watcher, logText(recording));
    }

    /** Removes the application payloads from a recording; see {@link RecordingRedactor#of}. */
    public static RecordingRedactor.Result withoutPayloads(Recording recording) throws DamagedRecordingException {
        return RecordingRedactor.of(recording, new ReplayedClientsFactory(), logText(recording));
    }

    private static Replay.LogText logText(Recording recording) {
        return recording.product().equals(DaemonVersion.PRODUCT) ? Replay.LogText.COMPARED : Replay.LogText.IGNORED;
    }
}
