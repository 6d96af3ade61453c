package org.quorate.engine.recording;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A snapshot of a flight recorder.
 *
 * <p>A file starts with a line that gives its {@link RecordingVersion}, followed by blocks that each have a type, a
 * length, a checksum and content. The first block is the origin, then come the segments, and then the end block,
 * without which the file is truncated.
 */
public final class Recording {
    private static final int PAYLOADS = 1;

    private static final int ORIGIN = 1;
    private static final int SEGMENT = 2;
    private static final int END = 3;
    private static final int BLOCK_HEAD = 9;

    private final RecordingHeader recordingHeader;
    private final List<RecordingSegment> segments;
    private final String reason;
    private final boolean payloads;

    Recording(RecordingHeader recordingHeader, boolean payloads, List<RecordingSegment> segments, String reason) {
        this.recordingHeader = recordingHeader;
        this.payloads = payloads;
        this.segments = List.copyOf(segments);
        this.reason = reason;
    }

    RecordingHeader origin() {
        return recordingHeader;
    }

    // ---- Metadata

    /** Returns the version of the program that was recorded. */
    public String product() {
        return recordingHeader.product();
    }

    /** Returns the unsigned id of the recorded node. */
    public int nodeId() {
        return recordingHeader.nodeId();
    }

    /** Returns why the recording was written. */
    public String reason() {
        return reason;
    }

    /**
     * Returns whether the recording contains application payloads. If not, they are replaced by zeros
     * (docs/reference/recording.md).
     */
    public boolean hasPayloads() {
        return payloads;
    }

    /** Returns whether the recording includes the node's start. Without it, the recording cannot be replayed. */
    public boolean hasStart() {
        return segments.isEmpty() || segments.getFirst().firstInput() == 0;
    }

    /** Returns the number of the first input, counted from 0. */
    public long firstInput() {
        return segments.isEmpty() ? 0 : segments.getFirst().firstInput();
    }

    /** Returns the number of inputs in the recording. */
    public long inputs() {
        return segments.stream().mapToLong(RecordingSegment::inputs).sum();
    }

    /** Returns the wall-clock time at which the node started, in ms since 1970. */
    public long startEpochMillis() {
        return recordingHeader.epochMillis();
    }

    /** Returns the time from the first input to the last, in ns. */
    public long durationNanos() {
        return segments.isEmpty()
                ? 0
                : segments.getLast().lastNanos() - segments.getFirst().firstNanos();
    }

    /**
     * Converts a time on the node's clock to ms since 1970, using the wall clock as it was set when the node started.
     */
    public long epochMillis(long nanos) {
        return recordingHeader.epochMillis() + Math.floorDiv(nanos - recordingHeader.nanos(), 1_000_000L);
    }

    /** Receives the inputs in order. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Handles one input.
         *
         * @return whether to continue
         */
        boolean visit(RecordedInput input) throws DamagedRecordingException;
    }

    /** Passes all inputs to the visitor, in order. */
    public void visit(Visitor visitor) throws DamagedRecordingException {
        for (RecordingSegment segment : segments) {
            ByteSource in = segment.plain();
            long nanos = segment.firstNanos();
            for (int i = 0; i < segment.inputs(); i++) {
                nanos += in.number();
                int kind = in.u8();
                RecordedInput input = new RecordedInput(
                        segment.firstInput() + i,
                        nanos,
                        InputCodec.read(kind, in),
                        RecordedDetailCodec.read(in),
                        in.u32());
                if (!visitor.visit(input)) {
                    return;
                }
            }
            if (!in.isAtEnd()) {
                throw in.damaged("unexpected data follows its " + segment.inputs() + " inputs");
            }
        }
    }

    // ---- File format

    /** Writes the file's content, compressed. */
    public void writeTo(OutputStream out) throws IOException {
        out.write(recordingHeader.version().inCurrentFormat().firstLine());
        ByteSink block = new ByteSink();
        block.u8(payloads ? PAYLOADS : 0);
        recordingHeader.write(block);
        write(out, ORIGIN, block);
        for (RecordingSegment segment : segments) {
            block.clear();
            segment.compressed().write(block);
            write(out, SEGMENT, block);
        }
        block.clear();
        block.number(inputs());
        block.text(reason);
        write(out, END, block);
    }

    private static void write(OutputStream out, int type, ByteSink block) throws IOException {
        ByteSink head = new ByteSink();
        head.u8(type);
        head.u32(block.size());
        head.u32(sum(block.buffer(), 0, block.size()));
        out.write(head.buffer(), 0, head.size());
        out.write(block.buffer(), 0, block.size());
    }

    private static int sum(byte[] bytes, int offset, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, offset, length);
        return (int) sum.getValue();
    }

    /**
     * Reads a file's content.
     *
     * @throws DamagedRecordingException if it is not a recording, or is damaged or truncated
     */
    public static Recording read(byte[] file) throws DamagedRecordingException {
        RecordingVersion version = RecordingVersion.read(file);
        RecordingHeader recordingHeader = null;
        boolean payloads = true;
        List<RecordingSegment> segments = new ArrayList<>();
        int at = version.firstLine().length;
        while (true) {
            if (file.length - at < BLOCK_HEAD) {
                throw cutOff(file, segments);
            }
            ByteSource head = new ByteSource(file, at, BLOCK_HEAD, "the file");
            int type = head.u8();
            int length = head.u32();
            int expected = head.u32();
            int body = at + BLOCK_HEAD;
            if (type < ORIGIN || type > END || length < 0 || (type == ORIGIN) != (recordingHeader == null)) {
                throw new DamagedRecordingException(
                        "the recording is damaged at byte " + at + ": no block begins here");
            }
            if (length > file.length - body) {
                throw cutOff(file, segments);
            }
            if (sum(file, body, length) != expected) {
                throw new DamagedRecordingException("the recording is damaged between bytes " + body + " and "
                        + (body + length) + ": their checksum is wrong; " + intact(segments));
            }
            ByteSource in = new ByteSource(file, body, length, "the block at byte " + at);
            at = body + length;
            if (type == ORIGIN) {
                payloads = !version.hasPayloadFlag() || in.u8() == PAYLOADS;
                recordingHeader = RecordingHeader.read(in, version);
            } else if (type == SEGMENT) {
                segments.add(next(segments, RecordingSegment.read(in)));
            } else if (recordingHeader != null) {
                ByteSource last = new ByteSource(file, body, length, "the last block");
                return end(last, recordingHeader, payloads, segments, file.length - at);
            }
        }
    }

    private static RecordingSegment next(List<RecordingSegment> before, RecordingSegment segment)
            throws DamagedRecordingException {
        if (!before.isEmpty()) {
            RecordingSegment last = before.getLast();
            if (segment.firstInput() != last.firstInput() + last.inputs()) {
                throw new DamagedRecordingException("the recording is damaged: " + segment.name() + " follows "
                        + last.name() + ", and the inputs between them are missing");
            }
        }
        return segment;
    }

    private static Recording end(
            ByteSource in,
            RecordingHeader recordingHeader,
            boolean payloads,
            List<RecordingSegment> segments,
            int behind)
            throws DamagedRecordingException {
        long inputs = in.number();
        Recording recording = new Recording(recordingHeader, payloads, segments, in.text());
        if (recording.inputs() != inputs) {
            throw new DamagedRecordingException(
                    "the recording is damaged: it should have " + inputs + " inputs and has " + recording.inputs());
        }
        if (behind != 0) {
            throw new DamagedRecordingException("the recording is damaged: " + behind + " bytes follow its end");
        }
        return recording;
    }

    private static DamagedRecordingException cutOff(byte[] file, List<RecordingSegment> segments) {
        return new DamagedRecordingException(
                "the recording is truncated: it ends after " + file.length + " bytes; " + intact(segments));
    }

    private static String intact(List<RecordingSegment> segments) {
        long inputs = segments.stream().mapToLong(RecordingSegment::inputs).sum();
        return inputs + " inputs before that are intact";
    }
}
