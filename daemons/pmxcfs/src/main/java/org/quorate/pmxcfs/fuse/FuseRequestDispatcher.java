package org.quorate.pmxcfs.fuse;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.posix.Errno;

/**
 * Dispatches the kernel's requests on the thread that reads them. It never blocks, because the owner thread may be
 * waiting for it.
 */
final class FuseRequestDispatcher {
    private static final int BIG_WRITES = 1 << 5;

    /** With this flag, the kernel revalidates the attributes before each read of cached pages. */
    private static final int AUTO_INVAL_DATA = 1 << 12;

    private static final int PARALLEL_DIROPS = 1 << 18;
    private static final int HANDLE_KILLPRIV = 1 << 19;
    private static final int MAX_PAGES = 1 << 22;

    /**
     * The requested capabilities. ATOMIC_O_TRUNC is left out so that the kernel truncates in a separate call, as with
     * pmxcfs. ASYNC_READ is left out because the kernel would queue reads, with their pages locked, behind others that
     * wait for the tree's lock.
     */
    private static final int WANTED = BIG_WRITES | AUTO_INVAL_DATA | PARALLEL_DIROPS | HANDLE_KILLPRIV | MAX_PAGES;

    /**
     * The protocol minor version of Linux 5.10. In older kernels, attributes in flight could outlive their
     * invalidation.
     */
    private static final int TRUSTED_MINOR = 32;

    private final MountedFiles files;
    private final FuseReplies fuseReplies;
    private final Consumer<String> problems;
    private final FuseNodeTable nodes;
    private final FuseReadOperations fuseReadOperations;
    private final FuseWriteOperations fuseWriteOperations;

    /**
     * Creates the dispatcher.
     *
     * @param waiting runs work that may block
     */
    FuseRequestDispatcher(MountedFiles files, FuseReplies fuseReplies, Executor waiting, Consumer<String> problems) {
        this.files = files;
        this.fuseReplies = fuseReplies;
        this.problems = problems;
        this.nodes = new FuseNodeTable(fuseReplies);
        this.fuseReadOperations = new FuseReadOperations(files, nodes, fuseReplies);
        this.fuseWriteOperations = new FuseWriteOperations(files, nodes, fuseReadOperations, fuseReplies, waiting);
    }

    /**
     * Stops invalidations before the unmount. Requests must still be read at this point, because an invalidation of
     * pages needs them answered.
     */
    void stopInvalidating() {
        nodes.stopInvalidating();
    }

    void onRequest(FuseRequest request) {
        try {
            sort(request);
        } catch (ServiceStoppedException stopped) {
            fuseReplies.error(request, Errno.EIO);
        } catch (RuntimeException broken) {
            problems.accept("a FUSE request failed: " + broken);
            fuseReplies.error(request, Errno.EIO);
        }
    }

    private void inTurn(FuseRequest request, Runnable work) {
        files.service().takeTurn(new Turn(request, work, fuseReplies));
    }

    /** The part of a request that needs the tree's lock. Under C1, creating a lambda would cost a call into the JVM. */
    private record Turn(FuseRequest request, Runnable work, FuseReplies replies) implements Runnable {
        @Override
        public void run() {
            try {
                work.run();
            } catch (RuntimeException broken) {
                // Rethrowing stops the file system, whose state may be partly changed.
                replies.error(request, Errno.EIO);
                throw broken;
            }
        }
    }

    private void sort(FuseRequest request) {
        switch (request.opcode()) {
            case FuseRequest.INIT -> inTurn(request, () -> initialise(request));
            case FuseRequest.FORGET -> inTurn(request, () -> nodes.forget(request.node(), request.longAt(0)));
            case FuseRequest.BATCH_FORGET -> inTurn(request, () -> forgetAll(request));
            case FuseRequest.STATFS -> inTurn(request, () -> fuseReplies.usage(request, files.usage()));
            case FuseRequest.FSYNC -> inTurn(request, () -> fuseWriteOperations.sync(request));
            case FuseRequest.FSYNCDIR -> inTurn(request, () -> fuseWriteOperations.syncDirectory(request));
            case FuseRequest.GETATTR -> attributes(request, nodes.get(request.node()));
            case FuseRequest.READ -> read(request, nodes.get(request.node()));
            case FuseRequest.RELEASE, FuseRequest.RELEASEDIR -> release(request, nodes.get(request.node()));
            case FuseRequest.LOOKUP -> ofNode(request, fuseReadOperations::lookUp);
            case FuseRequest.READLINK -> ofNode(request, fuseReadOperations::readLink);
            case FuseRequest.OPEN -> ofNode(request, fuseReadOperations::open);
            case FuseRequest.OPENDIR -> ofNode(request, fuseReadOperations::openDirectory);
            case FuseRequest.READDIR -> ofNode(request, fuseReadOperations::list);
            case FuseRequest.SETATTR -> ofNode(request, fuseWriteOperations::setAttributes);
            case FuseRequest.MKNOD -> ofNode(request, fuseWriteOperations::makeNode);
            case FuseRequest.MKDIR -> ofNode(request, fuseWriteOperations::makeDirectory);
            case FuseRequest.CREATE -> ofNode(request, fuseWriteOperations::create);
            case FuseRequest.WRITE -> ofNode(request, fuseWriteOperations::write);
            case FuseRequest.UNLINK, FuseRequest.RMDIR -> ofNode(request, fuseWriteOperations::remove);
            case FuseRequest.RENAME -> ofNode(request, fuseWriteOperations::rename);
            default -> fuseReplies.error(request, Errno.ENOSYS);
        }
    }

    private void ofNode(FuseRequest request, BiConsumer<FuseRequest, FuseNode> call) {
        FuseNode node = nodes.get(request.node());
        inTurn(request, () -> call.accept(request, node));
    }

    private void initialise(FuseRequest request) {
        int flags = request.intAt(12) & WANTED;
        files.service().watch(nodes);
        if (request.intAt(4) >= TRUSTED_MINOR && (flags & AUTO_INVAL_DATA) != 0) {
            fuseReadOperations.trustKernel();
        }
        fuseReplies.initialised(request, request.intAt(8), flags);
    }

    private void forgetAll(FuseRequest request) {
        for (int i = 0; i < request.intAt(0); i++) {
            nodes.forget(request.longAt(8 + 16 * i), request.longAt(16 + 16 * i));
        }
    }

    private void attributes(FuseRequest request, FuseNode node) {
        if (!node.copy.lendAgain(request)) {
            inTurn(request, () -> fuseReadOperations.attributes(request, node));
        }
    }

    private void read(FuseRequest request, FuseNode node) {
        if (node.isGenerated || !request.fillsPages()) {
            inTurn(request, () -> fuseReadOperations.read(request, node));
        } else if (!node.copy.fill(request)) {
            inTurn(request, () -> fuseReadOperations.fillPages(node));
        }
    }

    private void release(FuseRequest request, FuseNode node) {
        if ((request.handle() & FuseReadOperations.CACHED) != 0) {
            node.copy.readerLeft();
        }
        fuseReplies.error(request, 0);
        inTurn(request, () -> {
            fuseReadOperations.release(request, node);
            fuseWriteOperations.removeIfHidden(node);
        });
    }
}
