package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the UUID that the kernel generates for each boot. */
public final class BootId {
    private static final Path PROC = Path.of("/proc");
    private static final String BELOW_PROC = "sys/kernel/random/boot_id";

    /** The file that has the id, followed by a newline. */
    public static final Path FILE = PROC.resolve(BELOW_PROC);

    private BootId() {}

    /**
     * Returns the id of this boot.
     *
     * @throws IOException if the file cannot be read, or is empty because a sandbox has masked it
     */
    public static String read() throws IOException {
        return read(PROC);
    }

    /** Works like {@link #read()}, with another directory in place of /proc. */
    public static String read(Path proc) throws IOException {
        Path file = proc.resolve(BELOW_PROC);
        String id = Files.readString(file).strip();
        if (id.isEmpty()) {
            throw new IOException(file + " is empty");
        }
        return id;
    }
}
