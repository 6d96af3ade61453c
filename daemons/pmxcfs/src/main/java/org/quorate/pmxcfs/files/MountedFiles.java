package org.quorate.pmxcfs.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Permissions;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.Usage;

/**
 * The calls of a mount (spec 60 §6). At the top, links and generated files hide entries of the same names. Any thread may call.
 *
 * <p>Paths are relative to the mount, without a slash in front; the empty one is the mount itself.
 */
public final class MountedFiles {
    private static final byte[] DEBUG_ON = {'1', '\n'};
    private static final byte[] DEBUG_OFF = {'0', '\n'};

    private static final TreePath COROSYNC_CONF = TreePath.of("corosync.conf");

    /** The largest offset that travels: the field has 32 bits, and every node refuses what is above 1 MiB anyway. */
    private static final long LARGEST_OFFSET = Integer.MAX_VALUE;

    private final FileService service;
    private final DebugSwitch debug;
    private final Runnable engine;
    private final Owner owner;
    private final String node;
    private final Map<String, String> links;
    private final Map<String, GeneratedFile> generated;

    /** As of the last look at each generated file: reading goes on in one text. */
    private final Map<String, byte[]> texts = new ConcurrentHashMap<>();

    /**
     * The files of a node.
     *
     * @param node its name, to whose directory the links lead
     * @param owner of all files
     */
    public MountedFiles(FileService service, String node, Owner owner, DebugSwitch debug) {
        this(service, node, owner, debug, () -> {});
    }

    /**
     * The files of a node of a cluster.
     *
     * @param node its name, to whose directory the links lead
     * @param owner of all files
     * @param engine waits for the cluster engine to run with a {@code corosync.conf} that a caller has just put in place; a bounded time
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

    /** Where intents are carried out. */
    public FileService service() {
        return service;
    }

    /** Of all files. */
    public Owner owner() {
        return owner;
    }

    /** Name of the node. */
    String node() {
        return node;
    }

    private static String text(TreePath path) {
        return path.toString();
    }

    /** Whether the path begins with a link or generated file, which hide entries of the same names. */
    public boolean isFixed(TreePath path) {
        String first = text(path).split("/", 2)[0];
        return links.containsKey(first) || generated.containsKey(first);
    }

    /** Whether the text of this file is made when it is looked at. */
    public boolean isGenerated(TreePath path) {
        return generated.containsKey(text(path));
    }

    /** Whether the path is the mount itself or begins with a link or generated file: nothing there can be made, moved or removed. */
    private boolean isImmovable(TreePath path) {
        return path.equals(TreePath.ROOT) || isFixed(path);
    }

    /** What stat(2) shows, or null if nothing is there. */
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

    /** What stat(2) shows of an entry that was at this path. */
    public Attributes attributes(TreePath path, Entry entry) {
        return service.ask(view -> Attributes.ofEntry(path, entry, view.quorate()));
    }

    private byte[] refresh(String name, GeneratedFile file) {
        byte[] text = service.ask(view -> SurrogateEscape.encode(file.text().apply(view)));
        texts.put(name, text);
        return text;
    }

    /** Where a link at the top leads, or null for what is none. */
    public @Nullable String target(TreePath path) {
        return links.get(text(path));
    }

    /** Names in a directory, without {@code .} and {@code ..}; null if it is none. */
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

    /** What the tree has at a path that nothing hides; null for the mount itself. */
    public @Nullable Entry entry(TreePath path) {
        return isImmovable(path)
                ? null
                : service.ask(view -> Optional.ofNullable(view.tree().find(path)))
                        .orElse(null);
    }

    /** Up to {@code count} bytes from an offset on, empty behind the end; null if no file is there. */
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
                : Intent.to(new Operation.Write(path, (int) offset, data, false));
    }

    /**
     * Writes behind a file's end, wherever other nodes have brought it meanwhile.
     *
     * @param offset where the caller takes the end to be; counts for generated files
     */
    public Intent append(TreePath path, long offset, byte[] data) {
        return isFixed(path) ? write(path, offset, data) : (writing, caller) -> writing.append(path, data, caller);
    }

    /** Without quorum nothing is looked at before that is said. */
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
                : Intent.to(Operation.Write.truncateTo(path, (int) size));
    }

    /** Makes an empty file. */
    public Intent create(TreePath path) {
        return movable(new Operation.Create(path));
    }

    /** Makes a directory; below {@code priv/lock}, takes a lock. */
    public Intent makeDirectory(TreePath path) {
        return movable(new Operation.MakeDirectory(path));
    }

    /** Removes a file or an empty directory. */
    public Intent remove(TreePath path) {
        return movable(new Operation.Delete(path));
    }

    /** Moves a file or an empty directory. Its caller is to be held up by {@link #awaitEffect} afterwards. */
    public Intent rename(TreePath from, TreePath to) {
        return isImmovable(to) ? Intent.refused(Errno.EACCES) : movable(new Operation.Rename(from, to));
    }

    /** Whether {@link #awaitEffect} has something to wait for. */
    public static boolean takesEffectLater(TreePath to) {
        return to.equals(COROSYNC_CONF);
    }

    /** Waits until a file that was renamed to this path is in force; a bounded time. */
    public void awaitEffect(TreePath to) {
        if (takesEffectLater(to)) {
            engine.run();
        }
    }

    private Intent movable(Operation operation) {
        return isImmovable(operation.path()) ? Intent.refused(Errno.EACCES) : Intent.to(operation);
    }

    /**
     * Sets the time of change; renews a lock, or asks for its removal if it is 0.
     *
     * @param seconds since 1970, of which 32 bits count
     */
    public Intent setTime(TreePath path, long seconds) {
        return movable(new Operation.SetMtime(path, (int) seconds));
    }

    /**
     * The answer to chmod(2), which changes nothing.
     *
     * @param mode of which the bits 07777 count
     */
    public Result changeMode(TreePath path, int mode) {
        return new Result(Permissions.chmod(path, mode & 07777), 0);
    }

    /** The answer to chown(2), which changes nothing; -1 leaves an id as it is. */
    public Result changeOwner(TreePath path, int uid, int gid) {
        if (uid == Owner.ROOT && owner.user() != Owner.ROOT) {
            return Result.refused(Errno.EPERM);
        }
        return new Result(Permissions.chown(uid == owner.user() ? Owner.ROOT : uid, gid, owner.group()), 0);
    }

    /** The answer to fsync(2): what is done is on the disk of this node then. */
    public Result sync() {
        return service.sync() ? Result.OK : Result.refused(Errno.EIO);
    }

    /** How full the tree is. */
    public Usage usage() {
        return service.ask(view -> view.tree().usage());
    }
}
