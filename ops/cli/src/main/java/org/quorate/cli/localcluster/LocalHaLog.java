package org.quorate.cli.localcluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import org.quorate.base.log.Level;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;

/** Writes the lines of a local node's CRM or LRM to standard output, and its events to the file that the commands follow. */
final class LocalHaLog implements HaLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    /** These accompany every change of the master and every first start, and would hide the move. */
    private static final Set<HaEvent.Kind> ROUTINE =
            Set.of(HaEvent.Kind.WATCHDOG_ARMED, HaEvent.Kind.WATCHDOG_RELEASED);

    private final LocalClusterDaemon node;
    private final String daemon;

    LocalHaLog(LocalClusterDaemon node, String daemon) {
        this.node = node;
        this.daemon = daemon;
    }

    @Override
    public void log(Level level, String message) {
        System.out.println(LocalTime.now(ZoneId.systemDefault()).format(TIME) + " " + level.word() + " " + daemon + ": "
                + message);
    }

    @Override
    public void event(HaEvent event) {
        if (ROUTINE.contains(event.kind())) {
            return;
        }
        try {
            Path _ = Files.writeString(node.ha().events(), node.name() + ": " + event.text() + "\n", CREATE, APPEND);
        } catch (IOException failed) {
            warn("cannot record an event: " + failed.getMessage());
        }
    }

    @Override
    public void notifyFencing(String fenced, boolean succeeded, String text) {
        notice((succeeded ? "SUCCEED: " : "FENCE: ") + text);
    }
}
