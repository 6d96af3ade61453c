package org.quorate.clusterfs.node;

import java.util.function.Consumer;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.TreePath;

/** How changes come about: at once on a node by itself, through the group on one of a cluster. Called by one thread only. */
public interface Writing {
    /** Whether the tree may be changed. */
    boolean isQuorate();

    /** Whether {@link #change} and {@link #append} only send, and leave the tree and its disk alone. */
    default boolean onlySends() {
        return false;
    }

    /**
     * Changes the tree.
     *
     * @param caller told the result by the same thread, now or later
     */
    void change(Operation operation, Consumer<Result> caller);

    /**
     * Writes behind the end that the file has when this change gets its place among all changes.
     *
     * @param data not to be changed afterwards
     * @param caller as of {@link #change}
     */
    void append(TreePath path, byte[] data, Consumer<Result> caller);

    /**
     * Tells the other nodes of a change of the status, which this node knows already.
     *
     * @param subtype of the message to the status group
     */
    void tellOthers(int subtype, byte[] body);

    /** About once a second. */
    void tick();
}
