package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds out which release of Proxmox VE is installed. It reads dpkg's database itself, because the sandbox of pmxcfs runs no programs. */
public final class ProxmoxVersion {
    public static final String PVE_CLUSTER = "pve-cluster";

    private static final Path DPKG_STATUS = Path.of("/var/lib/dpkg/status");

    private record Reading(FileTime changed, Map<String, String> versions) {}

    private static volatile @Nullable Reading last;

    private ProxmoxVersion() {}

    /** Returns the version of the package pve-cluster, or an empty string if it is not installed. */
    public static String ofPveCluster() throws IOException {
        return ofFollowedPackages().getOrDefault(PVE_CLUSTER, "");
    }

    /** Returns the version of each {@link FollowedPackage} that is installed, by its name. */
    public static Map<String, String> ofFollowedPackages() throws IOException {
        try {
            FileTime changed = Files.getLastModifiedTime(DPKG_STATUS);
            Reading reading = last;
            if (reading == null || !reading.changed.equals(changed)) {
                reading = new Reading(changed, read(DPKG_STATUS));
                last = reading;
            }
            return reading.versions;
        } catch (NoSuchFileException noDpkg) {
            return Map.of();
        }
    }

    /** dpkg writes the name and the status of a package before its version. */
    static Map<String, String> read(Path status) throws IOException {
        Map<String, String> versions = new TreeMap<>();
        try (BufferedReader lines = Files.newBufferedReader(status, ISO_8859_1)) {
            String name = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("Package: ")) {
                    name = line.substring("Package: ".length());
                } else if (line.startsWith("Status: ") && line.matches(".* (not-installed|config-files)")) {
                    name = "";
                } else if (line.startsWith("Version: ")
                        && FollowedPackage.ALL.stream()
                                .map(FollowedPackage::name)
                                .anyMatch(name::equals)) {
                    versions.put(name, line.substring("Version: ".length()));
                }
            }
        }
        return Collections.unmodifiableMap(versions);
    }
}
