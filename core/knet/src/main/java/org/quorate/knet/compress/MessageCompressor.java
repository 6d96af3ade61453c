package org.quorate.knet.compress;

import java.io.IOException;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.knet.packet.KnetConstants;

/**
 * Compresses outgoing messages with the configured model, and decompresses incoming ones of any model (spec 10 §7). A
 * result is valid until the next call of the same method.
 */
public final class MessageCompressor {
    private static final int FAILED = -1;

    private final Log log;
    private final CompressionCodec.Factory codecs;
    private final @Nullable CompressionCodec[] decoders =
            new @Nullable CompressionCodec[CompressionModel.values().length];
    /** Marks the models whose library is missing, so that this is logged only once. */
    private final boolean[] missing = new boolean[CompressionModel.values().length];

    private final byte[] decompressed = new byte[KnetConstants.MAX_PACKET];
    private final byte[] compressed = new byte[KnetConstants.MAX_MESSAGE];
    private CompressionModel model = CompressionModel.NONE;
    private int threshold = KnetConstants.DEFAULT_COMPRESSION_THRESHOLD;
    private @Nullable CompressionCodec encoder;

    public MessageCompressor(Log log, CompressionCodec.Factory codecs) {
        this.log = log;
        this.codecs = codecs;
    }

    /**
     * Selects the compression of outgoing messages. An invalid choice is not fatal: it is logged and turns compression
     * off.
     *
     * @param configuredThreshold messages up to this many bytes are sent uncompressed; 0 for the default of 100
     */
    public void configure(String keyword, int configuredThreshold, int configuredLevel) {
        log.log(
                LogSubsystem.KNET,
                Level.DEBUG,
                "compress: Initializing compress module [%s/%d/%d]",
                keyword,
                configuredLevel,
                configuredThreshold);
        model = CompressionModel.NONE;
        encoder = null;
        CompressionModel wanted = CompressionModel.ofKeyword(keyword);
        if (wanted == null) {
            refuse("compress: compress model %s not supported", keyword);
            return;
        }
        if (wanted == CompressionModel.NONE) {
            return;
        }
        int level = wanted.effectiveLevel(configuredLevel);
        if (level != configuredLevel) {
            log.log(
                    LogSubsystem.KNET,
                    Level.INFO,
                    "compress: Requested compression level (%d) did not work, switching to default (%d)",
                    configuredLevel,
                    level);
        } else if (level != 0 && !wanted.hasLevels()) {
            log.log(
                    LogSubsystem.KNET,
                    Level.WARNING,
                    "compress: knet_compression_level %d has no effect: Quorate supports only one level for %s",
                    level,
                    keyword);
        }
        if (!wanted.acceptsLevel(level)) {
            refuse("compress: compress level %d not supported for model %s", level, keyword);
            return;
        }
        if (configuredThreshold == 0) {
            log.log(LogSubsystem.KNET, Level.DEBUG, "compress: resetting compression threshold to default (100)");
        }
        CompressionCodec made = create(wanted, level);
        if (made == null) {
            refuse("compress: compress model %s not supported", keyword);
            return;
        }
        threshold = configuredThreshold == 0 ? KnetConstants.DEFAULT_COMPRESSION_THRESHOLD : configuredThreshold;
        model = wanted;
        encoder = made;
    }

    /**
     * Creates a codec, or logs an error and returns {@code null} if the model's library is missing. An application that
     * embeds a node need not ship all libraries.
     */
    private @Nullable CompressionCodec create(CompressionModel wanted, int level) {
        if (missing[wanted.id()]) {
            return null;
        }
        try {
            return codecs.create(wanted.id(), level);
        } catch (NoClassDefFoundError e) {
            rememberMissing(wanted, e);
            return null;
        }
    }

    private void rememberMissing(CompressionModel model, NoClassDefFoundError why) {
        missing[model.id()] = true;
        log.log(
                LogSubsystem.KNET,
                Level.ERROR,
                "compress: The library of compress model %s is not on the class path (%s)",
                model.keyword(),
                String.valueOf(why.getMessage()));
    }

    private void refuse(String template, Object... arguments) {
        log.log(LogSubsystem.KNET, Level.ERROR, template, arguments);
        log.log(LogSubsystem.TOTEM, Level.ERROR, "knet_handle_compress failed: Invalid argument (22)");
    }

    public boolean isEnabled() {
        return encoder != null;
    }

    /** Returns the number of the configured model on the wire. */
    public int modelId() {
        return model.id();
    }

    /**
     * Compresses a message if that makes it smaller.
     *
     * @return the length of the result in {@link #compressed()}, or -1 if the message should be sent uncompressed
     */
    public int compress(byte[] message, int offset, int length) {
        if (encoder == null || length <= threshold) {
            return FAILED;
        }
        try {
            int result = encoder.compress(message, offset, length, compressed);
            return result < length ? result : FAILED;
        } catch (IOException e) {
            log.log(LogSubsystem.KNET, Level.WARNING, "compress: Compression failed (%d): %s", FAILED, e.toString());
            return FAILED;
        }
    }

    public byte[] compressed() {
        return compressed;
    }

    /**
     * Decompresses a received message. No model number or content makes it throw.
     *
     * @return the length of the result in {@link #decompressed()}, or -1 if an error was logged and the message must be
     *     dropped
     */
    public int decompress(int modelId, byte[] source, int offset, int length) {
        CompressionModel named = CompressionModel.ofId(modelId);
        if (named == null || named == CompressionModel.NONE) {
            log.log(
                    LogSubsystem.KNET,
                    Level.ERROR,
                    "compress: Received packet with unknown compress model %d",
                    modelId);
            return FAILED;
        }
        CompressionCodec decoder = decoders[modelId];
        if (decoder == null) {
            decoder = create(named, 1);
            if (decoder == null) {
                return FAILED;
            }
            decoders[modelId] = decoder;
        }
        try {
            return decoder.decompress(source, offset, length, decompressed);
        } catch (NoClassDefFoundError e) {
            decoders[modelId] = null;
            rememberMissing(named, e);
            return FAILED;
        } catch (IOException | RuntimeException e) {
            // The libraries throw arbitrary exceptions for malformed input, and none of them may escape.
            log.log(
                    LogSubsystem.KNET,
                    Level.ERROR,
                    "compress: Unable to decompress packet (%d): %s",
                    FAILED,
                    "Invalid argument");
            return FAILED;
        }
    }

    public byte[] decompressed() {
        return decompressed;
    }

    /**
     * Creates the codec for an algorithm.
     *
     * @param modelId 1..7
     */
    public static CompressionCodec codec(int modelId, int level) {
        CompressionModel model = CompressionModel.ofId(modelId);
        return switch (model) {
            case null -> throw new IllegalArgumentException("there is no compression model " + modelId);
            case NONE -> throw new IllegalArgumentException("no codec for " + model.keyword());
            case ZLIB -> new ZlibCodec(Math.max(level, Deflater.DEFAULT_COMPRESSION));
            case LZ4, LZ4HC -> BlockCompressionCodec.lz4();
            case LZO2 -> BlockCompressionCodec.lzo();
            case LZMA -> new XzCodec(level);
            case BZIP2 -> new Bzip2Codec(level);
            case ZSTD -> BlockCompressionCodec.zstd();
        };
    }
}
