package org.quorate.pmxcfs.fuse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.pmxcfs.files.Attributes;
import org.quorate.pmxcfs.files.Intent;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.posix.Errno;

/**
 * Handles the FUSE requests that change the tree. The calling thread holds the tree's lock. No method blocks; each
 * request is answered by the thread that learns its result.
 */
final class FuseWriteOperations {
    /** The flag O_APPEND of open(2). */
    private static final int APPEND = 02000;

    /** The flag O_DSYNC, which O_SYNC includes. With direct I/O, the kernel sends no FSYNC for it. */
    private static final int DATA_SYNC = 010000;

    /** The longest wait of a directory's fsync, during which the kernel lets no program change that directory. */
    private static final int DIRECTORY_SYNC_SECONDS = 5;

    private static final int TYPE = 0170000;
    private static final int REGULAR = 0100000;

    // These bits say which attributes a SETATTR request sets.
    private static final int MODE = 1;
    private static final int USER = 1 << 1;
    private static final int GROUP = 1 << 2;
    private static final int SIZE = 1 << 3;
    private static final int TIME = 1 << 5;
    private static final int TIME_IS_NOW = 1 << 8;

    private final MountedFiles files;
    private final FuseNodeTable nodes;
    private final FuseReadOperations fuseReadOperations;
    private final FuseReplies fuseReplies;
    private final Executor waiting;

    /**
     * Creates the handler.
     *
     * @param waiting runs work that may block
     */
    FuseWriteOperations(
            MountedFiles files,
            FuseNodeTable nodes,
            FuseReadOperations operations,
            FuseReplies fuseReplies,
            Executor waiting) {
        this.files = files;
        this.nodes = nodes;
        this.fuseReadOperations = operations;
        this.fuseReplies = fuseReplies;
        this.waiting = waiting;
    }

    /** Begins a change. If it is rejected, the error is the reply to the request. */
    private void begin(FuseRequest request, Intent intent, Consumer<Result> done) {
        files.service().begin(intent, result -> {
            if (result.isOk()) {
                done.accept(result);
            } else {
                fuseReplies.result(request, result);
            }
        });
    }

    private void afterwards(Runnable step) {
        files.service().takeTurn(step);
    }

    void makeDirectory(FuseRequest request, FuseNode parent) {
        make(request, parent, FileName.of(request.nameAt(8)), true);
    }

    void makeNode(FuseRequest request, FuseNode parent) {
        if ((request.intAt(0) & TYPE) == REGULAR) {
            create(request, parent);
        } else {
            fuseReplies.error(request, Errno.ENOSYS);
        }
    }

    void create(FuseRequest request, FuseNode parent) {
        make(request, parent, FileName.of(request.nameAt(16)), false);
    }

    private void make(FuseRequest request, FuseNode parent, FileName name, boolean isDirectory) {
        TreePath path = parent.path().resolve(name);
        begin(request, isDirectory ? files.makeDirectory(path) : files.create(path), _ -> {
            Attributes attributes = files.attributes(path);
            if (attributes == null) {
                fuseReplies.error(request, Errno.ENOENT);
                return;
            }
            FuseNode node = nodes.lookUp(parent, name, isDirectory, false);
            if (request.opcode() == FuseRequest.CREATE) {
                fuseReplies.created(request, node.id, attributes, fuseReadOperations.newHandle(node, request.intAt(0)));
            } else {
                fuseReplies.entry(request, node.id, attributes);
            }
        });
    }

    void write(FuseRequest request, FuseNode node) {
        if (node.isGone) {
            fuseReplies.error(request, Errno.ENOENT);
            return;
        }
        byte[] data = request.bytesAt(40, request.size());
        // The kernel's offset is only the end of the file as the kernel last saw it.
        Intent intent = (request.intAt(32) & APPEND) != 0
                ? files.append(node.path(), request.offset(), data)
                : files.write(node.path(), request.offset(), data);
        boolean isSynchronous = (request.intAt(32) & DATA_SYNC) != 0 && !node.isGenerated;
        begin(request, intent, result -> {
            if (isSynchronous) {
                afterwards(() ->
                        begin(request, Intent.SYNC.asLaterStep(), _ -> fuseReplies.written(request, result.count())));
            } else {
                fuseReplies.written(request, result.count());
            }
        });
    }

    void sync(FuseRequest request) {
        files.service().begin(Intent.SYNC, result -> fuseReplies.result(request, result));
    }

    void syncDirectory(FuseRequest request) {
        CompletableFuture<Result> answer = new CompletableFuture<>();
        CompletableFuture<Void> _ = answer.completeOnTimeout(
                        Result.refused(org.quorate.clusterfs.tree.Errno.EBUSY),
                        DIRECTORY_SYNC_SECONDS,
                        TimeUnit.SECONDS)
                .thenAccept(result -> fuseReplies.result(request, result));
        files.service().begin(Intent.SYNC, answer::complete);
    }

    void setAttributes(FuseRequest request, FuseNode node) {
        if (fuseReadOperations.present(node) == null) {
            if (!fuseReadOperations.refuseStale(request, node)) {
                fuseReplies.error(request, Errno.ENOENT);
            }
            return;
        }
        int what = request.intAt(0);
        Result result = (what & MODE) != 0 ? files.changeMode(node.path(), request.intAt(68)) : Result.OK;
        if (result.isOk() && (what & (USER | GROUP)) != 0) {
            result = files.changeOwner(
                    node.path(),
                    (what & USER) != 0 ? request.intAt(76) : -1,
                    (what & GROUP) != 0 ? request.intAt(80) : -1);
        }
        if (!result.isOk()) {
            fuseReplies.result(request, result);
        } else if ((what & SIZE) == 0) {
            setTime(request, node);
        } else {
            Runnable rest =
                    (what & TIME) == 0 ? () -> showSet(request, node) : () -> afterwards(() -> setTime(request, node));
            begin(request, files.truncate(node.path(), request.longAt(16)), _ -> rest.run());
        }
    }

    private void setTime(FuseRequest request, FuseNode node) {
        int what = request.intAt(0);
        if ((what & TIME) == 0) {
            showSet(request, node);
            return;
        }
        long seconds = (what & TIME_IS_NOW) != 0 ? System.currentTimeMillis() / 1000 : request.longAt(40);
        begin(request, files.setTime(node.path(), seconds), _ -> showSet(request, node));
    }

    /**
     * Replies with attributes that must not be cached, because the kernel accepts this reply even if the node was
     * invalidated in the meantime.
     */
    private void showSet(FuseRequest request, FuseNode node) {
        Attributes attributes = fuseReadOperations.present(node);
        if (attributes == null) {
            fuseReplies.error(request, Errno.ENOENT);
        } else {
            // A writer's truncation needs no delay, because nothing is lent early until it has closed the file.
            if ((request.intAt(0) & SIZE) == 0 || node.writers == 0) {
                node.copy.attributesSet();
            }
            fuseReplies.attributes(request, node.id, attributes, false);
        }
    }

    void remove(FuseRequest request, FuseNode parent) {
        FileName name = FileName.of(request.nameAt(0));
        FuseNode node = nodes.at(parent, name);
        if (node != null && !node.isDirectory && node.handles > 0) {
            hide(request, parent, node, () -> fuseReplies.error(request, 0));
            return;
        }
        begin(request, files.remove(parent.path().resolve(name)), _ -> {
            nodes.removed(node);
            fuseReplies.error(request, 0);
        });
    }

    /** Renames an open file to a hidden name until it is closed, as pmxcfs does (spec 60 §6.4). */
    private void hide(FuseRequest request, FuseNode parent, FuseNode node, Runnable done) {
        FileName name = FileName.of(
                ".fuse_hidden%016x".formatted(ThreadLocalRandom.current().nextLong()));
        begin(request, files.rename(node.path(), parent.path().resolve(name)), _ -> {
            nodes.moved(node, parent, name);
            node.isHidden = true;
            afterwards(() -> removeIfHidden(node));
            done.run();
        });
    }

    void removeIfHidden(FuseNode node) {
        if (node.isHidden && node.handles == 0) {
            node.isHidden = false;
            // Without quorum the file remains, and there is no caller to report that to.
            files.service().begin(files.remove(node.path()), _ -> nodes.removed(node));
        }
    }

    void rename(FuseRequest request, FuseNode parent) {
        rename(request, parent, false);
    }

    private void rename(FuseRequest request, FuseNode parent, boolean hasHiddenTarget) {
        byte[] first = request.nameAt(8);
        FileName name = FileName.of(first);
        FuseNode toParent = nodes.get(request.longAt(0));
        FileName toName = FileName.of(request.nameAt(8 + first.length + 1));
        FuseNode target = nodes.at(toParent, toName);
        if (target != null && target.writers > 0 && fuseReadOperations.present(target) != null) {
            hide(request, toParent, target, () -> afterwards(() -> rename(request, parent, true)));
            return;
        }
        TreePath to = toParent.path().resolve(toName);
        if (target != null && !target.isDirectory) {
            // Readers of the replaced file need no hidden file, which would make the name disappear briefly on all
            // nodes.
            target.last = files.entry(to);
        }
        Intent intent = files.rename(parent.path().resolve(name), to);
        files.service().begin(hasHiddenTarget ? intent.asLaterStep() : intent, result -> {
            FuseNode node = nodes.at(parent, name);
            if (result.isOk() && node != null) {
                nodes.moved(node, toParent, toName);
            } else if (target != null) {
                target.last = null;
            }
            if (result.isOk() && MountedFiles.takesEffectLater(to)) {
                waiting.execute(() -> {
                    files.awaitEffect(to);
                    fuseReplies.result(request, result);
                });
            } else {
                fuseReplies.result(request, result);
            }
        });
    }
}
