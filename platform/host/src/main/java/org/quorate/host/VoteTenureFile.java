package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.quorate.base.VoteTenure;

/**
 * The file beside the QDevice's socket that has its {@link VoteTenure}, as two decimal numbers. The cmap cannot serve for that, because
 * corosync accepts no key while a new ring waits for the QDevice.
 */
public final class VoteTenureFile {
    /** The file of a QDevice whose socket is in the usual place. */
    public static final VoteTenureFile USUAL = new VoteTenureFile(StandardPaths.QDEVICE_SOCKET);

    private final Path file;

    public VoteTenureFile(Path socket) {
        file = Path.of(socket + ".tenure");
    }

    /** Replaces the tenure. If that fails, it removes the former one, which no longer holds. */
    public void write(VoteTenure tenure) throws IOException {
        try {
            Path next =
                    Files.writeString(Path.of(file + ".new"), tenure.id() + " " + tenure.uncontestedMillis() + "\n");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Returns {@link VoteTenure#NONE}, which promises nothing, if the file is missing, unreadable or malformed. */
    public VoteTenure read() {
        try {
            String[] numbers = Files.readString(file).strip().split(" ", -1);
            return numbers.length < 2
                    ? VoteTenure.NONE
                    : new VoteTenure(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
        } catch (IOException | NumberFormatException unknown) {
            return VoteTenure.NONE;
        }
    }
}
