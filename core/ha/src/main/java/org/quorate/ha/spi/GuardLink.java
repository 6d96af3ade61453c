package org.quorate.ha.spi;

import java.util.Optional;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;

/** One daemon's connection to the guard of its node. */
@FunctionalInterface
public interface GuardLink {
    /** Stands for a node that never has a guard, and so always uses locks. */
    GuardLink NONE = _ -> Optional.empty();

    /** Sends a request, and waits a few seconds for the answer. Without an answer, the request may or may not have been carried out. */
    Optional<GuardStatus> send(GuardRequest request);
}
