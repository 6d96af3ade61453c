package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.Mount;

/** Reads small files below /proc and /sys, which can disappear at any time. */
final class ProcAndSysFiles {
    private ProcAndSysFiles() {}

    /**
     * Returns the stripped content, or an empty string if the file is missing or unreadable, as the carrier file of an
     * interface that is down is.
     */
    static String text(Path file) {
        // Files.readAllBytes would read a single byte first, after which a number below /proc/sys is at its end.
        try (InputStream content = Files.newInputStream(file)) {
            return new String(content.readNBytes(Integer.MAX_VALUE), UTF_8).strip();
        } catch (IOException none) {
            return "";
        }
    }

    /** Returns the number in a line such as {@code VmRSS: 12 kB}, or 0 if there is no such line. */
    static long number(String text, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ":\\s+(\\d+)").matcher(text);
        return line.find() ? Long.parseLong(line.group(1)) : 0;
    }

    /** Returns the sorted names in a directory, or an empty list if it is not a directory. */
    static List<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : Stream.of(names).sorted().toList();
    }

    /** Returns the target of a symbolic link, or an empty string if it cannot be read. */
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

    /** A mount in the mount namespace of this process. */
    record Mounted(String point, String type, boolean readOnly) {}

    /** Returns the mount that contains a path, without accessing the path. The path must not contain symbolic links. */
    static Mounted mountOf(Path path) {
        Mounted unknown = new Mounted("/", "", false);
        try {
            return Mount.containing(path.toString(), Mount.seenBy(Path.of("/proc/self")))
                    .map(mount -> new Mounted(mount.point(), mount.type(), mount.isReadOnly()))
                    .orElse(unknown);
        } catch (IOException unreadable) {
            // Like the other files of this class, an unreadable one must not cost the doctor the rest of its facts.
            return unknown;
        }
    }
}
