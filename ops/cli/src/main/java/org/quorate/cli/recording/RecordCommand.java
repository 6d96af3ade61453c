package org.quorate.cli.recording;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.daemon.control.ClusterAccess;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.management.OperationException;
import org.quorate.tools.output.RecordingLogPrinter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate record}. */
@Command(
        name = "record",
        description =
                "Save a node's flight recorder to a file for 'quorate replay'."
                        + " Unless you give --without-payloads, it contains the cluster's messages, which can include private keys from /etc/pve.")
public final class RecordCommand implements Callable<Integer> {
    /** The timeout, which allows for compressing and writing a few dozen MiB. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** The suffix of a copy without payloads that stays in the daemon's state directory. */
    private static final String WITHOUT = "-without-payloads";

    @Mixin
    private final DaemonTargetOptions target = new DaemonTargetOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to create; it must not exist (default: a file in the daemon's state directory).")
    private @Nullable Path file;

    @Option(
            names = "--without-payloads",
            description = "Replace the content of client messages with zeros of the same length.")
    private boolean withoutPayloads;

    @Override
    public Integer call() throws CommandFailure {
        if (file != null && Files.exists(file)) {
            throw new CommandFailure(file + " exists; choose another name");
        }
        Path written;
        try (ClusterAccess access = target.connect(PATIENCE)) {
            written = Path.of(access.record());
        } catch (ClusterAccessException failed) {
            throw new CommandFailure("nothing was recorded: " + failed.getMessage());
        }
        try {
            Path place = withoutPayloads ? withoutPayloads(written) : file == null ? written : move(written, file);
            System.out.println("Recorded in " + place + ": " + RecordingLogPrinter.extent(ReplayCommand.read(place)));
        } catch (DamagedRecordingException impossible) {
            throw new CommandFailure("the recording cannot be read: " + impossible.getMessage());
        }
        return ExitCode.OK;
    }

    /** Writes a copy without payloads, and deletes the recording that the daemon wrote. */
    private Path withoutPayloads(Path written) throws CommandFailure, DamagedRecordingException {
        Path place = file == null ? written.resolveSibling(written.getFileName() + WITHOUT) : file;
        try {
            Recording _ = RedactedRecordingWriter.make(written, place);
        } catch (CommandFailure failed) {
            throw new CommandFailure(failed.getMessage() + "; the recording with payloads is in " + written);
        }
        try {
            Files.delete(written);
        } catch (IOException e) {
            throw new CommandFailure("the recording without payloads is in " + place
                    + ", but the one with them could not be removed: " + e);
        }
        return place;
    }

    private static Path move(Path from, Path to) throws CommandFailure {
        try {
            return Files.move(from, to);
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailure(to + " exists; the recording is in " + from);
        } catch (IOException e) {
            throw new CommandFailure("the recording stays in " + from + ", because it cannot be moved: "
                    + OperationException.of(e).text());
        }
    }
}
