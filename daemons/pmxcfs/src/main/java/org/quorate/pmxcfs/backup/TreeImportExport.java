package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.host.RawFileNames;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.posix.file.DurableFile;

/** Copies trees out of and into the file system. */
public final class TreeImportExport {
    private TreeImportExport() {}

    /** Copies a snapshot of the whole tree to a new directory, and returns the number of files. */
    public static int export(TreeView view, Path directory) throws IOException, RefusedException {
        TreeSnapshot tree = view.snapshot();
        try {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            throw new IOException(directory + " already exists: choose another name", e);
        }
        Map<Long, List<Entry>> byParent = tree.entries().stream()
                .filter(entry -> entry.inode() != Entry.ROOT_INODE)
                .collect(Collectors.groupingBy(Entry::parent));
        int files = export(byParent, tree.root(), directory);
        try (Stream<Path> written = Files.walk(directory)) {
            for (Path path : written.toList()) {
                DurableFile.sync(path);
            }
        }
        DurableFile.syncName(directory);
        return files;
    }

    private static int export(Map<Long, List<Entry>> byParent, Entry of, Path directory) throws IOException {
        int files = 0;
        for (Entry entry : byParent.getOrDefault(of.inode(), List.of())) {
            Path path = RawFileNames.in(directory, entry.name().bytes());
            if (entry.isDirectory()) {
                Files.createDirectory(path);
                files += export(byParent, entry, path);
            } else {
                Files.write(path, entry.content());
                files++;
            }
            Files.setLastModifiedTime(path, FileTime.fromMillis(Integer.toUnsignedLong(entry.mtime()) * 1000));
        }
        return files;
    }

    /** Copies a directory's files into the tree, and returns the paths that were written, or would be in a dry run. */
    public static List<String> read(FileSystemClient client, Path directory, boolean dryRun, RestoreFilter filter)
            throws IOException, RefusedException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " is not a directory");
        }
        Map<String, Listing.Line> present = new HashMap<>();
        client.tree("").forEach(line -> present.put(line.path(), line));
        List<Path> found;
        try (Stream<Path> walk = Files.walk(directory)) {
            found = walk.filter(path -> !path.equals(directory)).sorted().toList();
        }
        List<String> written = new ArrayList<>();
        for (Path path : found) {
            String name = RawFileNames.relative(directory, path);
            Listing.@Nullable Line old = present.get(name);
            if (Files.isDirectory(path)) {
                if (old == null && filter.admits(name, new byte[0])) {
                    written.add(name + "/");
                    makeDirectory(client, name, dryRun);
                }
            } else if (Files.isRegularFile(path)) {
                byte[] content = Files.readAllBytes(path);
                boolean differs =
                        old == null || old.size() != content.length || !Arrays.equals(client.read(name), content);
                if (differs && filter.admits(name, content)) {
                    written.add(name);
                    put(client, name, content, dryRun);
                }
            }
        }
        return written;
    }

    private static void makeDirectory(FileSystemClient client, String name, boolean dryRun)
            throws IOException, RefusedException {
        if (!dryRun) {
            client.makeDirectory(name);
        }
    }

    private static void put(FileSystemClient client, String name, byte[] content, boolean dryRun)
            throws IOException, RefusedException {
        if (!dryRun) {
            client.put(name, content);
        }
    }
}
