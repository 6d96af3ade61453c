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
final class FuseCalls {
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
    private final Answers answers;
    private final Executor waiting;
    private final Consumer<String> problems;
    private final KernelNodes nodes;
    private final Questions questions;
    private final Changes changes;

    /**
     * Creates the dispatcher.
     *
     * @param waiting runs work that may block
     */
    FuseCalls(MountedFiles files, Answers answers, Executor waiting, Consumer<String> problems) {
        this.files = files;
        this.answers = answers;
        this.waiting = waiting;
        this.problems = problems;
        this.nodes = new KernelNodes(answers);
        this.questions = new Questions(files, nodes, answers);
        this.changes = new Changes(files, nodes, questions, answers, waiting);
    }

    /**
     * Stops invalidations before the unmount. Requests must still be read at this point, because an invalidation of
     * pages needs them answered.
     */
    void stopRecalling() {
        nodes.stopRecalling();
    }

    void onRequest(Request request) {
        guarded(request, () -> sort(request));
    }

    private void guarded(Request request, Runnable work) {
        try {
            work.run();
        } catch (ServiceStoppedException stopped) {
            answers.error(request, Errno.EIO);
        } catch (RuntimeException broken) {
            problems.accept("a FUSE request failed: " + broken);
            answers.error(request, Errno.EIO);
        }
    }

    private void inTurn(Request request, Runnable work) {
        files.service().takeTurn(() -> {
            try {
                work.run();
            } catch (RuntimeException broken) {
                // Rethrowing stops the file system, whose state may be partly changed.
                answers.error(request, Errno.EIO);
                throw broken;
            }
        });
    }

    private void sort(Request request) {
        switch (request.opcode()) {
            case Request.INIT -> inTurn(request, () -> initialise(request));
            case Request.FORGET -> inTurn(request, () -> nodes.forget(request.node(), request.longAt(0)));
            case Request.BATCH_FORGET -> inTurn(request, () -> forgetAll(request));
            case Request.STATFS -> inTurn(request, () -> answers.usage(request, files.usage()));
            case Request.FSYNC, Request.FSYNCDIR ->
                waiting.execute(() -> guarded(request, () -> answers.result(request, files.sync())));
            case Request.GETATTR -> attributes(request, nodes.get(request.node()));
            case Request.READ -> read(request, nodes.get(request.node()));
            case Request.RELEASE, Request.RELEASEDIR -> release(request, nodes.get(request.node()));
            case Request.LOOKUP -> ofNode(request, questions::lookUp);
            case Request.READLINK -> ofNode(request, questions::readLink);
            case Request.OPEN -> ofNode(request, questions::open);
            case Request.OPENDIR -> ofNode(request, questions::openDirectory);
            case Request.READDIR -> ofNode(request, questions::list);
            case Request.SETATTR -> ofNode(request, changes::setAttributes);
            case Request.MKNOD -> ofNode(request, changes::makeNode);
            case Request.MKDIR -> ofNode(request, changes::makeDirectory);
            case Request.CREATE -> ofNode(request, changes::create);
            case Request.WRITE -> ofNode(request, changes::write);
            case Request.UNLINK, Request.RMDIR -> ofNode(request, changes::remove);
            case Request.RENAME -> ofNode(request, changes::rename);
            default -> answers.error(request, Errno.ENOSYS);
        }
    }

    private void ofNode(Request request, BiConsumer<Request, KernelNode> call) {
        KernelNode node = nodes.get(request.node());
        inTurn(request, () -> call.accept(request, node));
    }

    private void initialise(Request request) {
        int flags = request.intAt(12) & WANTED;
        files.service().watch(nodes);
        if (request.intAt(4) >= TRUSTED_MINOR && (flags & AUTO_INVAL_DATA) != 0) {
            questions.trustKernel();
        }
        answers.initialised(request, request.intAt(8), flags);
    }

    private void forgetAll(Request request) {
        for (int i = 0; i < request.intAt(0); i++) {
            nodes.forget(request.longAt(8 + 16 * i), request.longAt(16 + 16 * i));
        }
    }

    private void attributes(Request request, KernelNode node) {
        if (!node.copy.lendAgain(request)) {
            inTurn(request, () -> questions.attributes(request, node));
        }
    }

    private void read(Request request, KernelNode node) {
        if (node.isGenerated || !request.fillsPages()) {
            inTurn(request, () -> questions.read(request, node));
        } else if (!node.copy.fill(request)) {
            inTurn(request, () -> questions.fillPages(node));
        }
    }

    private void release(Request request, KernelNode node) {
        if ((request.handle() & Questions.CACHED) != 0) {
            node.copy.readerLeft();
        }
        answers.error(request, 0);
        inTurn(request, () -> {
            questions.release(request, node);
            changes.removeIfHidden(node);
        });
    }
}
