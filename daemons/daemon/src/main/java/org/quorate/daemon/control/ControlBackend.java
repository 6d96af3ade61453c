package org.quorate.daemon.control;

/** The interface through which the control server reaches the daemon. Implementations are thread-safe. */
public interface ControlBackend {
    /**
     * Returns constant information about the daemon. It does not use the node's thread, so it works even if that thread
     * is stuck.
     */
    DaemonInfo info();

    /**
     * Queues a task for the node's thread and wakes it. Tasks run in order. They must be short and must not throw.
     *
     * @return whether the task was accepted; {@code false} if the bounded queue is full or the node is stopping
     */
    boolean submit(Task task);

    /** Returns how long the node's thread may take before the client gets a timeout, in ms. */
    long nodeTimeoutMs();

    /** Returns the timeout for requests that involve other nodes, in ms. */
    default long clusterTimeoutMs() {
        return Math.max(10_000, nodeTimeoutMs());
    }

    /** A task for the node's thread. */
    @FunctionalInterface
    interface Task {
        void run(NodeOperations node);
    }
}
