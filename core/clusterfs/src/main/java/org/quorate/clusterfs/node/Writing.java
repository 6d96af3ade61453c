package org.quorate.clusterfs.node;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/**
 * Carries out changes to the tree: immediately in local mode, and through the group in a cluster. Only one thread may
 * call it.
 */
public interface Writing {
    /** Returns whether the tree may be changed. */
    boolean isQuorate();

    /**
     * Returns whether {@link #change} and {@link #append} only send messages, without touching the tree or the disk.
     */
    default boolean onlySends() {
        return false;
    }

    /**
     * Changes the tree.
     *
     * @param caller receives the result on the same thread, now or later. After EACCES or EBUSY the change is never applied. After
     *     EIO or EPERM it may still be
     */
    void change(Operation operation, Consumer<Result> caller);

    /**
     * Appends at the end that the file has when this change is ordered among all changes.
     *
     * @param data must not be modified afterwards
     * @param caller as for {@link #change}
     */
    void append(TreePath path, byte[] data, Consumer<Result> caller);

    /**
     * Makes all changes that this node has applied survive a power failure: on the disks of a quorum if all members support
     * that, and on this node's disk otherwise.
     *
     * @param caller receives EIO if the changes cannot be stored or were lost in a merge, and EBUSY without quorum or if
     *     too few disks have them in time. A writer without a disk always answers EIO
     */
    default void sync(Consumer<Result> caller) {
        caller.accept(Result.refused(Errno.EIO));
    }

    /** Ends the wait for absent nodes that may have newer files, and returns whether writes were waiting for any. */
    default boolean acceptStaleFiles() {
        return false;
    }

    /**
     * Treats this node's quorum, or one that it gains within 10 s, like one by lowered expected votes, until it loses quorum or meets
     * another node. Returns false, and changes nothing, unless the node is alone.
     */
    default boolean markQuorumForced() {
        return false;
    }

    /**
     * Sends the other nodes a status change that this node has already applied.
     *
     * @param subtype the subtype of the message to the status group
     */
    void tellOthers(int subtype, byte[] body);

    /** Returns whether writes get through to the other nodes; empty in local mode, and before corosync was first reached. */
    default Optional<ReplicationProgress> progress() {
        return Optional.empty();
    }

    /** Runs the periodic work. The caller runs this about once a second. */
    void tick();
}
