package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out which release of Proxmox VE is installed. It reads dpkg's database itself, because the sandbox of pmxcfs runs no programs. */
public final class ProxmoxVersion {
    private static final Path DPKG_STATUS = Path.of("/var/lib/dpkg/status");

    private record Reading(FileTime changed, String version) {}

    private static volatile @Nullable Reading last;

    private ProxmoxVersion() {}

    /** Returns the version of the package pve-cluster, such as {@code 9.1.6}, or an empty string if it is not installed. */
    public static String ofPveCluster() throws IOException {
        try {
            FileTime changed = Files.getLastModifiedTime(DPKG_STATUS);
            Reading reading = last;
            if (reading == null || !reading.changed.equals(changed)) {
                reading = new Reading(changed, read(DPKG_STATUS));
                last = reading;
            }
            return reading.version;
        } catch (NoSuchFileException noDpkg) {
            return "";
        }
    }

    static String read(Path status) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(status, ISO_8859_1)) {
            List<String> fields = lines.lines()
                    .dropWhile(line -> !line.equals("Package: pve-cluster"))
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (fields.stream().anyMatch(line -> line.matches("Status: .* (not-installed|config-files)"))) {
                return "";
            }
            return fields.stream()
                    .filter(line -> line.startsWith("Version: "))
                    .map(line -> line.substring("Version: ".length()))
                    .findFirst()
                    .orElse("");
        } catch (UncheckedIOException e) {
            throw new IOException("cannot read " + status, e);
        }
    }
}
