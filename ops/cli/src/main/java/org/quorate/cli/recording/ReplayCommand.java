package org.quorate.cli.recording;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.report.RecordingTextFormatter;
import org.quorate.cli.report.ReplayJsonFormatter;
import org.quorate.cli.report.ReplayStepPrinter;
import org.quorate.cli.report.ReplayTotals;
import org.quorate.daemon.DaemonReplay;
import org.quorate.engine.recording.DamagedRecordingException;
import org.quorate.engine.recording.Recording;
import org.quorate.engine.recording.Replay;
import org.quorate.engine.recording.ReplayWatcher;
import org.quorate.management.OperationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate replay}. */
@Command(
        name = "replay",
        description = "Replay a recording, and compare the node's outputs with the recorded ones."
                + " Exit status: 0 if they are identical," + " 1 if they differ or the file is unreadable, 100 if the"
                + " recording can only be shown: it lacks the node's start, or is from a version that may"
                + " decide differently.")
public final class ReplayCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            description = "A recording, written by 'quorate record', on a signal or after a failure.")
    private Path file = Path.of("");

    @Option(
            names = "--step",
            description = "Show each input and the node's reaction: log lines of every level, datagrams and events.")
    private boolean step;

    @Option(
            names = "--from",
            paramLabel = "N",
            defaultValue = "0",
            description = "With --step: show inputs from number N on (default 0); earlier inputs are still replayed.")
    private long from;

    @Option(
            names = "--to",
            paramLabel = "N",
            defaultValue = "9223372036854775807",
            description = "With --step: show inputs up to number N.")
    private long to;

    @Option(
            names = "--without-payloads",
            paramLabel = "COPY",
            description =
                    "Write a copy in which the content of client messages is replaced with zeros, and replay the copy.")
    private @Nullable Path copy;

    @Option(names = "--json", description = "Print one JSON object per line instead of text.")
    private boolean json;

    static Recording read(Path file) throws CommandFailure, DamagedRecordingException {
        try {
            return Recording.read(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new CommandFailure(file + " does not exist");
        } catch (IOException e) {
            throw new CommandFailure(
                    file + " cannot be read: " + OperationException.of(e).text());
        }
    }

    @Override
    public Integer call() throws CommandFailure {
        try {
            return replay(copy == null ? read(file) : RedactedRecordingWriter.make(file, copy));
        } catch (DamagedRecordingException damaged) {
            throw new CommandFailure(file + ": " + damaged.getMessage());
        }
    }

    private int replay(Recording recording) throws DamagedRecordingException {
        ReplayTotals totals = new ReplayTotals();
        ReplayWatcher steps = step ? new ReplayStepPrinter(recording, from, to, json, System.out) : ReplayWatcher.NONE;
        ReplayWatcher both = new TeeReplayWatcher(totals, steps);
        boolean canOnlyShow = Replay.canOnlyShow(recording);
        if (canOnlyShow) {
            recording.visit(input -> {
                both.onInput(input);
                both.afterInput(input);
                return true;
            });
        }
        Replay.Outcome outcome = DaemonReplay.run(recording, both);
        System.out.print(
                json
                        ? ReplayJsonFormatter.replay(recording, totals, outcome) + '\n'
                        : RecordingTextFormatter.replay(recording, totals, outcome));
        return switch (outcome) {
            case Replay.Outcome.Identical _ -> ExitCode.OK;
            case Replay.Outcome.Different _ -> ExitCode.ERROR;
            case Replay.Outcome.Impossible _ -> canOnlyShow ? ExitCode.DEGRADED : ExitCode.ERROR;
        };
    }
}
