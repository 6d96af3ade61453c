package org.quorate.ipc.libqb;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Determines whether libqb on this machine uses socket files instead of abstract names (spec 40 §2.1). */
public final class LibqbSocketDirectory {
    private static final Path FORCED = Path.of("/etc/libqb/force-filesystem-sockets");

    /** The directory in which the distribution's libqb looks for socket files. */
    private static final String DIRECTORY = "/tmp";

    private LibqbSocketDirectory() {}

    /** Returns the directory of the socket files, or {@code null} if abstract names are used. */
    public static @Nullable String directory() {
        return Files.exists(FORCED) ? DIRECTORY : null;
    }
}
