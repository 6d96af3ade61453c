package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Instant;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.quorate.management.spi.FileAccess;

/**
 * A file, link or directory of a simulated machine. It is immutable, so copies of a disk share it.
 *
 * @param content one character for each byte, or the target of a link
 * @param owner the machine that has created a directory in {@code /etc/pve}
 * @param tree the content of {@code config.db}; null for every other file
 */
record FakeFileEntry(
        FileAccess.Type type,
        String content,
        Instant mtime,
        String owner,
        @Nullable Tree tree) {
    /** The content of {@code /etc/pve} by absolute path. When two trees meet, the one with the higher version wins. */
    record Tree(long version, NavigableMap<String, FakeFileEntry> entries) {}

    static FakeFileEntry file(String content, Instant mtime) {
        return new FakeFileEntry(FileAccess.Type.FILE, content, mtime, "", null);
    }

    static FakeFileEntry directory(String owner, Instant mtime) {
        return new FakeFileEntry(FileAccess.Type.DIRECTORY, "", mtime, owner, null);
    }

    static FakeFileEntry link(String target, Instant mtime) {
        return new FakeFileEntry(FileAccess.Type.LINK, target, mtime, "", null);
    }

    byte[] bytes() {
        return content.getBytes(ISO_8859_1);
    }
}
