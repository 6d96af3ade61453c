package org.quorate.host.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;

/** Reads the configuration files and scripts that a unit refers to, below the root directory of a machine. */
record SmallFiles(Path root) {
    private static final int MAX_BYTES = 1 << 20;

    /** Returns the first MiB of a file, or an empty string if there is no such regular file. */
    String text(String path) throws IOException {
        return head(path, MAX_BYTES);
    }

    /** Returns the text of a script, or an empty string if the file is none or is where a read can hang. */
    String script(String path) throws IOException {
        boolean canHang = Mount.containing(path, Mount.seenBy(root.resolve("proc/self")))
                .map(Mount::type)
                .filter(type ->
                        NodeStorage.isSharedType(type) || type.matches("fuse.*|autofs|proc|sysfs|tracefs|debugfs"))
                .isPresent();
        return !canHang && (path.endsWith(".sh") || head(path, 2).equals("#!")) ? text(path) : "";
    }

    private String head(String path, int bytes) throws IOException {
        if (!exists(path)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(Path.of(root.toString(), path))) {
            return new String(in.readNBytes(bytes), UTF_8);
        } catch (IOException e) {
            // The files of a process or a cgroup end with it.
            if (exists(path)) {
                throw e;
            }
            return "";
        }
    }

    boolean exists(String path) {
        // In the C locale, the JVM cannot name a file with other characters.
        return path.matches("[ -~]+") && Files.isRegularFile(Path.of(root.toString(), path));
    }

    /** Returns the paths of a directory's entries. The directory need not exist. */
    List<String> list(String directory) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of(root.toString(), directory))) {
            return entries.map(entry -> directory + '/' + entry.getFileName()).toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}
