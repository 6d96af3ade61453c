package org.quorate.pmxcfs.files;

import java.util.Arrays;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.MountPathResolver.Outcome.Resolved;
import org.quorate.pmxcfs.files.MountPathResolver.Outcome.Unresolved;

/**
 * Offers the files of the mount to callers that bypass the kernel. It resolves paths and checks the existing entries
 * before each operation, as the kernel does, so that both routes give the same results (spec 60 §6). Any thread may
 * call it.
 */
public final class MountlessFileOperations {
    /** The size into which writes are split, as on the mount. Each piece is one message to all nodes. */
    private static final int PIECE = 128 * 1024;

    /** The name prefix of the temporary file that is written and then renamed into place. */
    private static final String NEW = ".quorate-put-";

    private static final int LONGEST_NEW_NAME = 255;

    private final MountedFiles files;
    private final FileService service;
    private final MountPathResolver paths;

    /** The locks that serialize puts to one path, which share a temporary file. */
    private final Object[] puts = new Object[16];

    /**
     * Creates the view.
     *
     * @param service the service of the same tree
     */
    public MountlessFileOperations(MountedFiles files, FileService service) {
        this.files = files;
        this.service = service;
        this.paths = new MountPathResolver(files);
        Arrays.setAll(puts, each -> new Object());
    }

    /** The result of reading a file. */
    public sealed interface ReadResult {
        /** The whole content of the file. */
        record Content(byte[] bytes) implements ReadResult {}

        /** The reason why the file cannot be read. */
        record Refused(Errno errno) implements ReadResult {}
    }

    /** Resolves links and {@code ..} in a path. A path that cannot be resolved is returned unchanged. */
    public TreePath follow(TreePath path) {
        return paths.walk(path, true) instanceof Resolved resolved ? resolved.path() : path;
    }

    /** Returns the error for a path that does not exist. */
    public Errno reasonOfAbsence(TreePath path) {
        return paths.walk(path, true) instanceof Unresolved(Errno errno) ? errno : Errno.ENOENT;
    }

    /** Reads a regular or generated file. */
    public ReadResult read(TreePath path) {
        return switch (paths.walk(path, true)) {
            case Unresolved(Errno errno) -> new ReadResult.Refused(errno);
            case Resolved resolved when resolved.isDirectory() -> new ReadResult.Refused(Errno.EISDIR);
            case Resolved resolved
            when resolved.there() != null && resolved.isToBeDirectory() -> new ReadResult.Refused(Errno.ENOTDIR);
            case Resolved resolved -> {
                byte[] content = resolved.there() == null ? null : files.read(resolved.path(), 0, Integer.MAX_VALUE);
                yield content == null ? new ReadResult.Refused(Errno.ENOENT) : new ReadResult.Content(content);
            }
        };
    }

    /** Creates a directory. Below {@code priv/lock}, that takes a lock. */
    public Result makeDirectory(TreePath path) {
        return switch (paths.walk(path, false)) {
            case Unresolved(Errno errno) -> Result.refused(errno);
            case Resolved resolved when resolved.there() != null -> Result.refused(Errno.EEXIST);
            case Resolved resolved -> service.await(files.makeDirectory(resolved.path()));
        };
    }

    /** Removes a file or an empty directory. */
    public Result remove(TreePath path) {
        return switch (paths.walk(path, false)) {
            case Unresolved(Errno errno) -> Result.refused(errno);
            case Resolved resolved
            when resolved.isDots() -> Result.refused(resolved.last().equals(".") ? Errno.EINVAL : Errno.ENOTEMPTY);
            case Resolved resolved when resolved.there() == null -> Result.refused(Errno.ENOENT);
            case Resolved resolved
            when resolved.isToBeDirectory() && !resolved.isDirectory() -> Result.refused(Errno.ENOTDIR);
            case Resolved resolved -> service.await(files.remove(resolved.path()));
        };
    }

    /** Moves a file or an empty directory; an existing file is replaced. */
    public Result rename(TreePath from, TreePath to) {
        return switch (paths.walk(from, false)) {
            case Unresolved(Errno errno) -> Result.refused(errno);
            case Resolved source ->
                switch (paths.walk(to, false)) {
                    case Unresolved(Errno errno) -> Result.refused(errno);
                    case Resolved target -> rename(source, target);
                };
        };
    }

    private Result rename(Resolved source, Resolved target) {
        if (source.isDots() || target.isDots()) {
            return Result.refused(Errno.EBUSY);
        }
        if (source.there() == null) {
            return Result.refused(Errno.ENOENT);
        }
        if (!source.isDirectory() && (source.isToBeDirectory() || target.isToBeDirectory())) {
            return Result.refused(Errno.ENOTDIR);
        }
        if (isBelow(target.path(), source.path())) {
            return Result.refused(Errno.EINVAL);
        }
        if (isBelow(source.path(), target.path())) {
            return Result.refused(Errno.ENOTEMPTY);
        }
        if (source.path().equals(target.path())) {
            return Result.OK;
        }
        if (target.there() != null && target.isDirectory() != source.isDirectory()) {
            return Result.refused(source.isDirectory() ? Errno.ENOTDIR : Errno.EISDIR);
        }
        Result result = service.await(files.rename(source.path(), target.path()));
        if (result.isOk()) {
            files.awaitEffect(target.path());
        }
        return result;
    }

    private static boolean isBelow(TreePath path, TreePath directory) {
        return directory.equals(TreePath.ROOT)
                ? !path.equals(TreePath.ROOT)
                : path.toString().startsWith(directory + "/");
    }

    /**
     * Sets the modification time. That renews a lock, or requests its removal if the time is 0.
     *
     * @param seconds seconds since 1970
     */
    public Result setTime(TreePath path, long seconds) {
        return switch (paths.walk(path, true)) {
            case Unresolved(Errno errno) -> Result.refused(errno);
            case Resolved resolved when resolved.there() == null -> Result.refused(Errno.ENOENT);
            case Resolved resolved
            when resolved.isToBeDirectory() && !resolved.isDirectory() -> Result.refused(Errno.ENOTDIR);
            case Resolved resolved -> service.await(files.setTime(resolved.path(), seconds));
        };
    }

    /** Creates or replaces a file atomically, so that no reader sees partial content. */
    public Result put(TreePath path, byte[] data) {
        return switch (paths.walk(path, true)) {
            case Unresolved(Errno errno) -> Result.refused(errno);
            case Resolved resolved
            when resolved.isDirectory() || resolved.isToBeDirectory() -> Result.refused(Errno.EISDIR);
            case Resolved resolved when MountedFiles.isReadOnly(resolved.path()) -> Result.refused(Errno.EACCES);
            case Resolved resolved when files.isGenerated(resolved.path()) -> overwrite(resolved.path(), data);
            case Resolved resolved -> replace(resolved.path(), data);
        };
    }

    private Result overwrite(TreePath generated, byte[] data) {
        Result truncated = service.await(files.truncate(generated, 0));
        return truncated.isOk() && data.length > 0 ? service.await(files.write(generated, 0, data)) : truncated;
    }

    /**
     * Writes a temporary file and renames it into place. A temporary file that an interrupted process has left is
     * reused.
     */
    private Result replace(TreePath path, byte[] data) {
        TreePath beside = path.parent().resolve(FileName.of(nameBeside(path.base())));
        synchronized (puts[Math.floorMod(beside.hashCode(), puts.length)]) {
            Result result = service.change(new Operation.Create(beside));
            if (result.errno() == Errno.EEXIST) {
                result = service.change(Operation.Write.truncateTo(beside, 0));
            }
            for (int at = 0; at < data.length && result.isOk(); at += PIECE) {
                byte[] piece = Arrays.copyOfRange(data, at, Math.min(data.length, at + PIECE));
                result = service.change(new Operation.Write(beside, at, piece, false));
            }
            if (result.isOk()) {
                result = service.change(new Operation.Rename(beside, path));
            }
            // After a timeout, the removal would only wait as long again.
            if (!result.isOk() && result.errno() != Errno.EBUSY && result.errno() != Errno.EIO) {
                Result _ = service.change(new Operation.Delete(beside));
            }
            return result;
        }
    }

    /**
     * Returns the name of the temporary file. It includes the node's name, because other nodes may write the same file.
     */
    private String nameBeside(FileName base) {
        String name = NEW + files.node() + "-" + base;
        return SurrogateEscape.encode(name).length <= LONGEST_NEW_NAME
                ? name
                : NEW + files.node() + "-" + Integer.toHexString(base.hashCode());
    }
}
