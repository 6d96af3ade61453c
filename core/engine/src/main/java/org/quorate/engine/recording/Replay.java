package org.quorate.engine.recording;

import java.util.ArrayList;
import java.util.List;

/** Runs a node on the inputs of a recording and compares its outputs, input by input, with the recorded checksums. */
public final class Replay {
    /** How a replay ended. */
    public sealed interface Outcome {
        /**
         * Every output was the same.
         *
         * @param inputs the number of inputs that were replayed
         */
        record Identical(long inputs) implements Outcome {}

        /**
         * The node behaved differently.
         *
         * @param input the first input at which it did
         * @param what a description of the difference
         */
        record Different(RecordedInput input, String what) implements Outcome {}

        /** The recording cannot be replayed. */
        record Impossible(String reason) implements Outcome {}
    }

    /** Whether a replay compares the text of log lines. Their number, order, subsystems and levels are always compared. */
    public enum LogText {
        /** The mode for a recording of this build, in which any other text is a fault. */
        COMPARED,
        /** The mode for a recording of another build, whose messages may be worded differently. */
        IGNORED
    }

    private Replay() {}

    /**
     * Returns whether a replay is ruled out, because the recording lacks the node's start, or is from a build whose
     * behavior this program cannot reproduce. Its inputs, log lines and events can still be read.
     */
    public static boolean canOnlyShow(Recording recording) {
        return !recording.hasStart() || !recording.origin().version().hasCurrentBehavior();
    }

    /**
     * Replays a recording.
     *
     * @param clients handles the requests of clients of corosync's libraries
     * @throws DamagedRecordingException if the inputs cannot be read
     */
    public static Outcome run(
            Recording recording, RecordedClientReplayer.Factory clients, ReplayWatcher watcher, LogText logText)
            throws DamagedRecordingException {
        ReplayedCompressionCodecs.Source source = recording.hasPayloads()
                ? ReplayedCompressionCodecs.Source.REAL
                : ReplayedCompressionCodecs.Source.RECORDED;
        ReplayedNode node;
        try {
            node = ReplayedNode.of(recording, source, clients, watcher, logText);
        } catch (ReplayedNode.ImpossibleReplayException impossible) {
            return new Outcome.Impossible(String.valueOf(impossible.getMessage()));
        }
        List<Outcome> end = new ArrayList<>();
        recording.visit(input -> {
            watcher.onInput(input);
            String difference = node.handle(input);
            if (difference == null && node.digest() != input.digest()) {
                difference = "the node's output differs from the recording";
            }
            if (difference != null) {
                end.add(new Outcome.Different(input, difference));
                return false;
            }
            watcher.afterInput(input);
            return true;
        });
        return end.isEmpty() ? new Outcome.Identical(recording.inputs()) : end.getFirst();
    }
}
