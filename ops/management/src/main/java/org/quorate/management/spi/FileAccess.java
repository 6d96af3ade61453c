package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.posix.file.DurableFile;

/** Directories with all that is in them. Links are never followed. */
public final class FileTrees {
    private FileTrees() {}

    /** Each directory before what is in it; nothing if there is no such path. */
    public static List<Path> walk(Path top) throws IOException {
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted().toList();
        }
    }

    public static List<Path> files(Path top) throws IOException {
        return walk(top).stream()
                .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    public static void delete(Path top) throws IOException {
        for (Path path : walk(top).reversed()) {
            Files.deleteIfExists(path);
        }
    }

    /** Nothing if there is no such file. */
    public static byte[] bytes(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException none) {
            return new byte[0];
        }
    }

    /** As {@link #bytes}; {@link SurrogateEscape} gives back what is not UTF-8. */
    public static String text(Path file) throws IOException {
        return SurrogateEscape.decode(bytes(file));
    }

    /** Of a file on a disk, at once and durably; one that is there keeps its mode. */
    public static void replace(Path file, String text, String mode) throws IOException {
        DurableFile.replace(file, text.getBytes(SurrogateEscape.CHARSET), mode);
    }
}
