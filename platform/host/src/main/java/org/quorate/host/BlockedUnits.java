package org.quorate.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the drop-ins with which the HA manager keeps systemd from starting a managed unit. */
public final class BlockedUnits {
    /** The directory of the operator's units, which has the drop-ins. */
    public static final Path UNIT_DIRECTORY = Path.of("/etc/systemd/system");

    /** The name sorts last, so that no other drop-in resets the assertion. */
    private static final String DROP_IN = "zz-quorate-ha.conf";

    private static final String SUFFIX = ".d";

    private BlockedUnits() {}

    /** Returns {@link #UNIT_DIRECTORY} below the root directory of a machine. */
    public static Path unitDirectory(Path root) {
        return Path.of(root.toString(), UNIT_DIRECTORY.toString());
    }

    /** Returns the path of the drop-in for a unit whose name {@link ManageableUnit} accepts, or for a part of it. */
    public static Path dropIn(Path unitDirectory, String unit) {
        return unitDirectory.resolve(unit + SUFFIX).resolve(DROP_IN);
    }

    /** Returns whether a file is such a drop-in. */
    public static boolean isDropIn(String path) {
        return path.endsWith('/' + DROP_IN);
    }

    /** The other types can be parts of a managed service. */
    private static boolean isBlockable(String unit) {
        return ManageableUnit.problem(unit).isEmpty() || unit.matches(".+\\.(mount|target|timer|path)");
    }

    /** Returns the names of the units that have the drop-in. The directory need not exist. */
    public static SortedSet<String> list(Path unitDirectory) throws IOException {
        try (Stream<Path> entries = Files.list(unitDirectory)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(unit -> isBlockable(unit) && Files.exists(dropIn(unitDirectory, unit)))
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (NoSuchFileException none) {
            return new TreeSet<>();
        } catch (UncheckedIOException e) {
            throw new IOException("cannot list " + unitDirectory, e);
        }
    }
}
