package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.quorate.host.systemd.Confinement;

/** Stores the {@link UnitRecord}s in memory files, which outlive the manager as the units do. Only the manager writes them. */
public record UnitRecords(Path directory) {
    public static final UnitRecords LOCAL = new UnitRecords(Path.of("/run/quorate/ha"));

    /** Returns the record of a unit, if the manager has examined it. */
    public Optional<UnitRecord> find(String unit) throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(file(unit));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
        try {
            Confinement.Level level = Confinement.Level.valueOf(lines.get(2));
            // A record from before an upgrade may lack the last line.
            boolean mayEludeSearch = lines.size() > 5 ? Boolean.parseBoolean(lines.get(5)) : level.delegates();
            return Optional.of(new UnitRecord(
                    unit,
                    words(lines.get(0)),
                    words(lines.get(1)),
                    new Confinement(level, lines.get(3), mayEludeSearch),
                    Long.parseLong(lines.get(4))));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(file(unit) + " is damaged; delete it", e);
        }
    }

    public UnitRecord of(String unit) throws IOException {
        return find(unit).orElseGet(() -> UnitRecord.unexamined(unit));
    }

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" "));
    }

    void write(UnitRecord record) throws IOException {
        Path next = Files.createDirectories(directory.resolve("units")).resolve(".new");
        Files.write(
                next,
                List.of(
                        String.join(" ", record.parts()),
                        String.join(" ", record.daemons()),
                        record.confinement().level().name(),
                        record.confinement().reason(),
                        Long.toString(record.firstStartMicros()),
                        Boolean.toString(record.confinement().mayEludeSearch())));
        Files.move(next, file(record.unit()), StandardCopyOption.ATOMIC_MOVE);
    }

    void delete(String unit) throws IOException {
        Files.deleteIfExists(file(unit));
        setUnstopped(unit, false);
    }

    private Path file(String unit) {
        return directory.resolve("units").resolve(unit);
    }

    /** Returns the file that exists while work outside of the unit's cgroups may have outlived it. */
    Path unstoppedMarker(String unit) {
        return directory.resolve("unstopped").resolve(unit);
    }

    void setUnstopped(String unit, boolean isUnstopped) throws IOException {
        Path marker = unstoppedMarker(unit);
        if (isUnstopped) {
            Files.createDirectories(marker.resolveSibling(""));
            Files.write(marker, new byte[0]);
        } else {
            Files.deleteIfExists(marker);
        }
    }
}
