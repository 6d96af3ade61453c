package org.quorate.engine.recording;

import java.util.ArrayList;
import java.util.List;
import org.quorate.base.log.Level;

/**
 * Encodes and decodes the recorded details of an input. Each is a number for its kind followed by its fields, and a 0
 * ends the list.
 */
final class RecordedDetailCodec {
    static final int END = 0;
    private static final int DRAWN = 1;
    private static final int OPENED = 2;
    private static final int OUTPUT_FAILED = 3;
    private static final int ASKED = 4;
    private static final int RELOAD_REFUSED = 5;
    private static final int CLIENT_ENDED = 6;
    private static final int LOGGED = 7;
    private static final int HAPPENED = 8;
    private static final int FACT = 9;
    private static final int COMPRESSED = 10;
    private static final int DECOMPRESSED = 11;
    private static final int NOT_DECOMPRESSED = 12;

    private RecordedDetailCodec() {}

    /** Writes a decryption result without allocating an object, because these are frequent. */
    static void opened(ByteSink out, int result) {
        out.u8(OPENED);
        out.signed(result);
    }

    static void write(RecordedDetail recordedDetail, ByteSink out) {
        switch (recordedDetail) {
            case RecordedDetail.RandomValue it -> {
                out.u8(DRAWN);
                out.u64(it.value());
            }
            case RecordedDetail.Decrypted it -> opened(out, it.result());
            case RecordedDetail.OutputFailed it -> {
                out.u8(OUTPUT_FAILED);
                out.u32(it.digest());
                out.text(it.text());
                out.text(it.file());
                out.signed(it.line());
            }
            case RecordedDetail.HostQueried it -> {
                out.u8(ASKED);
                it.answer().write(out);
            }
            case RecordedDetail.ReloadRefused it -> {
                out.u8(RELOAD_REFUSED);
                out.text(it.reason());
            }
            case RecordedDetail.ClientEnded it -> {
                out.u8(CLIENT_ENDED);
                InputCodec.client(out, it.client());
            }
            case RecordedDetail.ExternalCondition it -> {
                out.u8(FACT);
                out.u8(it.value() ? 1 : 0);
            }
            case RecordedDetail.Compressed it -> {
                out.u8(COMPRESSED);
                out.signed(it.length());
            }
            case RecordedDetail.Decompressed it -> {
                byte[] message = it.message();
                out.u8(message == null ? NOT_DECOMPRESSED : DECOMPRESSED);
                if (message != null) {
                    out.block(message);
                }
            }
            case RecordedDetail.Logged it -> {
                out.u8(LOGGED);
                out.text(it.level().word());
                out.text(it.text());
            }
            case RecordedDetail.EventEmitted it -> {
                out.u8(HAPPENED);
                out.text(it.text());
            }
        }
    }

    static List<RecordedDetail> read(ByteSource in) throws DamagedRecordingException {
        List<RecordedDetail> all = new ArrayList<>();
        for (int kind = in.u8(); kind != END; kind = in.u8()) {
            all.add(
                    switch (kind) {
                        case DRAWN -> new RecordedDetail.RandomValue(in.u64());
                        case OPENED -> new RecordedDetail.Decrypted((int) in.signed());
                        case OUTPUT_FAILED ->
                            new RecordedDetail.OutputFailed(in.u32(), in.text(), in.text(), (int) in.signed());
                        case ASKED -> new RecordedDetail.HostQueried(RecordedHostQuery.read(in));
                        case RELOAD_REFUSED -> new RecordedDetail.ReloadRefused(in.text());
                        case CLIENT_ENDED -> new RecordedDetail.ClientEnded(InputCodec.client(in));
                        case FACT -> new RecordedDetail.ExternalCondition(in.u8() != 0);
                        case COMPRESSED -> new RecordedDetail.Compressed((int) in.signed());
                        case DECOMPRESSED -> new RecordedDetail.Decompressed(in.block());
                        case NOT_DECOMPRESSED -> new RecordedDetail.Decompressed(null);
                        case LOGGED -> new RecordedDetail.Logged(level(in), in.text());
                        case HAPPENED -> new RecordedDetail.EventEmitted(in.text());
                        default -> throw in.damaged("unknown kind of input detail " + kind);
                    });
        }
        return all;
    }

    private static Level level(ByteSource in) throws DamagedRecordingException {
        String word = in.text();
        for (Level level : Level.values()) {
            if (level.word().equals(word)) {
                return level;
            }
        }
        throw in.damaged("unknown log level " + word);
    }
}
