package org.quorate.pmxcfs.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.FileModeRules;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.Usage;

/**
 * Implements the file operations of the mount (spec 60 §6). At the top level, links and generated files hide entries of
 * the same names. Any thread may call it.
 *
 * <p>Paths are relative to the mount and have no leading slash. The empty path is the mount itself.
 */
public final class MountedFiles {
    private static final byte[] DEBUG_ON = {'1', '\n'};
    private static final byte[] DEBUG_OFF = {'0', '\n'};

    private static final TreePath COROSYNC_CONF = TreePath.of("corosync.conf");

    /** The largest offset that is sent. The field has 32 bits, and every node rejects offsets above 1 MiB anyway. */
    private static final long LARGEST_OFFSET = Integer.MAX_VALUE;

    private final FileService service;
    private final DebugSwitch debug;
    private final Runnable engine;
    private final Owner owner;
    private final String node;
    private final Map<String, String> links;
    private final Map<String, GeneratedFile> generated;

    /** The content of each generated file as of its last lookup, so that consecutive reads see the same text. */
    private final Map<String, byte[]> texts = new ConcurrentHashMap<>();

    private volatile String hiddenEntries = "";
    private volatile boolean isClusterIdRemovable;

    /**
     * Creates the files of a node in local mode.
     *
     * @param node the node's name, to whose directory the links point
     * @param owner the owner of all files
     */
    public MountedFiles(FileService service, String node, Owner owner, DebugSwitch debug) {
        this(service, node, owner, debug, () -> {});
    }

    /**
     * Creates the files of a cluster node.
     *
     * @param node the node's name, to whose directory the links point
     * @param owner the owner of all files
     * @param engine waits for a bounded time until corosync runs with a {@code corosync.conf} that a caller has just
     *     renamed into place
     */
    public MountedFiles(FileService service, String node, Owner owner, DebugSwitch debug, Runnable engine) {
        this.service = service;
        this.engine = engine;
        this.debug = debug;
        this.owner = owner;
        this.node = node;
        String own = "nodes/" + node;
        this.links = Map.of(
                "local", own,
                "qemu-server", own + "/qemu-server",
                "openvz", own + "/openvz",
                "lxc", own + "/lxc");
        this.generated = GeneratedFile.all(debug);
    }

    /** Lets callers remove the cluster ID or move it away, as {@code pmxcfs -l} does. */
    public void allowRemovalOfClusterId() {
        isClusterIdRemovable = true;
    }

    /** Returns whether callers can neither make nor change an entry at this path (spec 60 §2.8). */
    public static boolean isReadOnly(TreePath path) {
        return path.equals(ClusterId.PATH);
    }

    /** Returns the service that carries out changes. */
    public FileService service() {
        return service;
    }

    /** Returns the owner of all files. */
    public Owner owner() {
        return owner;
    }

    /** Returns the node's name. */
    String node() {
        return node;
    }

    private static String text(TreePath path) {
        return path.toString();
    }

    /** Returns whether the path begins with a link or generated file, which hides an entry of the same name. */
    public boolean isFixed(TreePath path) {
        String text = text(path);
        int slash = text.indexOf('/');
        String first = slash < 0 ? text : text.substring(0, slash);
        return links.containsKey(first) || generated.containsKey(first);
    }

    /** Returns whether this file's content is generated on access. */
    public boolean isGenerated(TreePath path) {
        return generated.containsKey(text(path));
    }

    /**
     * Returns whether the path is the mount itself or begins with a link or generated file. Nothing there can be
     * created, moved or removed.
     */
    private boolean isImmovable(TreePath path) {
        return path.equals(TreePath.ROOT) || isFixed(path);
    }

    /** Returns what stat(2) shows, or null if the path does not exist. */
    public @Nullable Attributes attributes(TreePath path) {
        if (path.equals(TreePath.ROOT)) {
            return Attributes.ofMountRoot();
        }
        String link = links.get(text(path));
        if (link != null) {
            return service.ask(view -> Attributes.ofLink(link, view.quorate()));
        }
        GeneratedFile file = generated.get(text(path));
        if (file != null) {
            return Attributes.ofGenerated(file.permissions(), refresh(text(path), file).length);
        }
        if (isFixed(path)) {
            return null;
        }
        Optional<Attributes> shown =
                service.ask(view -> Optional.ofNullable(view.tree().find(path))
                        .map(entry -> Attributes.ofEntry(path, entry, view.quorate())));
        return shown.orElse(null);
    }

    /** Returns what stat(2) shows for an entry that was at this path. */
    public Attributes attributes(TreePath path, Entry entry) {
        return service.ask(view -> Attributes.ofEntry(path, entry, view.quorate()));
    }

    private byte[] refresh(String name, GeneratedFile file) {
        byte[] text = service.ask(file.text());
        texts.put(name, text);
        return text;
    }

    /** Returns the target of a top-level link, or null if the path is not such a link. */
    public @Nullable String target(TreePath path) {
        return links.get(text(path));
    }

    /** Returns the names in a directory, without {@code .} and {@code ..}, or null if the path is not a directory. */
    public @Nullable List<FileName> list(TreePath path) {
        boolean top = path.equals(TreePath.ROOT);
        if (isFixed(path)) {
            return null;
        }
        Optional<List<FileName>> entries = service.ask(view -> Optional.ofNullable(
                        view.tree().find(path))
                .filter(Entry::isDirectory)
                .map(directory ->
                        view.tree().list(directory).stream().map(Entry::name).toList()));
        if (entries.isEmpty() || !top) {
            return entries.orElse(null);
        }
        List<FileName> names = new ArrayList<>();
        links.keySet().stream().sorted().map(FileName::of).forEach(names::add);
        generated.keySet().stream().sorted().map(FileName::of).forEach(names::add);
        entries.get().stream()
                .filter(name -> !isFixed(TreePath.ROOT.resolve(name)))
                .forEach(names::add);
        return names;
    }

    /** Returns the tree's entry at a path, or null if there is none, if it is hidden, or for the mount itself. */
    public @Nullable Entry entry(TreePath path) {
        return isImmovable(path)
                ? null
                : service.ask(view -> Optional.ofNullable(view.tree().find(path)))
                        .orElse(null);
    }

    /**
     * Reads up to {@code count} bytes at an offset. Returns an empty array beyond the end, and null if there is no such
     * file.
     */
    public byte @Nullable [] read(TreePath path, long offset, int count) {
        int from = (int) Math.min(offset, LARGEST_OFFSET);
        GeneratedFile file = generated.get(text(path));
        if (file != null) {
            byte[] text = texts.get(text(path));
            byte[] known = text == null ? refresh(text(path), file) : text;
            int start = Math.min(from, known.length);
            return Arrays.copyOfRange(known, start, start + Math.min(count, known.length - start));
        }
        if (isFixed(path)) {
            return null;
        }
        Optional<Entry> entry =
                service.ask(view -> Optional.ofNullable(view.tree().find(path)));
        return entry.filter(found -> !found.isDirectory())
                .map(found -> found.read(from, count))
                .orElse(null);
    }

    /** Writes into a file. */
    public Intent write(TreePath path, long offset, byte[] data) {
        if (isFixed(path)) {
            return (writing, caller) -> caller.accept(writeFixed(path, offset, data));
        }
        return offset > LARGEST_OFFSET
                ? MountedFiles::refuseByLimit
                : unlessReadOnly(path, Intent.to(new Operation.Write(path, (int) offset, data, false)));
    }

    /**
     * Appends at the file's current end, even if other nodes have moved it in the meantime.
     *
     * @param offset where the caller believes the end to be; used only for generated files
     */
    public Intent append(TreePath path, long offset, byte[] data) {
        return isFixed(path)
                ? write(path, offset, data)
                : unlessReadOnly(path, (writing, caller) -> writing.append(path, data, caller));
    }

    private static Intent unlessReadOnly(TreePath path, Intent change) {
        return isReadOnly(path) ? Intent.refused(Errno.EACCES) : change;
    }

    /** Rejects an oversized request. A lack of quorum is reported before any other error. */
    private static void refuseByLimit(Writing writing, Consumer<Result> caller) {
        caller.accept(Result.refused(writing.isQuorate() ? Errno.EFBIG : Errno.EACCES));
    }

    private Result writeFixed(TreePath path, long offset, byte[] data) {
        if (!text(path).equals(GeneratedFile.DEBUG) || offset != 0 || data.length < DEBUG_ON.length) {
            return Result.refused(generated.containsKey(text(path)) ? Errno.EIO : Errno.EACCES);
        }
        byte[] value = Arrays.copyOf(data, DEBUG_ON.length);
        if (!Arrays.equals(value, DEBUG_ON) && !Arrays.equals(value, DEBUG_OFF)) {
            return Result.refused(Errno.EIO);
        }
        debug.set(Arrays.equals(value, DEBUG_ON));
        return Result.written(value.length);
    }

    /** Sets a file's size. */
    public Intent truncate(TreePath path, long size) {
        if (text(path).equals(GeneratedFile.DEBUG)) {
            return Intent.answered(Result.OK);
        }
        if (isFixed(path)) {
            return Intent.refused(generated.containsKey(text(path)) ? Errno.EIO : Errno.EACCES);
        }
        return size > LARGEST_OFFSET
                ? MountedFiles::refuseByLimit
                : unlessReadOnly(path, Intent.to(Operation.Write.truncateTo(path, (int) size)));
    }

    /** Creates an empty file. */
    public Intent create(TreePath path) {
        return unlessReadOnly(path, movable(new Operation.Create(path)));
    }

    /** Creates a directory. Below {@code priv/lock}, that takes a lock. */
    public Intent makeDirectory(TreePath path) {
        return unlessReadOnly(path, movable(new Operation.MakeDirectory(path)));
    }

    /** Removes a file or an empty directory. */
    public Intent remove(TreePath path) {
        // A directory in place of the cluster ID blocks its generation, and has no ID to protect.
        Entry guarded = isReadOnly(path) && !isClusterIdRemovable ? entry(path) : null;
        return guarded != null && !guarded.isDirectory()
                ? Intent.refused(Errno.EACCES)
                : movable(new Operation.Delete(path));
    }

    /** Moves a file or an empty directory. The caller must then wait in {@link #awaitEffect}. */
    public Intent rename(TreePath from, TreePath to) {
        return isImmovable(to) || isReadOnly(to) || (isReadOnly(from) && !isClusterIdRemovable)
                ? Intent.refused(Errno.EACCES)
                : movable(new Operation.Rename(from, to));
    }

    /** Returns whether {@link #awaitEffect} has something to wait for. */
    public static boolean takesEffectLater(TreePath to) {
        return to.equals(COROSYNC_CONF);
    }

    /** Waits for a bounded time until a file that was renamed to this path has taken effect. */
    public void awaitEffect(TreePath to) {
        if (takesEffectLater(to)) {
            engine.run();
        }
    }

    private Intent movable(Operation operation) {
        return isImmovable(operation.path()) ? Intent.refused(Errno.EACCES) : Intent.to(operation);
    }

    /**
     * Sets the modification time. That renews a lock, or requests its removal if the time is 0.
     *
     * @param seconds seconds since 1970, truncated to 32 bits
     */
    public Intent setTime(TreePath path, long seconds) {
        return unlessReadOnly(path, movable(new Operation.SetMtime(path, (int) seconds)));
    }

    /**
     * Returns the result of chmod(2), which changes nothing.
     *
     * @param mode only the bits 07777 are used
     */
    public Result changeMode(TreePath path, int mode) {
        return new Result(FileModeRules.chmod(path, mode & 07777), 0);
    }

    /** Returns the result of chown(2), which changes nothing. An ID of -1 means unchanged. */
    public Result changeOwner(TreePath path, int uid, int gid) {
        if (uid == Owner.ROOT && owner.user() != Owner.ROOT) {
            return Result.refused(Errno.EPERM);
        }
        return new Result(FileModeRules.chown(uid == owner.user() ? Owner.ROOT : uid, gid, owner.group()), 0);
    }

    /** Returns the space that the tree uses. */
    public Usage usage() {
        return service.ask(view -> view.tree().usage());
    }

    /** Returns the names that were in the mount point before it was mounted, for display; empty if there were none. */
    public String hiddenEntries() {
        return hiddenEntries;
    }

    public void setHiddenEntries(String names) {
        hiddenEntries = names;
    }

    /** Implements fsync(2) for a caller that may block; see {@link Writing#sync}. */
    public Result sync() {
        return service.await(Intent.SYNC);
    }
}
