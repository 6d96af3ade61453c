package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.daemon.control.NodeOperations.RecordCompletion;
import org.quorate.daemon.log.LogSinks;
import org.quorate.engine.recording.FlightRecorder;
import org.quorate.engine.recording.Recording;
import org.quorate.posix.process.CpuScheduling;

/**
 * Writes the flight recorder's contents to a file on request, or when the node exits abnormally. It runs on the node's
 * thread.
 */
final class FlightRecordingWriter {
    private final @Nullable FlightRecorder recorder;
    private final RecordingFiles files;
    private final LogSinks log;
    private final AtomicBoolean writing = new AtomicBoolean();
    private @Nullable String requested;

    /**
     * Creates the writer.
     *
     * @param recorder the flight recorder, or {@code null} if recording is off
     */
    FlightRecordingWriter(@Nullable FlightRecorder recorder, RecordingFiles files, LogSinks log) {
        this.recorder = recorder;
        this.files = files;
        this.log = log;
    }

    /**
     * Takes a snapshot and writes it on a separate thread.
     *
     * @param reason why the recording is written, for its reader
     * @param completion is called on that thread, or immediately if recording is off or another recording is being
     *     written
     */
    void write(String reason, RecordCompletion completion) {
        if (recorder == null) {
            completion.done(
                    StatusCode.NOT_SUPPORTED,
                    "the flight recorder is disabled by " + RecorderMemorySetting.KEY + ": off");
            return;
        }
        if (!writing.compareAndSet(false, true)) {
            completion.done(StatusCode.TRY_AGAIN, "another recording is being written");
            return;
        }
        Recording recording = recorder.snapshot(reason);
        Thread.ofPlatform().daemon().name("recording").start(() -> {
            CpuScheduling.leaveRealTime();
            try {
                completion.done(StatusCode.OK, store(recording).toString());
            } catch (IOException e) {
                completion.done(StatusCode.FAILED_OPERATION, failure(e));
            } finally {
                writing.set(false);
            }
        });
    }

    /** Requests a recording from inside an input. It is written at the next {@link #afterInputs}. */
    void requestBetweenInputs(String reason) {
        requested = reason;
    }

    /** Writes a requested recording. It must be called between inputs. */
    void afterInputs() {
        if (requested != null) {
            String reason = requested;
            requested = null;
            write(reason);
        }
    }

    /** Writes a recording on a separate thread, and logs the result. */
    void write(String reason) {
        write(reason, (status, text) -> {
            if (status != StatusCode.OK) {
                main(Level.WARNING, "No recording was written: %s", text);
            }
        });
    }

    /** Writes a recording synchronously, for a node that has exited. */
    void writeLast(String reason) {
        if (recorder != null) {
            try {
                Path _ = store(recorder.snapshot(reason));
            } catch (IOException e) {
                main(Level.ERROR, "No recording was written: %s", failure(e));
            }
        }
    }

    private Path store(Recording recording) throws IOException {
        Path file = files.write(recording);
        main(
                Level.NOTICE,
                "The last %d inputs of this node are recorded in %s (%s)",
                recording.inputs(),
                file.toString(),
                recording.reason());
        return file;
    }

    private static String failure(IOException e) {
        return "it cannot be stored: " + e;
    }

    private void main(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.MAIN, level, template, arguments);
    }
}
