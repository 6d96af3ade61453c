package org.quorate.ha.spi;

import java.util.OptionalLong;
import org.quorate.ha.HaException;

/** The cluster-wide locks of one daemon (spec 75 §10.1). */
public interface Locks {
    String MASTER = "ha_manager_lock";

    /** How often a daemon tries for its lock in one round, a second apart. */
    int TRIES = 6;

    /** The result of one try. */
    enum Outcome {
        REFUSED,
        /** The daemon holds the lock now, but somebody else may have held it before. */
        ACQUIRED,
        /** The daemon has held the lock without interruption since its last successful try. */
        RENEWED
    }

    static String agent(String node) {
        return "ha_agent_" + node + "_lock";
    }

    /** Tries once to get or to renew the lock. */
    Outcome take(String name);

    /**
     * Removes a lock that another daemon holds.
     *
     * @throws HaException if that fails
     */
    default void remove(String name) {
        throw new HaException("the lock '" + name + "' cannot be removed");
    }

    /** Releases the lock, and returns whether that worked. */
    boolean release(String name);

    /**
     * Returns a value that changes with every renewal of the lock, or nothing if the lock is free.
     *
     * @throws HaException if the file system does not answer
     */
    OptionalLong stamp(String name);
}
