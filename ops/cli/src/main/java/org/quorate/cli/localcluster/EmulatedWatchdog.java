package org.quorate.cli.localcluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.spi.Watchdog;

/**
 * The watchdog of one HA daemon, or of the guard, of a local node. Its reset kills the node's processes.
 * It is a process of its own, so that it also fires if the daemon is stopped or killed.
 */
final class EmulatedWatchdog implements Watchdog {
    /**
     * Reads deadlines, in seconds of /proc/uptime, until one passes, the input ends, or {@code V} disarms it. The deadlines are absolute,
     * so that an update that is delayed extends nothing. A pid file counts only if its process still names the node's directory.
     * The script leaves the group before it kills it, so that it can still remove the stale mount, if there is one.
     */
    private static final String SCRIPT = """
            deadline=$1 group=$2 directory=$3 events=$4 message=$5 mount=$6
            shift 6
            while read -r now _ </proc/uptime && left=$((deadline - ${now%.*})) && [ "$left" -gt 0 ]; do
                deadline=$(timeout "$left" sh -c 'read -r line && echo "$line"') || break
                [ "$deadline" != V ] || exit 0
            done
            printf '%s\\n' "$message" >>"$events"
            for file; do
                pid=$(cat "$file") && grep -qaF -e "$directory/" "/proc/$pid/cmdline" && kill -s KILL "$pid"
            done
            exec setsid sh -c 'kill -s KILL -- "-$0"; { fusermount3 -uz "$1" || umount -l "$1"; } 2>/dev/null' "$group" "$mount"
            """;

    private final ScaledClock clock;
    private final List<String> arguments = new ArrayList<>();
    private @Nullable Process process;
    private String sent = "";

    /**
     * Creates a watchdog that is not armed yet.
     *
     * @param group the process group of the HA daemons and the services
     */
    EmulatedWatchdog(LocalClusterDaemon node, long group, ScaledClock clock) {
        this.clock = clock;
        arguments.addAll(List.of(
                Long.toString(group),
                node.directory().toString(),
                node.ha().events().toString(),
                node.name() + ": The watchdog has expired and resets the node.",
                node.files().mount().toString(),
                node.files().pidFile().toString(),
                node.pidFile().toString()));
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public void open() {
        resetAt(clock.monotonicMillis() + HaTimes.CLIENT_TIMEOUT + HaTimes.DEVICE_TIMEOUT);
    }

    @Override
    public void update(long sinceMillis) {
        HaException.require(process != null, "the emulated watchdog is not open");
        resetAt(sinceMillis + HaTimes.CLIENT_TIMEOUT + HaTimes.DEVICE_TIMEOUT);
    }

    boolean isOpen() {
        return process != null;
    }

    /** Arms the watchdog, or moves its deadline, which is a time of the HA clock. */
    void resetAt(long millis) {
        try {
            String deadline = deadline(millis);
            if (process != null) {
                send(deadline);
                return;
            }
            List<String> words = new ArrayList<>(List.of("sh", "-c", SCRIPT, "quorate-watchdog", deadline));
            words.addAll(arguments);
            process = new ProcessBuilder(words)
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException failed) {
            throw new HaException("cannot set the emulated watchdog: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void close() {
        try {
            send("V");
            process = null;
            sent = "";
        } catch (IOException failed) {
            throw new HaException("cannot close the emulated watchdog: " + failed.getMessage(), failed);
        }
    }

    /** The uptime is read first, so that a pause in here only makes the result earlier. */
    private String deadline(long millis) throws IOException {
        String uptime = Files.readString(Path.of("/proc/uptime"), US_ASCII);
        double now = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
        long left = millis - clock.monotonicMillis();
        return Long.toString((long) (now + clock.real(left).toMillis() / 1000.0));
    }

    private void send(String line) throws IOException {
        if (process == null) {
            throw new IOException("it is not open");
        }
        // Each line costs the script two processes, and the guard feeds many times a second.
        if (!line.equals(sent)) {
            OutputStream input = process.getOutputStream();
            input.write((line + "\n").getBytes(US_ASCII));
            input.flush();
            sent = line;
        }
    }
}
