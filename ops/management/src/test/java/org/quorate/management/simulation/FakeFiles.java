package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.management.spi.FileAccess;

/**
 * The files of a simulated machine: its disk, and below {@code /etc/pve} the files of its pmxcfs while that is mounted.
 */
final class FakeFiles implements FileAccess {
    private static final String MOUNT = "/etc/pve/";
    private static final String LOCAL = "/etc/pve/local";
    private static final String LOCKS = "/etc/pve/priv/lock/";
    private static final Duration LOCK_LIFE = Duration.ofMinutes(2);

    private final FakeNode node;
    private final Object process;

    /** @param process owns the locks that are taken through this object */
    FakeFiles(FakeNode node, Object process) {
        this.node = node;
        this.process = process;
    }

    private boolean isInTree(String path) {
        return node.pmxcfs.isMounted() && path.startsWith(MOUNT);
    }

    private NavigableMap<String, FakeFileEntry> entriesOf(String path) {
        return isInTree(path) ? node.pmxcfs.tree().entries() : node.disk;
    }

    private @Nullable FakeFileEntry find(String path) {
        if (path.equals(MOUNT + ".members") && isInTree(path)) {
            return FakeFileEntry.file(node.pmxcfs.members(), now());
        }
        return path.equals(LOCAL) && isInTree(path)
                ? FakeFileEntry.link(MOUNT + "nodes/" + node.hostName, now())
                : entriesOf(path).get(path);
    }

    private String follow(Path path) {
        FakeFileEntry entry = find(path.toString());
        return entry != null && entry.type() == Type.LINK ? entry.content() : path.toString();
    }

    private FakeFileEntry require(String path) throws NoSuchFileException {
        FakeFileEntry entry = find(path);
        if (entry == null) {
            throw new NoSuchFileException(path);
        }
        return entry;
    }

    private SortedMap<String, FakeFileEntry> below(String directory) {
        return entriesOf(directory + '/').subMap(directory + '/', directory + '0');
    }

    private void change(String path, Consumer<Map<String, FakeFileEntry>> change) throws IOException {
        if (!isInTree(path)) {
            change.accept(node.disk);
            node.cluster.onDiskChange(path);
        } else if (!node.pmxcfs.awaited.isEmpty() || node.pmxcfs.awaitsWitness) {
            throw new FileSystemException(path, null, "Device or resource busy");
        } else if (node.pmxcfs.isWritable()) {
            node.pmxcfs.change(change);
        } else {
            throw new AccessDeniedException(path);
        }
    }

    private void requireParent(String path) throws NoSuchFileException {
        int slash = path.lastIndexOf('/');
        if (slash > 0 && find(path.substring(0, slash)) == null) {
            throw new NoSuchFileException(path);
        }
    }

    private void put(String path, FakeFileEntry entry) throws IOException {
        requireParent(path);
        change(path, entries -> entries.put(path, entry));
    }

    private void create(Path path, FakeFileEntry entry) throws IOException {
        if (find(path.toString()) != null) {
            throw new FileAlreadyExistsException(path.toString());
        }
        put(path.toString(), entry);
    }

    private Instant now() {
        return node.cluster.now();
    }

    @Override
    public Optional<Status> status(Path path, boolean followsLinks) {
        String name = followsLinks ? follow(path) : path.toString();
        return Optional.ofNullable(find(name))
                .map(entry -> new Status(
                        entry.type(),
                        entry.content().length(),
                        FileTime.from(entry.mtime()),
                        !isInTree(name) || node.pmxcfs.isWritable()));
    }

    @Override
    public byte[] read(Path file) throws IOException {
        return require(follow(file)).bytes();
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        int start = directory.toString().length() + 1;
        FakeFileEntry _ = require(directory.toString());
        return below(directory.toString()).keySet().stream()
                .filter(path -> path.indexOf('/', start) < 0)
                .map(Path::of)
                .toList();
    }

    @Override
    public List<Path> walk(Path top) {
        return find(top.toString()) == null
                ? List.of()
                : Stream.concat(
                                Stream.of(top),
                                below(top.toString()).keySet().stream().map(Path::of))
                        .toList();
    }

    @Override
    public Path readLink(Path link) throws IOException {
        return Path.of(require(link.toString()).content());
    }

    @Override
    public long usableBytes(Path path) {
        return Long.MAX_VALUE;
    }

    @Override
    public void write(Path file, byte[] content) throws IOException {
        put(follow(file), FakeFileEntry.file(new String(content, ISO_8859_1), now()));
    }

    @Override
    public void replace(Path file, byte[] content, String mode) throws IOException {
        put(file.toString(), FakeFileEntry.file(new String(content, ISO_8859_1), now()));
    }

    @Override
    public void discardUnfinished(Path file) {
        // Here replace() is one step, so it leaves nothing unfinished.
    }

    @Override
    public void createFile(Path file) throws IOException {
        create(file, FakeFileEntry.file("", now()));
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        create(directory, FakeFileEntry.directory(node.label, now()));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (directory.getNameCount() > 0 && find(directory.toString()) == null) {
            createParents(directory);
            createDirectory(directory);
        }
    }

    @Override
    public void createPrivateDirectories(Path directory) throws IOException {
        createDirectories(directory);
    }

    @Override
    public void createLink(Path link, Path target) throws IOException {
        create(link, FakeFileEntry.link(target.toString(), now()));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        FakeFileEntry entry = require(from.toString());
        if (isInTree(from.toString()) != isInTree(to.toString())
                || !below(from.toString()).isEmpty()) {
            throw new FileSystemException(from.toString(), to.toString(), "cannot be renamed");
        }
        requireParent(to.toString());
        change(from.toString(), entries -> {
            entries.remove(from.toString());
            entries.put(to.toString(), entry);
        });
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        rename(from, to);
    }

    /** Follows spec 60 §2.6. Only lock directories get a time. */
    @Override
    public void setMtime(Path path, FileTime time) throws IOException {
        String name = path.toString();
        FakeFileEntry lock = require(name);
        if (name.startsWith(LOCKS)
                && lock.owner().equals(node.label)
                && !time.toInstant().isBefore(lock.mtime())) {
            put(name, new FakeFileEntry(Type.DIRECTORY, now().toString(), time.toInstant(), lock.owner(), null));
            return;
        }
        Instant renewed = lock.content().isEmpty() ? lock.mtime() : Instant.parse(lock.content());
        if (time.toMillis() == 0 && now().isAfter(renewed.plus(LOCK_LIFE))) {
            delete(path);
        }
        throw new AccessDeniedException(name);
    }

    @Override
    public void delete(Path path) throws IOException {
        FakeFileEntry _ = require(path.toString());
        if (!below(path.toString()).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        change(path.toString(), entries -> entries.remove(path.toString()));
    }

    @Override
    public void sync(Path path) throws IOException {
        FakeFileEntry _ = require(path.toString());
    }

    @Override
    public @Nullable Lock tryLock(Path file) {
        return node.locks.putIfAbsent(file, process) == null ? () -> node.locks.remove(file, process) : null;
    }

    /** Returns the content of a file, or nothing if it is missing. */
    String content(Path file) {
        FakeFileEntry entry = find(follow(file));
        return entry == null ? "" : entry.content();
    }
}
