package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Small files below /proc and /sys, which come and go. */
final class KernelFiles {
    private KernelFiles() {}

    /** Stripped; empty if the kernel has none or does not tell, as with the carrier of an interface that is off. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8).strip();
        } catch (IOException none) {
            return "";
        }
    }

    /** Of a line such as {@code VmRSS: 12 kB}; 0 if there is none. */
    static long number(String text, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ":\\s+(\\d+)").matcher(text);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    /** Sorted; none if it is no directory. */
    static List<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : Stream.of(names).sorted().toList();
    }

    /** Where a link leads; empty if that is not told. */
    static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException hidden) {
            return "";
        }
    }

    static long uptimeMs() {
        return Math.round(
                1000 * Double.parseDouble(text(Path.of("/proc/uptime")).split(" ")[0]));
    }

    /** A mount of this process. */
    record Mounted(String point, String type, boolean readOnly) {}

    /** The one that a path without links in it lies on; the path is not touched. */
    static Mounted mountOf(Path path) {
        Mounted found = new Mounted("/", "", false);
        for (String line : text(Path.of("/proc/self/mounts")).lines().toList()) {
            String[] words = line.split(" ");
            String point = words[1].replace("\\040", " ");
            if ((path + "/").startsWith(point.equals("/") ? point : point + '/')
                    && point.length() >= found.point.length()) {
                List<String> options = List.of(words[3].split(","));
                found = new Mounted(point, words[2], options.contains("ro") || options.contains("emergency_ro"));
            }
        }
        return found;
    }
}
