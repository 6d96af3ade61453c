package org.quorate.system.differential;

import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.simulation.scenario.ScenarioAction;
import org.quorate.system.differential.checker.ClientName;

/** A real or simulated ring on which a script can run. It is not thread-safe. */
interface ScriptEnvironment extends AutoCloseable {
    /** Returns the name of the implementation, for use in findings. */
    String name();

    /** Returns the nodes that run corosync rather than Quorate. */
    Set<Integer> corosyncNodes();

    void startAll();

    /** Returns whether the node's process is running and not suspended. */
    boolean isAwake(int node);

    boolean isRunning(int node);

    /**
     * Applies an action of a script to the network or the nodes.
     *
     * @throws IllegalArgumentException if this stage does not support the action
     */
    void apply(ScenarioAction action);

    /** Opens a client on a running node, as soon as the node accepts clients. */
    ObservingClient open(ClientName name);

    /** Returns the real or virtual time of this stage. */
    long nowMillis();

    /**
     * Lets time pass until the condition holds.
     *
     * @return whether the condition held within the limit
     */
    boolean await(long limitMillis, BooleanSupplier condition);

    /** Returns the client histories and other details for the message of a failed run. */
    String describe();

    @Override
    void close();
}
