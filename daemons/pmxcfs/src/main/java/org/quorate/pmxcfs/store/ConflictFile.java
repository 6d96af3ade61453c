package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.posix.file.DurableFile;

/**
 * A tree that lost a merge and was saved next to {@code config.db}, for example as
 * {@code config.db.conflict-1-20261226T073100Z-common-15}.
 *
 * @param path the path of the saved database
 * @param number a sequence number starting at 1; it orders the files because the clock may jump
 * @param time when the tree was saved, in whole seconds
 * @param commonVersion the last tree version that both sides had, unsigned
 */
public record ConflictFile(Path path, int number, Instant time, long commonVersion) {
    static final String INFIX = ".conflict-";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern SUFFIX = Pattern.compile("(\\d{1,9})-(\\d{8}T\\d{6}Z)-common-(\\d{1,20})");

    static ConflictFile of(Path database, int number, Instant time, long commonVersion) {
        String suffix = number + "-" + TIME.format(time) + "-common-" + Long.toUnsignedString(commonVersion);
        return new ConflictFile(Path.of(database + INFIX + suffix), number, time, commonVersion);
    }

    /**
     * Lists the trees that are kept next to a database, oldest first.
     *
     * @throws IOException if the database's directory cannot be read
     */
    public static List<ConflictFile> list(Path database) throws IOException {
        String prefix = database.getFileName() + INFIX;
        List<ConflictFile> found = new ArrayList<>();
        for (Path file : siblings(database, prefix)) {
            parse(file, file.getFileName().toString().substring(prefix.length()))
                    .ifPresent(found::add);
        }
        found.sort(Comparator.comparingInt(ConflictFile::number).thenComparing(ConflictFile::time));
        return List.copyOf(found);
    }

    /** Lists the files in the database's directory whose names start with the prefix. */
    static List<Path> siblings(Path database, String prefix) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                directoryOf(database), file -> file.getFileName().toString().startsWith(prefix))) {
            files.forEach(found::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException(e.getMessage(), e);
        }
        return found;
    }

    private static Optional<ConflictFile> parse(Path file, String suffix) {
        Matcher parts = SUFFIX.matcher(suffix);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ConflictFile(
                    file,
                    Integer.parseInt(parts.group(1)),
                    TIME.parse(parts.group(2), Instant::from),
                    Long.parseUnsignedLong(parts.group(3))));
        } catch (DateTimeParseException | NumberFormatException e) {
            // This class never creates such a name, so the file belongs to another program.
            return Optional.empty();
        }
    }

    /**
     * Deletes the file durably.
     *
     * @throws IOException if it cannot be deleted
     */
    public void delete() throws IOException {
        DatabaseCopyWriter.delete(path);
        DurableFile.syncDirectory(directoryOf(path));
    }

    private static Path directoryOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }
}
