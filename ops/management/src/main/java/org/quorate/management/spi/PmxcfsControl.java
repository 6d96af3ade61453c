package org.quorate.management.spi;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests to a running pmxcfs that are not operations on files. */
public interface PmxcfsControl {
    /**
     * A node that may have newer files than this one.
     *
     * @param name empty if corosync.conf does not list the node
     */
    record AwaitedNode(long id, String name) {}

    /**
     * How current this node's files are.
     *
     * @param obstacle why they do not follow the cluster; empty if they do, or if that is unknown
     * @param ages the seconds since status files of the HA managers have arrived here, by path; no step of a clock changes them
     */
    record Freshness(String obstacle, Map<String, Long> ages) {
        /** Returns what every status says on a stale node. */
        public Optional<String> warning() {
            String text = "/etc/pve on this node is stale, because it no longer follows the cluster: ";
            return obstacle.isEmpty() ? Optional.empty() : Optional.of(text + obstacle + ". Ask another node.");
        }
    }

    /** Returns no obstacle and no ages if pmxcfs does not run, or is Proxmox's. */
    Freshness freshness();

    /** Prints the {@linkplain Freshness#warning warning} of a stale node. A command calls this before it reads the mount, which may hang. */
    default void warnIfStale(Consumer<String> console) {
        freshness().warning().ifPresent(console);
    }

    /**
     * Waits until all changes that this node has seen would survive a power loss. Proxmox's pmxcfs
     * can promise that only for this node's disk.
     *
     * @throws IOException with the reason, if that fails or takes longer than the timeout
     */
    void sync(int timeoutSeconds) throws IOException;

    /**
     * Works like {@link #sync}, but goes on waiting after the timeout if pmxcfs still answers other requests. It then ends the sync by
     * itself at its call timeout, which is longer in a large cluster.
     */
    default void syncWhileResponsive(int timeoutSeconds) throws IOException {
        sync(timeoutSeconds);
    }

    /** Returns the version of pve-manager that a node announces in {@code version-info}, or an empty string (spec 70 §3.5). */
    String proxmoxVersion(String node);

    /** Returns the nodes for whose files all writes wait. The list is empty if they do not wait for that reason. */
    List<AwaitedNode> awaitedNodes() throws IOException;

    /** Ends the wait for the {@link #awaitedNodes}, and returns whether there was one. */
    boolean acceptStaleFiles() throws IOException;

    /**
     * Treats this node's quorum, or one that it gains within 10 s, like one by lowered expected votes, until it loses quorum or meets
     * another node. It then waits neither for the witness nor for newer files, and its changes yield to those of a real quorum.
     *
     * @return false if the node is not alone, or if its pmxcfs does not know the request
     */
    boolean markQuorumForced() throws IOException;
}
