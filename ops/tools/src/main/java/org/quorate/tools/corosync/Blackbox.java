package org.quorate.tools.corosync;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.client.request.MapRequests;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.host.StandardPaths;
import org.quorate.tools.libqb.LibqbAccess;
import org.quorate.tools.output.RecordedLog;

/** corosync-blackbox (spec 50 §20): of our daemon the flight recorder, of corosync its own black box. */
public final class Blackbox {
    /** Where the original looks, whatever {@code state_dir} is. */
    public static final Path USUAL_DIRECTORY = StandardPaths.COROSYNC_STATE;

    private static final List<String> TRIGGERS =
            List.of("runtime.blackbox.dump_state", "runtime.blackbox.dump_flight_data");
    private static final String OF_COROSYNC = "fdata";
    private static final Duration WRITING = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int NOT_FOUND = 127;

    private final ToolEnvironment environment;
    private final @Nullable Path leftBehind;

    private record Dump(Path file, FileTime written) {}

    /** @param leftBehind where the daemon's files are if it does not answer; {@code null} if that is not known */
    public Blackbox(ToolEnvironment environment, @Nullable Path leftBehind) {
        this.environment = environment;
        this.leftBehind = leftBehind;
    }

    /** Returns the exit status. Like the original it passes over arguments, but for {@code -h}. */
    public int run(List<String> arguments) {
        if (arguments.contains("-h")) {
            environment.out().print(HelpText.of("blackbox"));
            return 0;
        }
        try {
            Path file = dump();
            return file.endsWith(OF_COROSYNC) ? printByLibqb(file) : print(file);
        } catch (ClusterAccessException failed) {
            return complain("nothing was recorded: " + failed.getMessage(), 1);
        } catch (IOException unreadable) {
            return complain("cannot read the state directory: " + Keygen.reason(unreadable), 1);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private Path dump() throws ClusterAccessException, IOException, InterruptedException {
        ClusterAccess access;
        try {
            access = environment.connector().connect(ToolEnvironment.ACTION_BUDGET);
        } catch (ClusterAccessException unreachable) {
            if (leftBehind == null) {
                throw unreachable;
            }
            // the original tries once for each key
            String line = "Failed to initialize the cmap API. Error "
                    + unreachable.status().csName() + '\n';
            environment.err().print(line.repeat(TRIGGERS.size()));
            return newest(leftBehind).file();
        }
        try (access) {
            return access instanceof LibqbAccess libqb
                    ? trigger(libqb.map(ClusterAccess.CmapMap.ICMAP))
                    : Path.of(access.record());
        }
    }

    /** Either daemon may be behind these sockets: the file that appears tells which. */
    private Path trigger(MapRequests<ClusterAccessException> map)
            throws ClusterAccessException, IOException, InterruptedException {
        Path directory = Path.of(map.text("system.state_dir", USUAL_DIRECTORY.toString()));
        Dump before = newest(directory);
        long seconds = environment.clock().get().toEpochSecond();
        for (String key : TRIGGERS) {
            // the same value again would be no change
            boolean same = map.text(key, "").equals(Long.toString(seconds));
            map.set(key, CmapValue.string(Long.toString(same ? seconds + 1 : seconds)));
        }
        long start = System.nanoTime();
        while (newest(directory).equals(before)) {
            if (System.nanoTime() - start > WRITING.toNanos()) {
                environment.err().println("corosync-blackbox: the daemon has written nothing new to " + directory);
                break;
            }
            Thread.sleep(PAUSE);
        }
        return newest(directory).file();
    }

    /** Where there is none, corosync's, so that it is missed in the original's words. */
    private static Dump newest(Path directory) throws IOException {
        Dump newest = new Dump(directory.resolve(OF_COROSYNC), FileTime.fromMillis(0));
        if (!Files.isDirectory(directory)) {
            return newest;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{fdata,recording-*[0-9]}")) {
            for (Path file : files) {
                // 0 for an old one that the daemon has just removed
                FileTime written = FileTime.fromMillis(file.toFile().lastModified());
                if (written.compareTo(newest.written()) > 0) {
                    newest = new Dump(file, written);
                }
            }
        }
        return newest;
    }

    private int print(Path file) {
        try {
            Recording recording = Recording.read(Files.readAllBytes(file));
            environment.out().println("Dumping the contents of " + file + ": " + RecordedLog.extent(recording));
            RecordedLog.print(recording, environment.out());
            return 0;
        } catch (IOException unreadable) {
            return complain(file + ": " + Keygen.reason(unreadable), 1);
        } catch (DamagedRecordingException damaged) {
            return complain(file + ": " + damaged.getMessage(), 1);
        }
    }

    private int printByLibqb(Path file) throws InterruptedException {
        try {
            return new ProcessBuilder("qb-blackbox", file.toString())
                    .inheritIO()
                    .start()
                    .waitFor();
        } catch (IOException missing) {
            return complain("qb-blackbox: not found", NOT_FOUND);
        }
    }

    private int complain(String message, int status) {
        environment.err().println("corosync-blackbox: " + message);
        return status;
    }
}
