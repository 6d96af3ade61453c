package org.quorate.pmxcfs.files;

import java.util.function.Consumer;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;

/**
 * A change that a caller has requested but that has not begun. {@link FileService} carries it out, with or without
 * waiting.
 */
@FunctionalInterface
public interface Intent {
    /** Makes all changes that this node has applied durable. */
    Intent SYNC = Writing::sync;

    /** Begins the change. The caller receives the result now or later. */
    void carryOut(Writing writing, Consumer<Result> caller);

    /** Returns this change as a later step of a call that has already changed the tree; see {@link Result#afterEarlierChange}. */
    default Intent asLaterStep() {
        return (writing, caller) -> carryOut(writing, result -> caller.accept(result.afterEarlierChange()));
    }

    /** Returns a change that performs the operation. */
    static Intent to(Operation operation) {
        return (writing, caller) -> writing.change(operation, caller);
    }

    /** Returns a change whose result is already known. */
    static Intent answered(Result result) {
        return (writing, caller) -> caller.accept(result);
    }

    /** Returns a change that is already rejected. */
    static Intent refused(Errno errno) {
        return answered(Result.refused(errno));
    }
}
