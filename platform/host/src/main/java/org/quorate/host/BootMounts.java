package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.wire.SurrogateEscape;

/** Finds the mount points that every boot mounts. A file system that moves with a service cannot be among them. */
final class BootMounts {
    private static final List<String> UNIT_DIRECTORIES =
            List.of("etc/systemd/system", "run/systemd/system", "run/systemd/generator.late", "usr/lib/systemd/system");

    /** Any other target may be one that only a service starts. */
    private static final List<String> BOOT_TARGETS =
            List.of("local-fs", "remote-fs", "sysinit", "basic", "multi-user", "graphical", "default");

    /** A bind mount says nothing about who mounts its disk. */
    private static final Set<String> EXCLUDING_OPTIONS = Set.of("noauto", "bind", "rbind");

    private static final String MOUNT_SUFFIX = ".mount";
    private static final Pattern UNIT_ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    private BootMounts() {}

    /** Returns the root directory and the points in /etc/fstab at which every boot mounts a disk. */
    static Set<String> inFstab(Path root) throws IOException {
        Set<String> points = new HashSet<>(List.of("/"));
        Path table = root.resolve("etc/fstab");
        String text = Files.exists(table) ? SurrogateEscape.decode(Files.readAllBytes(table)) : "";
        for (String line : text.lines().toList()) {
            String[] fields = line.strip().split("\\s+", -1);
            boolean isExcluded =
                    fields.length > 3 && Stream.of(fields[3].split(",", -1)).anyMatch(EXCLUDING_OPTIONS::contains);
            if (fields.length > 2 && !fields[0].startsWith("#") && !isExcluded) {
                points.add(Mount.unescape(fields[1]).replaceFirst("(.)/$", "$1"));
            }
        }
        return points;
    }

    /** Returns the points of the enabled mount units that are not HA resources. It reads files, because systemd may be busy. */
    static Set<String> ofUnits(Path root) throws IOException {
        Set<String> points = new HashSet<>();
        for (String directory : UNIT_DIRECTORIES) {
            for (String target : BOOT_TARGETS) {
                for (String dependency : List.of(".target.wants", ".target.requires")) {
                    KernelFiles.list(root.resolve(directory).resolve(target + dependency)).stream()
                            .map(link -> String.valueOf(link.getFileName()))
                            .filter(unit -> unit.endsWith(MOUNT_SUFFIX) && !isResource(root, unit))
                            .forEach(unit -> points.add(pointOf(unit)));
                }
            }
        }
        return points;
    }

    private static boolean isResource(Path root, String unit) {
        return Files.exists(BlockedUnits.dropIn(BlockedUnits.unitDirectory(root), unit));
    }

    /** systemd requires a mount unit to be named after its mount point. */
    private static String pointOf(String unit) {
        String escaped =
                "/" + unit.substring(0, unit.length() - MOUNT_SUFFIX.length()).replace('-', '/');
        String bytes = UNIT_ESCAPE
                .matcher(escaped)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
        return SurrogateEscape.decode(bytes.getBytes(ISO_8859_1));
    }
}
