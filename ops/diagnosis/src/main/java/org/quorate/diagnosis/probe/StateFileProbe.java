package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.IdentityFacts.FileFault;
import org.quorate.diagnosis.fact.IdentityFacts.Kind;

/** Checks the owners and modes of the files that the cluster's services keep outside /etc/pve, and the stored ring id. */
final class StateFileProbe {
    private static final int OTHERS_READ = 04;
    private static final int OTHERS_SEARCH = 01;
    private static final int OTHERS_WRITE = 02;
    private static final int PERMISSIONS = 07777;

    /** A thousand new rings a second would need a hundred million years to get here. */
    private static final long MAX_RING_SEQUENCE = 1L << 62;

    private StateFileProbe() {}

    static List<FileFault> read(NodePaths paths, CorosyncSettings written, long nodeId) throws IOException {
        Path state = paths.stateDirectory(written);
        List<FileFault> faults = new ArrayList<>();
        for (Path path : List.of(parent(paths.conf()), paths.conf(), state, paths.filesDirectory())) {
            // Another place, such as /tmp or a home directory, does not belong to the cluster alone.
            if (path.startsWith("/etc/corosync")
                    || path.startsWith("/var/lib/corosync")
                    || path.startsWith(paths.filesDirectory())) {
                faults.addAll(examine(path, false, 0));
            }
        }
        faults.addAll(examine(paths.database(), true, 0));
        if (written.isEncrypted() && !written.text("totem.keyfile").isEmpty()) {
            faults.addAll(examine(Path.of(written.text("totem.keyfile")), true, 0));
        }
        Path ringId = state.resolve("ringid_" + nodeId);
        faults.addAll(examine(ringId, false, 0));
        faults.addAll(ringId(ringId));
        return faults;
    }

    static List<FileFault> examine(Path path, boolean isSecret, int rightOwner) throws IOException {
        Map<String, Object> status;
        try {
            status = Files.readAttributes(path, "unix:mode,uid");
        } catch (NoSuchFileException none) {
            return List.of();
        }
        int mode = (int) Objects.requireNonNull(status.get("mode")) & PERMISSIONS;
        int owner = (int) Objects.requireNonNull(status.get("uid"));
        String name = path.toString();
        String hasMode = name + " has the mode " + Integer.toOctalString(mode);
        List<FileFault> faults = new ArrayList<>();
        if ((mode & OTHERS_WRITE) != 0) {
            faults.add(new FileFault(Kind.WRITABLE_BY_OTHERS, name, hasMode));
        }
        if (isSecret
                && (mode & OTHERS_READ) != 0
                && ((int) Files.getAttribute(parent(path), "unix:mode") & OTHERS_SEARCH) != 0) {
            faults.add(new FileFault(Kind.READABLE_BY_OTHERS, name, hasMode));
        }
        if (owner != rightOwner) {
            faults.add(new FileFault(
                    Kind.FOREIGN_OWNER, name, name + " belongs to the user " + Integer.toUnsignedString(owner)));
        }
        if (rightOwner == 0
                && !Files.isWritable(path)
                && Files.exists(path)
                && !ProcAndSysFiles.mountOf(path.toRealPath()).readOnly()) {
            faults.add(new FileFault(Kind.IMMUTABLE, name, "root cannot write " + name + ", as after 'chattr +i'"));
        }
        return faults;
    }

    /** A file of the wrong size is harmless, because corosync replaces it. */
    static List<FileFault> ringId(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            return List.of(new FileFault(Kind.DAMAGED_RING_ID, file.toString(), file + " is a directory"));
        }
        byte[] content = Files.isRegularFile(file) && file.toFile().length() == Long.BYTES
                ? Files.readAllBytes(file)
                : new byte[0];
        long sequence = content.length == Long.BYTES
                ? ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getLong()
                : 0;
        return Long.compareUnsigned(sequence, MAX_RING_SEQUENCE) > 0
                ? List.of(new FileFault(
                        Kind.DAMAGED_RING_ID,
                        file.toString(),
                        file + " holds the impossible number 0x" + Long.toHexString(sequence)))
                : List.of();
    }

    private static Path parent(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }
}
