package org.quorate.ha.daemons.containment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.KernelFiles;

/**
 * Looks for files that a running rclone has yet to upload. It begins an upload only seconds after the file was closed, and retries
 * forever, so the open files of a service do not show what it has left there.
 */
record RcloneCaches(Path proc) {
    private static final Pattern DIRTY = Pattern.compile("\"Dirty\":\\s*true");

    /**
     * Reads the metadata in the caches.
     *
     * @throws IOException if a file waits for its upload
     */
    void requireUploaded() throws IOException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path process : processes) {
                if (KernelFiles.attribute(process.resolve("comm")).matches("rclone.*|mount\\.rclone")) {
                    requireUploaded(cacheOf(process).resolve("vfsMeta"));
                }
            }
        }
    }

    private static void requireUploaded(Path metadata) throws IOException {
        try (Stream<Path> files = Files.isDirectory(metadata) ? Files.walk(metadata) : Stream.empty()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (DIRTY.matcher(KernelFiles.attribute(file)).find()) {
                    throw new IOException("rclone has not uploaded " + metadata.relativize(file) + " yet");
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException("cannot read rclone's cache " + metadata, e);
        }
    }

    /** As a mount helper, rclone has its options in one argument, and may have no HOME. */
    private static Path cacheOf(Path process) throws IOException {
        String arguments = new String(Files.readAllBytes(process.resolve("cmdline")), UTF_8);
        String environment = '\0' + new String(Files.readAllBytes(process.resolve("environ")), UTF_8);
        String directory = find("\0--cache-dir[=\0]([^\0]+)", arguments)
                .or(() -> find("[\0,]cache[-_]dir=([^\0,]+)", arguments))
                .or(() -> find("\0RCLONE_CACHE_DIR=([^\0]+)", environment))
                .or(() -> find("\0XDG_CACHE_HOME=([^\0]+)", environment).map(caches -> caches + "/rclone"))
                .or(() -> find("\0HOME=([^\0]+)", environment).map(home -> home + "/.cache/rclone"))
                .orElse("/tmp/rclone");
        return process.resolve((directory.startsWith("/") ? "root" : "cwd/") + directory);
    }

    private static Optional<String> find(String expression, String text) {
        return Pattern.compile(expression)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }
}
