package org.quorate.pmxcfs.owner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.message.LogEntry;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeWatcher;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.GeneratedTextCache;
import org.quorate.pmxcfs.files.Intent;
import org.quorate.pmxcfs.files.LogLine;
import org.quorate.pmxcfs.files.ServiceStoppedException;

/**
 * The owner thread of the file system. It runs its tasks in order, and submitters block while too many are queued.
 * While it is idle, other threads may {@linkplain #takeTurn take its lock} and run their task themselves, which avoids
 * waking it.
 */
public final class FileSystemThread implements FileService, AutoCloseable {
    /** The capacity of the queue, which exceeds what the threads of a mount and its tools submit at a time. */
    private static final int WAITING = 1024;

    private static final int LOOK_EVERY_MILLIS = 200;

    private static final long TICK_NANOS = 1_000_000_000L;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    /**
     * Limits the queued tasks of {@link #execute}. Those of {@link #takeTurn} are bounded by the number of waiting
     * callers.
     */
    private final Semaphore room = new Semaphore(WAITING);

    /** The number of queued tasks that have not finished. No other task may overtake them. */
    private final AtomicInteger undone = new AtomicInteger();

    /** The tree's lock. The thread that holds it acts as the owner thread. */
    private final ReentrantLock turn = new ReentrantLock();

    private final OwnerActivity activity = new OwnerActivity();

    private TreeWatcher watcher = TreeWatcher.NONE;
    private Runnable afterTask = () -> {};
    private boolean wasQuorate;
    private final View view;
    private final Writing treeWriter;
    private final WallClock clock;
    private final Consumer<Throwable> onFailure;
    private final Thread thread;
    private volatile boolean stopping;
    private volatile @Nullable Throwable failure;

    /**
     * Creates the thread without starting it.
     *
     * @param onFailure is notified of an internal error, after which the file system does no more work
     */
    public FileSystemThread(
            Tree tree, NodeStatus status, Writing treeWriter, WallClock clock, Consumer<Throwable> onFailure) {
        this.treeWriter = treeWriter;
        this.clock = clock;
        this.onFailure = onFailure;
        this.view = new OwnView(tree, status, new GeneratedTextCache(tree, status), treeWriter, clock);
        this.thread = Thread.ofPlatform().daemon().name("file system").unstarted(this::run);
    }

    /** Sets what runs after each task, with the tree's lock. It must be called before {@link #start}. */
    public FileSystemThread afterEachTask(Runnable upkeep) {
        afterTask = upkeep;
        return this;
    }

    /** Starts the thread. Tasks that were submitted earlier run first. */
    public FileSystemThread start() {
        thread.start();
        return this;
    }

    private record OwnView(Tree tree, NodeStatus status, GeneratedTextCache texts, Writing writing, WallClock clock)
            implements View {
        @Override
        public boolean quorate() {
            return writing.isQuorate();
        }

        @Override
        public Optional<ReplicationProgress> progress() {
            return writing.progress();
        }

        @Override
        public long elapsed() {
            return clock.now().elapsed();
        }
    }

    private void run() {
        try {
            long nextTick = System.nanoTime() + TICK_NANOS;
            while (failure == null && (!stopping || !tasks.isEmpty())) {
                Runnable task = tasks.poll(Math.max(0, nextTick - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (task != null) {
                    own(task);
                    undone.decrementAndGet();
                }
                if (System.nanoTime() - nextTick >= 0) {
                    nextTick = System.nanoTime() + TICK_NANOS;
                    own(treeWriter::tick);
                }
            }
        } catch (InterruptedException stop) {
            stopping = true;
        } finally {
            // No thread runs a task after this, and the callers that are already waiting get an error.
            own(() -> {});
            List<Runnable> left = new ArrayList<>();
            tasks.drainTo(left);
            left.stream().filter(Task.class::isInstance).forEach(task -> ((Task) task).abandon());
        }
    }

    private void own(Runnable task) {
        turn.lock();
        try {
            runOwned(task);
        } finally {
            turn.unlock();
        }
    }

    private void runOwned(Runnable task) {
        if (failure != null) {
            return;
        }
        try {
            activity.beginTask();
            task.run();
            if (wasQuorate != treeWriter.isQuorate()) {
                wasQuorate = !wasQuorate;
                watcher.changingAll();
            }
            afterTask.run();
        } catch (RuntimeException | Error broken) {
            // A stopped file system is safe, whereas one with a wrong state is not.
            failure = broken;
            stopping = true;
            queue(() -> {});
            onFailure.accept(broken);
        } finally {
            activity.endTask();
        }
    }

    /** Returns the view from which a watchdog sees whether the tasks make progress. */
    public OwnerActivity activity() {
        return activity;
    }

    private void queue(Runnable task) {
        undone.incrementAndGet();
        tasks.add(task);
    }

    @Override
    public void takeTurn(Runnable task) {
        if (!tryTurn(task)) {
            refuseIfStopped();
            queue(task);
        }
    }

    /**
     * Works like {@link #takeTurn}, but blocks while the queue is full. It is for threads that may submit any number of
     * tasks.
     */
    public void takeTurnOrWait(Runnable task) {
        if (!tryTurn(task)) {
            execute(task);
        }
    }

    /**
     * Returns when the tasks that are queued now have run.
     *
     * @throws ServiceStoppedException if the thread has ended, or the process is shutting down
     */
    public void awaitTasks() {
        boolean _ = ask(_ -> true);
    }

    private boolean tryTurn(Runnable task) {
        if (undone.get() > 0 || turn.isHeldByCurrentThread() || !turn.tryLock()) {
            return false;
        }
        try {
            if (stopping) {
                return false;
            }
            runOwned(task);
            return true;
        } finally {
            turn.unlock();
        }
    }

    @Override
    public void begin(Intent request, Consumer<Result> caller) {
        if (treeWriter.onlySends()) {
            request.carryOut(treeWriter, caller);
        } else {
            queue(() -> request.carryOut(treeWriter, caller));
        }
    }

    @Override
    public void watch(TreeWatcher next) {
        watcher = next;
        view.tree().watch(next);
    }

    /** A query or change whose caller waits for the result. */
    private record Task(Runnable work, CompletableFuture<?> answer, Semaphore room) implements Runnable {
        @Override
        public void run() {
            room.release();
            work.run();
        }

        void abandon() {
            answer.completeExceptionally(new ServiceStoppedException("the file system has stopped"));
        }
    }

    /**
     * Submits a task without waiting for its result. The call blocks while the queue is full.
     *
     * @throws ServiceStoppedException if the thread has ended
     */
    public void execute(Runnable task) {
        execute(task, new CompletableFuture<>());
    }

    private void execute(Runnable task, CompletableFuture<?> answer) {
        try {
            while (!room.tryAcquire(1, TimeUnit.SECONDS)) {
                refuseIfStopped();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceStoppedException("interrupted while submitting a request");
        }
        queue(new Task(task, answer, room));
        refuseIfStopped();
    }

    private void refuseIfStopped() {
        if (stopping && !thread.isAlive()) {
            throw new ServiceStoppedException("the file system has stopped" + (failure == null ? "" : ": " + failure));
        }
    }

    @Override
    public <T> T ask(Function<View, T> question) {
        if (turn.isHeldByCurrentThread()) {
            return question.apply(view);
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        execute(
                () -> {
                    try {
                        answer.complete(question.apply(view));
                    } catch (RuntimeException broken) {
                        answer.completeExceptionally(broken);
                        throw broken;
                    }
                },
                answer);
        return await(answer);
    }

    @Override
    public <T> T askInline(Function<View, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        // A query that throws stops the file system, and the call below then reports that.
        return tryTurn(() -> answer.complete(question.apply(view))) && answer.isDone()
                ? answer.resultNow()
                : ask(question);
    }

    @Override
    public Result await(Intent request) {
        CompletableFuture<Result> answer = new CompletableFuture<>();
        execute(() -> request.carryOut(treeWriter, answer::complete), answer);
        return await(answer);
    }

    @Override
    public boolean sync() {
        return await(Intent.SYNC).isOk();
    }

    @Override
    public boolean setKey(String key, byte[] value) {
        return ask(all -> {
            boolean taken = all.status().setOwn(key, value, all.elapsed());
            if (taken) {
                treeWriter.tellOthers(KvStoreUpdate.SUBTYPE, new KvStoreUpdate(key, value).encode());
            }
            return taken;
        });
    }

    @Override
    public void log(LogLine line, int pid) {
        LogEntry _ = ask(all -> {
            LogEntry entry = all.status()
                    .logged(
                            line.ident(),
                            line.tag(),
                            pid,
                            line.priority(),
                            clock.now().clock(),
                            line.message());
            treeWriter.tellOthers(LogEntry.SUBTYPE, entry.encode());
            return entry;
        });
    }

    private <T> T await(CompletableFuture<T> answer) {
        while (true) {
            try {
                return answer.get(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillBusy) {
                if (activity.isShuttingDown()) {
                    throw new ServiceStoppedException("the file system is shutting down");
                }
                refuseIfStopped();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ServiceStoppedException("interrupted while waiting for an answer");
            } catch (ExecutionException e) {
                throw new ServiceStoppedException(String.valueOf(e.getCause()));
            }
        }
    }

    /** Fails waiting callers before a shutdown, so that they do not wait for an unresponsive cluster. */
    public void refuseCallers() {
        activity.beginShutdown();
    }

    /** Finishes the queued tasks and stops the thread. */
    @Override
    public void close() {
        stopping = true;
        queue(() -> {});
        UninterruptibleJoin.await(thread);
    }
}
