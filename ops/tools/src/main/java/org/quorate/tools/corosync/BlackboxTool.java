package org.quorate.tools.corosync;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.host.StandardPaths;
import org.quorate.tools.libqb.LibqbClusterAccess;
import org.quorate.tools.output.RecordingLogPrinter;

/**
 * Implements corosync-blackbox (spec 50 §20). It prints the flight recorder of a Quorate daemon, or corosync's own
 * black box.
 */
public final class BlackboxTool {
    /** The directory in which corosync-blackbox looks, regardless of {@code state_dir}. */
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

    /**
     * Creates the tool.
     *
     * @param leftBehind the directory of the daemon's files, for use if the daemon does not answer; {@code null} if it
     *     is unknown
     */
    public BlackboxTool(ToolEnvironment environment, @Nullable Path leftBehind) {
        this.environment = environment;
        this.leftBehind = leftBehind;
    }

    /**
     * Runs the tool and returns the exit status. Like corosync's script it ignores its arguments, except for
     * {@code -h}.
     */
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
            return complain("cannot read the state directory: " + KeygenTool.reason(unreadable), 1);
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
            // corosync's script tries once for each key.
            String line = "Failed to initialize the cmap API. Error "
                    + unreachable.status().csName() + '\n';
            environment.err().print(line.repeat(TRIGGERS.size()));
            return newest(leftBehind).file();
        }
        try (access) {
            return access instanceof LibqbClusterAccess libqb
                    ? trigger(libqb.map(ClusterAccess.CmapMap.ICMAP))
                    : Path.of(access.record());
        }
    }

    /**
     * Triggers a dump and returns its file. Either daemon may be behind these sockets, and the file that appears shows
     * which.
     */
    private Path trigger(CmapRequests<ClusterAccessException> map)
            throws ClusterAccessException, IOException, InterruptedException {
        Path directory = Path.of(map.text("system.state_dir", USUAL_DIRECTORY.toString()));
        Dump before = newest(directory);
        long seconds = environment.clock().get().toEpochSecond();
        for (String key : TRIGGERS) {
            // Setting the same value again would not count as a change.
            boolean same = map.text(key, "").equals(Long.toString(seconds));
            map.set(key, CmapValue.string(Long.toString(same ? seconds + 1 : seconds)));
        }
        long start = System.nanoTime();
        while (newest(directory).equals(before)) {
            if (System.nanoTime() - start > WRITING.toNanos()) {
                environment.err().println("corosync-blackbox: the daemon has not written a new dump to " + directory);
                break;
            }
            Thread.sleep(PAUSE);
        }
        return newest(directory).file();
    }

    /**
     * Returns the newest dump. If there is none, it returns corosync's file name, so that the error message equals
     * corosync's.
     */
    private static Dump newest(Path directory) throws IOException {
        Dump newest = new Dump(directory.resolve(OF_COROSYNC), FileTime.fromMillis(0));
        if (!Files.isDirectory(directory)) {
            return newest;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "{fdata,recording-*[0-9]}")) {
            for (Path file : files) {
                // The time is 0 for an old file that the daemon has just deleted.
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
            environment.out().println("Dumping the contents of " + file + ": " + RecordingLogPrinter.extent(recording));
            RecordingLogPrinter.print(recording, environment.out());
            return 0;
        } catch (IOException unreadable) {
            return complain(file + ": " + KeygenTool.reason(unreadable), 1);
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
