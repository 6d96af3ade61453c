package org.quorate.host.systemd;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.PathNames;
import org.quorate.host.Mount;
import org.quorate.host.NodeStorage;
import org.quorate.host.ObservedProcess;

/**
 * Finds out where running units keep their data, whatever their programs are. It touches only this machine's own disks: other storage may
 * hang, and an open directory could keep a stop from unmounting it. An instance is thread-safe, and remembers who owns which directory.
 */
public final class DataDirectories {
    /** A file of this name says that the data in its directory, and below it, need not follow the service. */
    public static final String MARKER = ".quorate-local";

    /** What to do about data on a local disk. */
    public static final String ADVICE =
            "Move the data to shared storage. If the service replicates it or can do without it, create a file "
                    + MARKER + " in that directory on each node.";

    private static final Pattern NO_DATA = Pattern.compile(
            "/(boot|dev|etc|proc|run|sys|tmp|s?bin|lib\\w*|memfd:.*|SYSV.*|usr(?=/(?!local))|var/(cache|tmp|lib/(quorate|systemd|sss)))"
                    + "(/.*)?|.*/(logs?|\\.[^/]*)(/.*)?|.*[._]log([.-][^/]*)?"
                    + "|.*\\.(out|err|pid|lock|conf|cfg|ini|env|ya?ml|toml|pyc)|.* \\(deleted\\)");

    /** Other programs write here too. */
    private static final Pattern COMMON =
            Pattern.compile("/(root|home|mnt|opt|srv|usr|usr/local|var|var/(lib|lib/private|spool))?");

    /** With {@code DynamicUser=}, /var/lib/NAME only links to here, and the files may belong to nobody. */
    private static final String DYNAMIC_STATE = "/var/lib/private/";

    private static final int NOBODY = 65_534;
    private static final int MAX_PROCESSES = 200;
    private static final int MAX_ARGUMENTS = 100;
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_DIRECTORIES = 5;

    /** This reaches /var/lib/NAME. */
    private static final int OWNER_DEPTH = 3;

    /**
     * What units use.
     *
     * @param local the directories on this machine's own disks that hold their data; at most 5
     * @param shared the directories on other storage in which they write; at most 5
     * @param isIdle whether they show no local data only because they have not touched their unmarked state since their start
     */
    public record Usage(List<ObservedProcess> processes, List<String> local, List<String> shared, boolean isIdle) {}

    private record Entry(String path, int owner, BasicFileAttributes attributes) {}

    private final Path root;
    private final List<Mount> mounts;
    private final Set<Mount> foreign;
    private @Nullable List<Entry> topDirectories;

    /** Creates an observer for the machine below this directory, with the mounts that it has now. */
    public DataDirectories(Path root) throws IOException {
        NodeStorage storage = new NodeStorage(root);
        this.root = root;
        mounts = storage.mounts();
        foreign = Set.copyOf(storage.foreignMounts());
    }

    /** Returns the mounts that other nodes may have too, including those that are made on demand. */
    public Set<Mount> foreignMounts() {
        return foreign;
    }

    /** Returns whether an absolute path without symbolic links is on one of the {@link #foreignMounts}. */
    public boolean isShared(String path) {
        return Mount.containing(path, mounts).filter(foreign::contains).isPresent();
    }

    /** Observes the first 200 processes of each unit. */
    public Usage usedBy(List<RunningUnit> units) throws IOException {
        List<ObservedProcess> all = new ArrayList<>();
        SortedSet<String> local = new TreeSet<>();
        SortedSet<String> shared = new TreeSet<>();
        Set<String> untouched = new TreeSet<>();
        for (RunningUnit unit : units) {
            List<ObservedProcess> processes = new ArrayList<>();
            for (String pid : unit.pids().stream().limit(MAX_PROCESSES).toList()) {
                ObservedProcess.of(root.resolve("proc/" + pid), mounts).ifPresent(processes::add);
            }
            all.addAll(processes);
            observe(unit, processes, local, shared, untouched);
        }
        boolean isIdle = local.isEmpty() && !untouched.stream().allMatch(this::isMarked);
        local.removeIf(this::isMarked);
        return new Usage(all, outermost(local), outermost(shared), isIdle);
    }

    private void observe(
            RunningUnit unit,
            List<ObservedProcess> processes,
            Set<String> local,
            Set<String> shared,
            Set<String> untouched)
            throws IOException {
        for (String file : data(processes.stream().flatMap(each -> each.written().stream()))) {
            if (isShared(file)) {
                shared.add(PathNames.parentOf(file));
            } else if (entry(file).filter(DataDirectories::hasContent).isPresent()) {
                local.add(COMMON.matcher(PathNames.parentOf(file)).matches() ? file : PathNames.parentOf(file));
            }
        }
        List<String> current = data(processes.stream().map(ObservedProcess::directory));
        current.stream().filter(this::isShared).forEach(shared::add);
        // What else its user writes is then more likely that of a second instance, or is left from before a migration.
        if (!shared.isEmpty()) {
            return;
        }
        // Many programs open their files only to replace them, so these are the places to look for such files.
        List<Integer> users =
                processes.stream().map(ObservedProcess::uid).distinct().toList();
        Set<String> candidates = new TreeSet<>(current);
        candidates.addAll(data(processes.stream()
                .flatMap(each -> each.arguments().stream())
                .map(PathNames::normalized)
                .distinct()
                .limit(MAX_ARGUMENTS)));
        String name = unit.id().replaceFirst("[@.].*", "");
        candidates.addAll(List.of("/var/lib/" + name, DYNAMIC_STATE + name));
        for (Entry top : users.stream().allMatch(uid -> uid == 0) ? List.<Entry>of() : topDirectories()) {
            if (top.owner() != 0 && top.owner() != NOBODY && users.contains(top.owner())) {
                candidates.add(top.path());
            }
        }
        for (String candidate : candidates) {
            // A server that has just been restarted has only read its state. Elsewhere, it may read its own code.
            boolean isState = candidate.startsWith("/var/lib/");
            Instant since = isState && current.contains(candidate) ? Instant.MIN : unit.started();
            if (COMMON.matcher(candidate).matches() || !isPlain(candidate)) {
                continue;
            }
            List<BasicFileAttributes> files = entries(candidate, Integer.MAX_VALUE).stream()
                    .filter(each ->
                            hasContent(each) && (users.contains(each.owner()) || candidate.startsWith(DYNAMIC_STATE)))
                    .map(Entry::attributes)
                    .toList();
            if (files.stream()
                    .anyMatch(file -> file.lastModifiedTime().toInstant().isAfter(since)
                            || (isState && file.lastAccessTime().toInstant().isAfter(since)))) {
                local.add(candidate);
            } else if (isState && !files.isEmpty()) {
                untouched.add(candidate);
            }
        }
    }

    private static List<String> data(Stream<String> paths) {
        return paths.distinct().filter(NO_DATA.asMatchPredicate().negate()).toList();
    }

    private static boolean hasContent(Entry entry) {
        return entry.attributes().isRegularFile() && entry.attributes().size() > 0;
    }

    /** Returns whether a path has no symbolic link, which could lead to other storage. */
    private boolean isPlain(String path) throws IOException {
        return path.equals("/")
                || (isPlain(PathNames.parentOf(path))
                        && entry(path)
                                .filter(each -> !each.attributes().isSymbolicLink())
                                .isPresent());
    }

    private synchronized List<Entry> topDirectories() throws IOException {
        if (topDirectories == null) {
            topDirectories = entries("/", OWNER_DEPTH).stream()
                    .filter(each -> each.attributes().isDirectory())
                    .toList();
        }
        return topDirectories;
    }

    /** Returns a path and the nearest 10,000 entries below it. */
    private List<Entry> entries(String top, int depth) throws IOException {
        List<Entry> found = new ArrayList<>();
        Deque<String> waiting = new ArrayDeque<>(List.of(top));
        while (!waiting.isEmpty()) {
            Entry entry = entry(waiting.remove()).orElse(null);
            if (entry == null) {
                continue;
            }
            found.add(entry);
            if (entry.attributes().isDirectory() && Path.of(entry.path()).getNameCount() < depth) {
                waiting.addAll(data(children(entry.path(), MAX_ENTRIES - found.size() - waiting.size())));
            }
        }
        return found;
    }

    private Stream<String> children(String directory, int limit) throws IOException {
        try (Stream<Path> children = Files.list(file(directory))) {
            return children.limit(Math.max(0, limit)).map(child -> "/" + root.relativize(child)).toList().stream();
        } catch (NoSuchFileException | NotDirectoryException replaced) {
            return Stream.empty();
        }
    }

    private Optional<Entry> entry(String path) throws IOException {
        // Only its owner may enter a FUSE file system, and its daemon may hang.
        if (isShared(path)
                || Mount.containing(path, mounts).filter(Mount::isFuse).isPresent()) {
            return Optional.empty();
        }
        try {
            Path file = file(path);
            return Optional.of(new Entry(
                    path,
                    (int) Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS),
                    Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS)));
        } catch (AccessDeniedException denied) {
            throw denied;
        } catch (FileSystemException | InvalidPathException noFile) {
            // It has been deleted meanwhile, or is an argument that only looks like a path.
            return Optional.empty();
        }
    }

    private Path file(String path) {
        return Path.of(root + path);
    }

    private boolean isMarked(String path) {
        return Files.exists(file(path).resolve(MARKER), NOFOLLOW_LINKS)
                || (!path.equals("/") && !isShared(PathNames.parentOf(path)) && isMarked(PathNames.parentOf(path)));
    }

    private static List<String> outermost(SortedSet<String> paths) {
        return paths.stream()
                .filter(path -> paths.headSet(path).stream().noneMatch(top -> PathNames.isBelow(path, top)))
                .limit(MAX_DIRECTORIES)
                .toList();
    }
}
