package org.quorate.daemon.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.host.EventLogFile;

/**
 * The event history: the log lines that report what happened to a node, kept regardless of the logging configuration. They go to
 * {@code history} in the state directory, and the older ones to {@code history.1}. One thread writes.
 * {@link EventLogFile} has the format.
 */
public final class EventHistoryFile {
    /** The size of each of the two files: about 6000 entries, or five weeks on an uneventful node. */
    static final int MAX_BYTES = 768 << 10;

    /**
     * The minimum interval between identical entries, so that a recurring warning does not displace the previous days.
     */
    private static final long REPEAT_MS = 60_000;

    private static final int MAX_REMEMBERED = 256;

    /** The fields that identify an entry as a repetition of another. */
    private record Identity(EventData data, String text) {}

    private final EventLogFile file;
    private final Map<Identity, Long> lastWrittenMs = new HashMap<>();

    public EventHistoryFile(Path stateDirectory) {
        this.file = new EventLogFile(stateDirectory.resolve(EventLogFile.NAME), MAX_BYTES);
    }

    /** Returns whether a line of this subsystem and level may belong in the history. */
    public static boolean mayWant(LogSubsystem subsystem, Level level) {
        return level.isShownAt(subsystem == LogSubsystem.KNET ? Level.INFO : Level.NOTICE);
    }

    /**
     * Writes an entry if the event belongs in the history, which its code and level decide.
     *
     * @param wallMillis when it was logged, in ms since 1970
     * @throws IOException if the file cannot be written or rotated
     */
    public void offer(long wallMillis, LogEvent event) throws IOException {
        if (mayWant(event.subsystem(), event.level()) && isKept(wallMillis, event)) {
            file.append(wallMillis, event.data(), event.level(), event.text());
        }
    }

    private boolean isKept(long wallMillis, LogEvent event) {
        EventData data = event.data();
        return switch (data.code()) {
            case RING_FORMED,
                    LEAVE_MISSED,
                    TOKEN_TIMED_OUT,
                    NODE_CRASHED,
                    NODE_EVICTED,
                    PMXCFS_EVICTED,
                    DISK_STALLED,
                    DISK_RECOVERED,
                    QUORATE,
                    NOT_QUORATE,
                    LINK_UP,
                    LINK_DOWN,
                    MTU_CHANGED,
                    RELOAD_REQUESTED,
                    RELOAD_APPLIED,
                    RELOAD_REFUSED,
                    EXPECTED_VOTES_SET,
                    EXPECTED_VOTES_CLIENT -> true;
            // These accompany every start, ring or link failure, and add nothing to the entry for that.
            case SERVICE_LOADED, SERVICE_UNLOADED, MEMBER_LIST, SYNC_COMPLETED, RETRANSMIT_LIST, NO_ACTIVE_LINKS ->
                false;
            // These count as new if the node or address differs, but not if only a count or duration does.
            case STALLED,
                    PAUSED,
                    TOKEN_LATE,
                    TOKEN_TIMES,
                    WAITING_FOR_ALL,
                    MTU_UNACKNOWLEDGED,
                    PACKET_UNDECRYPTABLE,
                    PACKET_REJECTED,
                    PACKETS_DROPPED,
                    PORT_REFUSED -> isNew(wallMillis, new Identity(data.withAmount(0), ""));
            default -> event.level().isShownAt(Level.NOTICE) && isNew(wallMillis, new Identity(data, event.text()));
        };
    }

    private boolean isNew(long wallMillis, Identity identity) {
        lastWrittenMs.values().removeIf(then -> Math.abs(wallMillis - then) >= REPEAT_MS);
        return lastWrittenMs.size() < MAX_REMEMBERED && lastWrittenMs.putIfAbsent(identity, wallMillis) == null;
    }
}
