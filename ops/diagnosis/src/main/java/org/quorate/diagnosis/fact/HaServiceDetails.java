package org.quorate.diagnosis.fact;

import java.util.List;

/**
 * What the HA files say about a service beyond its state.
 *
 * @param after the services that must run on the same node before it starts
 * @param agent the agent of an {@code ocf} resource as {@code PROVIDER:NAME}; otherwise empty
 * @param check its health check without secrets; only {@code exec} for a command, and empty if it has none
 * @param readySeconds how long after its start it may take to pass that check
 * @param failures what the nodes report against running it, and a failed move. A node that is gone keeps its last.
 * @param failedNodes the nodes on which the present series of starts has failed
 * @param retried whether its state {@code error} ends by itself, because the manager keeps trying to start it
 * @param awaitedNodes the nodes that have not yet said whether this new service already runs there
 * @param staleLock the kind of a guest's lock that no task holds; otherwise empty
 * @param hold what is wrong with the data on the other nodes, if only that keeps it from leaving its own; otherwise empty
 */
public record HaServiceDetails(
        List<String> after,
        String agent,
        String check,
        int readySeconds,
        int maxRelocate,
        List<Failure> failures,
        List<String> failedNodes,
        boolean retried,
        List<String> awaitedNodes,
        String staleLock,
        String hold) {
    /**
     * What one node reports against running a service.
     *
     * @param count the failures that have not expired; 0 if the node has only an obstacle, such as a lost carrier
     * @param reason the obstacle or the last failure, as a clause
     * @param givenUp whether the node has used up its restarts
     * @param blocked whether the node has an obstacle, or waits before it tries again
     */
    public record Failure(String node, int count, String reason, boolean givenUp, boolean blocked) {}
}
