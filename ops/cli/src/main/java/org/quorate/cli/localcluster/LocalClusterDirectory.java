package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.tools.corosync.KeygenTool;

/**
 * The directory that holds all files of a local cluster: {@code authkey}, {@code playground.properties}, and for each
 * node a subdirectory with {@code corosync.conf}, {@code corosync.log}, {@code output}, {@code state/}, the pid file
 * and the control socket. Only its owner has access.
 */
public final class LocalClusterDirectory {
    public static final int MAX_NODES = 32;
    public static final int MAX_LINKS = 8;

    private static final String MARKER = "playground.properties";
    /** The name of the marker file until all other files have been written. */
    private static final String UNFINISHED = MARKER + ".new";

    /**
     * The maximum length of the directory's path. A Unix socket path has at most 107 bytes, and the longest one here
     * ends in nodeNN/control.sock.new.
     */
    private static final int MAX_DIRECTORY_BYTES = 80;

    private final Path directory;
    private final int links;
    private final int firstPort;
    private final List<LocalClusterDaemon> nodes;

    private LocalClusterDirectory(Path directory, List<LocalClusterDaemon> nodes, int links, int firstPort) {
        this.directory = directory;
        this.nodes = List.copyOf(nodes);
        this.links = links;
        this.firstPort = firstPort;
    }

    private static List<LocalClusterDaemon> nodes(Path directory, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> new LocalClusterDaemon(id, directory.resolve("node" + id)))
                .toList();
    }

    /**
     * Returns {@code $XDG_RUNTIME_DIR/quorate-up-UID}, or the same name in /tmp if the user has no runtime directory.
     */
    public static Path defaultDirectory() {
        String runtime = System.getenv("XDG_RUNTIME_DIR");
        boolean own =
                runtime != null && !runtime.isEmpty() && UnixOwnerIds.userOf(Path.of(runtime)) == UnixOwnerIds.user();
        return Path.of(own ? runtime : "/tmp").resolve("quorate-up-" + UnixOwnerIds.user());
    }

    /**
     * Creates the directory and its files without starting anything. An empty directory that the user owns is reused.
     * If a step fails, for example on a full disk, the directory is removed.
     */
    public static LocalClusterDirectory create(Path directory, int nodeCount, int links) throws IOException {
        Path absolute = directory.toAbsolutePath().normalize();
        if (absolute.toString().getBytes(StandardCharsets.UTF_8).length > MAX_DIRECTORY_BYTES) {
            throw new IOException(
                    "the path " + absolute + " is too long for the Unix sockets in it; choose one of at most "
                            + MAX_DIRECTORY_BYTES + " bytes");
        }
        boolean _ = removeUnfinished(absolute);
        List<LocalClusterDaemon> nodes = nodes(absolute, nodeCount);
        int firstPort = LinkPortAllocator.choose(nodes, links, new SecureRandom().nextInt(LinkPortAllocator.CHOICES));
        LocalClusterDirectory localClusterDirectory = new LocalClusterDirectory(absolute, nodes, links, firstPort);
        makeDirectory(absolute);
        try {
            localClusterDirectory.write();
        } catch (IOException | RuntimeException failed) {
            localClusterDirectory.deleteBecauseOf(failed);
            throw failed;
        }
        return localClusterDirectory;
    }

    private static void makeDirectory(Path directory) throws IOException {
        var onlyOwner = PosixFilePermissions.fromString("rwx------");
        if (isEmptyOfOurs(directory)) {
            Path _ = Files.setPosixFilePermissions(directory, onlyOwner);
            return;
        }
        Path parent = directory.getParent();
        if (parent != null) {
            Path _ = Files.createDirectories(parent);
        }
        Path _ = Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(onlyOwner));
    }

    private static boolean isOurs(Path directory) {
        return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                && UnixOwnerIds.userOf(directory) == UnixOwnerIds.user();
    }

    private static boolean isEmptyOfOurs(Path directory) throws IOException {
        if (!isOurs(directory)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    private void write() throws IOException {
        Path unfinished = directory.resolve(UNFINISHED);
        Path _ = Files.writeString(
                unfinished,
                "nodes=" + nodes.size() + "\nlinks=" + links + "\nport=" + firstPort + "\nmaker="
                        + ProcessHandle.current().pid() + "\n",
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE);
        byte[] key = new byte[KeygenTool.DEFAULT_BYTES];
        new SecureRandom().nextBytes(key);
        KeygenTool.write(directory.resolve("authkey"), key);
        LocalClusterConfigTemplate configuration =
                new LocalClusterConfigTemplate(nodes, links, firstPort, directory.resolve("authkey"));
        for (LocalClusterDaemon node : nodes) {
            Path _ = Files.createDirectories(node.state());
            Path _ = Files.writeString(node.configuration(), configuration.of(node));
        }
        Path _ = Files.move(unfinished, directory.resolve(MARKER), StandardCopyOption.ATOMIC_MOVE);
    }

    private void deleteBecauseOf(Exception failure) {
        try {
            delete();
        } catch (IOException stays) {
            failure.addSuppressed(stays);
        }
    }

    /**
     * Removes a directory whose creation was interrupted because the process was killed.
     *
     * @return whether there was such a directory
     * @throws IOException if the creating process is still running
     */
    public static boolean removeUnfinished(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath().normalize();
        Path unfinished = absolute.resolve(UNFINISHED);
        // In /tmp, the directory may belong to another user, who could redirect the removal with symbolic links.
        if (!isOurs(absolute) || !Files.exists(unfinished) || Files.exists(absolute.resolve(MARKER))) {
            return false;
        }
        String maker = load(unfinished).getProperty("maker", "");
        if (maker.matches("[0-9]{1,9}")
                && LocalClusterDaemon.names(Long.parseLong(maker), Path.of("org.quorate.launcher"))) {
            throw new IOException("process " + maker + " is currently creating a cluster in " + absolute);
        }
        new LocalClusterDirectory(absolute, List.of(), 0, 0).delete();
        return true;
    }

    /** Opens the local cluster in a directory, or returns {@code null} if there is none. */
    public static @Nullable LocalClusterDirectory open(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath().normalize();
        if (!Files.isDirectory(absolute, LinkOption.NOFOLLOW_LINKS)) {
            return null;
        }
        if (!Files.isExecutable(absolute)) {
            throw new IOException(absolute + " belongs to another user");
        }
        Path marker = absolute.resolve(MARKER);
        if (!Files.exists(marker)) {
            return null;
        }
        if (UnixOwnerIds.userOf(absolute) != UnixOwnerIds.user()) {
            throw new IOException(absolute + " belongs to another user");
        }
        try {
            Properties properties = load(marker);
            return new LocalClusterDirectory(
                    absolute,
                    nodes(absolute, bounded(properties.getProperty("nodes"), MAX_NODES)),
                    bounded(properties.getProperty("links"), MAX_LINKS),
                    bounded(properties.getProperty("port", "5405"), 65_535));
        } catch (IllegalArgumentException damaged) {
            throw new IOException(
                    marker + " is damaged: " + damaged.getMessage() + ". If none of its nodes is running, remove "
                            + absolute,
                    damaged);
        }
    }

    private static Properties load(Path file) throws IOException {
        Properties properties = new Properties();
        try (var text = Files.newBufferedReader(file)) {
            properties.load(text);
        }
        return properties;
    }

    private static int bounded(@Nullable String text, int max) {
        int value = text == null ? 0 : Integer.parseInt(text);
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(text + " is not between 1 and " + max);
        }
        return value;
    }

    /** Returns whether this process runs as root. */
    public static boolean isRoot() {
        return UnixOwnerIds.user() == 0;
    }

    public Path directory() {
        return directory;
    }

    public int links() {
        return links;
    }

    public List<LocalClusterDaemon> nodes() {
        return nodes;
    }

    /** Returns a link address and port that another program is using, or {@code null}. No node may be running. */
    public @Nullable String takenAddress() throws IOException {
        return LinkPortAllocator.taken(nodes, links, firstPort);
    }

    /** Returns the node with this id, or {@code null}. */
    public @Nullable LocalClusterDaemon node(int id) {
        return id >= 1 && id <= nodes.size() ? nodes.get(id - 1) : null;
    }

    /** Returns the nodes whose daemon is running. */
    public List<LocalClusterDaemon> running() {
        return nodes.stream().filter(node -> node.process().isPresent()).toList();
    }

    /** Removes the directory. Its daemons must have exited. */
    public void delete() throws IOException {
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path left, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(left);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
