package org.quorate.pmxcfs.files;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeWatcher;

/** The thread-safe interface to the file system. Calls block unless they say otherwise. */
public interface FileService {
    /** The owner thread's state, as a query sees it. It must not be retained after the query returns. */
    interface View {
        /** Returns the tree. */
        Tree tree();

        /** Returns the status of the nodes. */
        NodeStatus status();

        /** Returns the generated texts that are requested most often. By default they are generated again for each call. */
        default GeneratedTextCache texts() {
            return new GeneratedTextCache(tree(), status());
        }

        /** Returns whether the tree may be changed. */
        boolean quorate();

        /** Returns whether writes get through to the other nodes; empty if the tree is not replicated now. */
        default Optional<ReplicationProgress> progress() {
            return Optional.empty();
        }

        /** Returns the seconds on a monotonic clock. */
        long elapsed();
    }

    /**
     * Runs a query.
     *
     * @param question runs in the thread that owns the tree
     * @throws ServiceStoppedException if that thread has ended
     */
    <T> T ask(Function<View, T> question);

    /**
     * Works like {@link #ask}, but runs the query in the calling thread if the tree is free. That saves two thread
     * switches, which take longer than most queries. The query must not use files.
     */
    default <T> T askInline(Function<View, T> question) {
        return ask(question);
    }

    /**
     * Changes the tree on this node and all others, and returns when the change is applied or rejected.
     *
     * @throws ServiceStoppedException if the thread that owns the tree has ended
     */
    Result await(Intent request);

    /** Applies an operation, like {@link #await}. */
    default Result change(Operation operation) {
        return await(Intent.to(operation));
    }

    /**
     * Runs a task with exclusive access to the tree, so that its queries are answered at once. The call never blocks.
     * If the tree is free, the task runs in the calling thread, which must not be interrupted; otherwise it runs later.
     * The tasks of one thread keep their order.
     *
     * @throws ServiceStoppedException if the thread that owns the tree has ended
     */
    void takeTurn(Runnable task);

    /**
     * Begins a change from within {@link #takeTurn}, without waiting for the disk or for the watcher.
     *
     * @param caller receives the result while it has exclusive access to the tree; it must begin its next change in a
     *     separate task
     */
    void begin(Intent request, Consumer<Result> caller);

    /**
     * Sets the watcher, from within {@link #takeTurn}. It is notified before entries change, and when a quorum change
     * has altered all modes.
     */
    void watch(TreeWatcher watcher);

    /**
     * Sets a status key of this node, and sends it to all nodes without waiting.
     *
     * @param key one character per byte, at most 255
     * @param value empty to remove the key; must not be modified afterwards
     * @return whether the value is valid for the key
     * @throws ServiceStoppedException if the owner thread has ended
     */
    boolean setKey(String key, byte[] value);

    /**
     * Adds a line to the cluster log, and sends it to all nodes without waiting.
     *
     * @param pid the client's pid
     * @throws ServiceStoppedException if the owner thread has ended
     */
    void log(LogLine line, int pid);

    /** Waits for {@link Writing#sync}, and returns whether it succeeded. */
    boolean sync();
}
