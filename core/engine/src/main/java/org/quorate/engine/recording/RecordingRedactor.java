package org.quorate.engine.recording;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.engine.NodeInput;
import org.quorate.engine.payload.ApplicationPayloadLocator;
import org.quorate.services.cpg.CpgPayload;

/**
 * Creates a copy of a recording in which application payloads are replaced by zeros. Lengths, senders, groups, times
 * and all messages of the services are preserved. The node is replayed twice. The run on the unmodified recording
 * yields the compression results and a checksum of the outputs without payloads. The run on the copy must produce the
 * same checksum.
 *
 * <p>If a recording {@linkplain Replay#canOnlyShow can only be shown}, its copy is made by examining the packets alone.
 */
public final class RecordingRedactor {
    /** The result of the attempt. */
    public sealed interface Result {
        /** The recording without payloads. */
        record Copy(Recording recording) implements Result {}

        /**
         * No trustworthy copy could be made.
         *
         * @param reason the explanation, a sentence without its final period
         */
        record Refused(String reason) implements Result {}
    }

    private static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        RefusedException(String reason) {
            super(reason);
        }
    }

    private final Recording recording;
    private final RecordedClientReplayer.Factory clients;
    private final Replay.LogText logText;
    private final ApplicationPayloadLocator finder = new ApplicationPayloadLocator();
    /** The compression results by input number, for the inputs that have any. */
    private final Map<Long, List<RecordedDetail>> codecCalls = new HashMap<>();
    /** The position of the failed output by input number, for the inputs that have one. */
    private final Map<Long, Integer> failures = new HashMap<>();
    /** The checksum of the outputs, excluding payloads, after each input. */
    private int[] shapes = new int[1024];

    /**
     * Makes the copy. Its log lines keep their recorded text.
     *
     * @param clients as for {@link Replay#run}
     * @throws DamagedRecordingException if the inputs cannot be read
     */
    public static Result of(Recording recording, RecordedClientReplayer.Factory clients, Replay.LogText logText)
            throws DamagedRecordingException {
        if (!recording.hasPayloads()) {
            return new Result.Refused("its payloads have already been removed");
        }
        try {
            return new Result.Copy(new RecordingRedactor(recording, clients, logText).make());
        } catch (RefusedException refused) {
            return new Result.Refused(String.valueOf(refused.getMessage()));
        }
    }

    private RecordingRedactor(Recording recording, RecordedClientReplayer.Factory clients, Replay.LogText logText) {
        this.logText = logText;
        this.recording = recording;
        this.clients = clients;
    }

    private Recording make() throws DamagedRecordingException, RefusedException {
        boolean replays = !Replay.canOnlyShow(recording);
        if (replays) {
            runOriginal(node(ReplayedCompressionCodecs.Source.OBSERVED));
        } else {
            recording.visit(input -> {
                look(input);
                return true;
            });
        }
        finder.finish();
        RecordingRingBuffer copy = new RecordingRingBuffer(Long.MAX_VALUE / 2, recording.firstInput());
        if (replays) {
            runCopy(node(ReplayedCompressionCodecs.Source.RECORDED), copy);
        } else {
            recording.visit(input -> {
                write(withoutPayload(input), input.nanos(), input.circumstances(), 0, copy);
                return true;
            });
        }
        return new Recording(recording.origin(), false, copy.snapshot(), recording.reason());
    }

    private ReplayedNode node(ReplayedCompressionCodecs.Source source) throws RefusedException {
        try {
            return ReplayedNode.of(recording, source, clients, ReplayWatcher.NONE, logText);
        } catch (ReplayedNode.ImpossibleReplayException impossible) {
            throw new RefusedException("the recording cannot be replayed here: " + impossible.getMessage());
        }
    }

    // ---- The unmodified recording

    private void runOriginal(ReplayedNode node) throws DamagedRecordingException, RefusedException {
        List<String> end = new ArrayList<>();
        recording.visit(input -> {
            String difference = node.handle(input);
            if (difference == null && node.digest() != input.digest()) {
                difference = "the node's output differs from the recording";
            }
            if (difference != null) {
                end.add("even with payloads, the replay differs from the recording at input " + input.number() + ": "
                        + difference + "; use the version of the program that recorded it, " + recording.product());
                return false;
            }
            look(input);
            keep(input.number(), node);
            return true;
        });
        refuse(end);
    }

    private static void refuse(List<String> reasons) throws RefusedException {
        if (!reasons.isEmpty()) {
            throw new RefusedException(reasons.getFirst());
        }
    }

    private void look(RecordedInput input) {
        if (input.input() instanceof NodeInput.Datagram datagram) {
            finder.datagram(input.number(), datagram.content());
        }
    }

    private void keep(long number, ReplayedNode node) {
        List<RecordedDetail> calls = node.codecCalls();
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i) instanceof RecordedDetail.Decompressed decompressed) {
                byte[] message = decompressed.message();
                if (message != null) {
                    finder.decompressed(number, i, message);
                }
            }
        }
        if (!calls.isEmpty()) {
            codecCalls.put(number, calls);
        }
        ReplayedOutputs.@Nullable Failure failure = node.failure();
        if (failure != null) {
            failures.put(number, failure.output());
        }
        int at = (int) number;
        if (at == shapes.length) {
            shapes = Arrays.copyOf(shapes, 2 * at);
        }
        shapes[at] = node.shape();
    }

    // ---- the copy

    private void runCopy(ReplayedNode node, RecordingRingBuffer copy)
            throws DamagedRecordingException, RefusedException {
        List<String> end = new ArrayList<>();
        recording.visit(input -> {
            long number = input.number();
            NodeInput without = withoutPayload(input);
            List<RecordedDetail> circumstances = new ArrayList<>(input.circumstances());
            circumstances.addAll(codecCallsWithoutPayload(number));
            node.failAt(failures.getOrDefault(number, 0));
            String difference =
                    node.handle(new RecordedInput(number, input.nanos(), without, circumstances, input.digest()));
            if (difference == null && node.shape() != shapes[(int) number]) {
                difference = "the node's output differs in more than its payloads";
            }
            if (difference != null) {
                end.add("without payloads, the replay differs from the recording at input " + number + ": "
                        + difference);
                return false;
            }
            write(without, input.nanos(), failedAsNow(circumstances, node.failure()), node.digest(), copy);
            return true;
        });
        refuse(end);
    }

    private List<RecordedDetail> codecCallsWithoutPayload(long number) {
        List<RecordedDetail> calls = codecCalls.getOrDefault(number, List.of());
        List<RecordedDetail> without = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            byte[] message =
                    calls.get(i) instanceof RecordedDetail.Decompressed decompressed ? decompressed.message() : null;
            without.add(
                    message == null
                            ? calls.get(i)
                            : new RecordedDetail.Decompressed(
                                    finder.ofDecompressed(number, i).applyTo(message)));
        }
        return without;
    }

    /** Updates the digest that identifies the failed output, because it is different in the copy. */
    private static List<RecordedDetail> failedAsNow(
            List<RecordedDetail> circumstances, ReplayedOutputs.@Nullable Failure failure) {
        if (failure == null) {
            return circumstances;
        }
        List<RecordedDetail> now = new ArrayList<>();
        for (RecordedDetail recordedDetail : circumstances) {
            now.add(
                    recordedDetail instanceof RecordedDetail.OutputFailed then
                            ? new RecordedDetail.OutputFailed(failure.digest(), then.text(), then.file(), then.line())
                            : recordedDetail);
        }
        return now;
    }

    private NodeInput withoutPayload(RecordedInput input) {
        return switch (input.input()) {
            case NodeInput.Datagram it ->
                new NodeInput.Datagram(
                        it.link(),
                        it.source(),
                        it.port(),
                        it.length(),
                        finder.ofDatagram(input.number()).applyTo(it.content()));
            case NodeInput.CpgSend it -> new NodeInput.CpgSend(it.client(), withoutPayload(it.message()));
            case NodeInput.ClientRequest it -> clients.withoutPayload(it);
            default -> input.input();
        };
    }

    private static byte[] withoutPayload(byte[] message) {
        byte[] copy = message.clone();
        CpgPayload.redactSent(copy, 0, copy.length);
        return copy;
    }

    private static void write(
            NodeInput input, long nanos, List<RecordedDetail> circumstances, int digest, RecordingRingBuffer copy) {
        ByteSink out = copy.begin(nanos);
        out.u8(InputCodec.kind(input));
        InputCodec.write(input, out);
        circumstances.forEach(recordedDetail -> RecordedDetailCodec.write(recordedDetail, out));
        out.u8(RecordedDetailCodec.END);
        out.u32(digest);
    }
}
