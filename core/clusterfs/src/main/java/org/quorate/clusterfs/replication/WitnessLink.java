package org.quorate.clusterfs.replication;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.base.WitnessRecord;

/** The way to qnetd's record, through this node's QDevice. */
@FunctionalInterface
public interface WitnessLink {
    /** Sends a request. The caller gets one answer, later and on the owner thread. It is empty if qnetd is out of reach. */
    void ask(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller);
}
