package org.quorate.knet.compress;

import org.jspecify.annotations.Nullable;

/** The compression models, with their numbers on the wire and their keywords in corosync.conf (spec 10 §7.1). */
public enum CompressionModel {
    NONE(0, "none"),
    /** In zlib, level 0 stores data without compressing it, so the library's default level is used instead. */
    ZLIB(1, "zlib", -1, 9, -1),
    LZ4(2, "lz4"),
    LZ4HC(3, "lz4hc"),
    LZO2(4, "lzo2"),
    LZMA(5, "lzma", 0, 9, 0),
    /**
     * bzip2 has no level 0, so kronosnet compresses nothing unless a level is configured. The levels are block sizes,
     * and level 1 is enough for any message.
     */
    BZIP2(6, "bzip2", 1, 9, 1),
    ZSTD(7, "zstd");

    private final int id;
    private final String keyword;
    private final int lowestLevel;
    private final int highestLevel;
    private final int levelForNone;

    /** Creates a model that has only one level in Quorate, so that any configured level is accepted and ignored. */
    CompressionModel(int id, String keyword) {
        this(id, keyword, Integer.MIN_VALUE, Integer.MAX_VALUE, 0);
    }

    CompressionModel(int id, String keyword, int lowestLevel, int highestLevel, int levelForNone) {
        this.id = id;
        this.keyword = keyword;
        this.lowestLevel = lowestLevel;
        this.highestLevel = highestLevel;
        this.levelForNone = levelForNone;
    }

    public int id() {
        return id;
    }

    public String keyword() {
        return keyword;
    }

    /** Returns the level to use for a configured one. 0 means that no level is configured. */
    int effectiveLevel(int configured) {
        return configured == 0 ? levelForNone : configured;
    }

    boolean hasLevels() {
        return lowestLevel != Integer.MIN_VALUE;
    }

    boolean acceptsLevel(int level) {
        return level >= lowestLevel && level <= highestLevel;
    }

    static @Nullable CompressionModel ofKeyword(String keyword) {
        for (CompressionModel model : values()) {
            if (model.keyword.equals(keyword)) {
                return model;
            }
        }
        return null;
    }

    static @Nullable CompressionModel ofId(int id) {
        return id >= 0 && id < values().length ? values()[id] : null;
    }
}
