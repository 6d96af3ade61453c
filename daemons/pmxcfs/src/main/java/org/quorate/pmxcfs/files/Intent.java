package org.quorate.pmxcfs.files;

import java.util.function.Consumer;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;

/** A caller's change that has not begun; {@link FileService} carries it out, with or without waiting. */
@FunctionalInterface
public interface Intent {
    /** Begins it; the caller is told the result now or later. */
    void carryOut(Writing writing, Consumer<Result> caller);

    /** To do the operation. */
    static Intent to(Operation operation) {
        return (writing, caller) -> writing.change(operation, caller);
    }

    /** One whose result is known already. */
    static Intent answered(Result result) {
        return (writing, caller) -> caller.accept(result);
    }

    /** One that is refused already. */
    static Intent refused(Errno errno) {
        return answered(Result.refused(errno));
    }
}
